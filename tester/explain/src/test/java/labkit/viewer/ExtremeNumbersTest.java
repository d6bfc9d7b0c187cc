package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.report.FailureSummary;
import labkit.timeline.SyntheticRun;
import labkit.timeline.SyntheticRunParser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No number that a solution sends or throws breaks the unguarded monitors or the reports. */
class ExtremeNumbersTest {

  private static final List<String> NUMBERS =
      List.of("-2147483648", "-7", "2000000000", "2147483647", "9999999999", "9".repeat(400));

  /** N stands for the number. */
  private static final List<String> STEPS =
      List.of(
          "S1 throws java.lang.IndexOutOfBoundsException: Index N out of bounds for length 5",
          "S1 throws java.lang.IndexOutOfBoundsException: Index: 5, Size: N",
          "S1 throws java.lang.IllegalStateException: shard N",
          "C1 calls submit(1) to SN",
          "C1 calls changeConfigTo(1: GN)",
          "S0 sends S1 Raft.appendEntries {'term':1,'leaderId':0,'prevLogIndex':N,'prevLogTerm':1,"
              + "'entries':[{'term':1,'command':1}],'leaderCommit':N}: {'term':1,'success':true}",
          "S0 sends S1 Raft.appendEntries {'term':N,'leaderId':0,'prevLogIndex':0,'prevLogTerm':0,"
              + "'entries':[{'term':N,'command':1}],'leaderCommit':N}: {'term':N,'success':true}",
          "S0 sends S1 Raft.installSnapshot {'term':1,'leaderId':0,'lastIncludedIndex':N,"
              + "'lastIncludedTerm':1,'data':''}: {'term':1}",
          "S2 sends S1 Raft.requestVote {'term':N,'candidateId':N,'lastLogIndex':N,"
              + "'lastLogTerm':N}: {'term':N,'voteGranted':true}");

  static Stream<String> steps() {
    return STEPS.stream()
        .flatMap(step ->
            NUMBERS.stream()
                .filter(number -> !(step.contains("SN") && number.startsWith("-")))
                .map(number -> step.replace("N", number)));
  }

  @ParameterizedTest
  @MethodSource("steps")
  void monitorsAndReportsCope(String step) throws IOException {
    SyntheticRunParser run = new SyntheticRunParser();
    run.step("S0 sends S1 t1 0+3 commit 0: ok");
    run.step(step);
    run.step("wait 2; S0 sends S1 t1 3+1 commit 3: ok; S1 applies 1-3; S1 crashes; S1 starts");
    SyntheticRun script =
        run.run().add(new Event.RuleBroken("still watched", List.of(0))).fail("no");

    assertThat(script.monitors().violations())
        .anyMatch(violation -> violation.headline().equals("still watched"));
    assertThat(new FailureSummary(script.recording()).full().text()).isNotEmpty();
    assertThat(SampleRuns.page(script, "no").toJson()).isNotEmpty();
    assertThat(script.textLog(SyntheticRun.failed("no"))).isNotEmpty();
  }
}
