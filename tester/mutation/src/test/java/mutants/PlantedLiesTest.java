package mutants;

import static labkit.timeline.CodeTrace.ABSENT;
import static labkit.timeline.CodeTrace.OMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.RecordedEvent;
import labkit.events.ViolationKind;
import labkit.explain.code.Lead;
import labkit.mutation.Claim;
import labkit.mutation.Claim.Check;
import labkit.mutation.Claim.Verdict;
import labkit.mutation.ConnectionWitness;
import labkit.mutation.FieldTrace.Write;
import labkit.mutation.InnocentLayer;
import labkit.mutation.LineTrace.Visit;
import labkit.mutation.SecondWitness;
import labkit.mutation.ValueWitness;
import labkit.simulator.fields.RunningThread;
import labkit.timeline.CodeTrace;
import labkit.timeline.CodeTrace.Origin;
import labkit.timeline.CodeTrace.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each check of {@code make report-checks} accepts the truth and rejects a lie. */
class PlantedLiesTest {
  private static final List<Write> HISTORY = List.of(change(1, "4"), change(3, "5"));

  /** Lines 20 to 22 run once a second. */
  private static final List<Visit> VISITS =
      Stream.of(1, 2, 3, 4)
          .flatMap(second ->
              Stream.of(20, 21, 22)
                  .map(line ->
                      new Visit(
                          second * 1_000_000_000L,
                          new RunningThread(1, OptionalInt.of(0), null),
                          "Raft.java",
                          "adopt",
                          line,
                          line,
                          "Vote",
                          Set.of("term"))))
          .toList();

  private static Write change(int second, String value) {
    return new Write(second * 1_000_000_000L, 0, "Raft", 1, "term", -1, value, "Raft.java:20");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.000 s: set term to 4 | 1.000 s: set term to 5
          1.000 s: called Vote() | 1.000 s: called Reply()
          1.000 s: called Vote() | 1.500 s: called Vote()
          3.000 s: set term to 5 | 3.500 s: set term to 5
          2.000 s: set term to 4 again | 1.000 s: set term to 4 again
          2.000 s: skipped a change to term on line 20 | 3.000 s: skipped a change to term on line 20
          2.000 s: term = 4 from line 20 at 1.000 s | 4.000 s: term = 4 from line 20 at 1.000 s
          4.000 s: term = 5 from line 20 at 3.000 s | 4.000 s: term = 5 from line 20 at 1.000 s
          1.000 s: set term to 4; it still had that value at 2.500 s | 1.000 s: set term to 4; it still had that value at 3.500 s
          """)
  void secondWitnessRefutesARemark(String truth, String lie) {
    assertThat(witness(truth)).containsOnly(Verdict.UPHELD);
    assertThat(witness(lie)).contains(Verdict.FALSE);
  }

  @Test
  void secondWitnessDoesNotVouchForAFieldThatItHasNotSeen() {
    assertThat(witness("1.000 s: skipped a change to log on line 20"))
        .containsExactly(Verdict.UNCHECKED);
  }

  private static List<Verdict> witness(String remark) {
    return new SecondWitness(
            List.of("Raft.adopt (Raft.java:20) | term = later;", "  on S0 at " + remark))
        .check(HISTORY, VISITS).stream().map(Claim::verdict).toList();
  }

  @Test
  void connectionWitnessRefutesALinkOrAnEndThatNoMessageSupports() {
    Lead.Hop early = hop(0, 1, 1);
    List<RecordedEvent> rpc =
        List.of(
            new RecordedEvent(
                0,
                1_500_000_000L,
                new Event.Sent(7, Caller.server(0), 1, "m", MessageJson.NONE),
                null),
            new RecordedEvent(1, 1_600_000_000L, new Event.Delivered(7, 1), null));
    Lead.Hop remote = hop(1, 2, 2);

    assertThat(connections(rpc, 1, early, remote)).containsOnly(Verdict.UPHELD);
    assertThat(connections(rpc, 1, hop(0, 1, 2), remote))
        .as("sent earlier")
        .contains(Verdict.FALSE);
    assertThat(connections(rpc, 2, early, remote)).as("another subject").contains(Verdict.FALSE);
    assertThat(connections(rpc, 0, hop(0, 1, 9))).as("never ran").contains(Verdict.FALSE);
  }

  private static Lead.Hop hop(int server, int thread, int second) {
    return new Lead.Hop(
        new StackTraceElement("Raft", "adopt", "Raft.java", 20),
        second,
        server,
        thread,
        second * 1_000_000_000L,
        /* isShared= */ false);
  }

  private static List<Verdict> connections(
      List<RecordedEvent> events, int subject, Lead.Hop... path) {
    List<Visit> visits = new ArrayList<>(VISITS);
    visits.add(
        new Visit(
            2_000_000_000L,
            new RunningThread(2, OptionalInt.of(1), null),
            "Raft.java",
            "adopt",
            20,
            20,
            "",
            Set.of()));
    Lead lead = new Lead(path[0].place(), "", List.of(path));
    return new ConnectionWitness(List.of(lead), Set.of(subject), events)
        .check(visits).stream().map(Claim::verdict).toList();
  }

  @Test
  void innocentLayerRejectsOnlyItsOwnFaults() {
    List<String> report =
        List.of(
            "observed: " + ViolationKind.FOLLOWER_LEFT_BEHIND.headline(1, 0, 0),
            "observed: " + ViolationKind.ENTRY_SKIPPED.headline("S0", 1),
            "Fatal: no leader; busy loop: raft-0-ticker of server-0-0 spins");
    assertThat(InnocentLayer.RAFT.check(report))
        .map(Claim::verdict)
        .containsExactly(Verdict.FALSE, Verdict.UPHELD, Verdict.FALSE);
    assertThat(InnocentLayer.SERVICE.check(report))
        .map(Claim::verdict)
        .containsExactly(Verdict.UPHELD, Verdict.FALSE, Verdict.UPHELD);
  }

  @Test
  void everyMixedSolutionCanBeAssembled() throws IOException {
    for (MixedSolution solution : MixedSolution.all()) {
      assertThat(solution.sources()).containsKey(Path.of("raft/Raft.java"));
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 4, UPHELD", "2, 5, FALSE", "4, 5, UPHELD", "4, 4, FALSE"})
  void checksAValueInTheCodeView(int second, String value, Verdict verdict) {
    assertThat(check(Check.CODE_VIEW, 20, List.of(second), access(0, Role.READ, value, OMITTED)))
        .containsExactly(verdict);
  }

  /** A collection that has changed since it was stored did not come from there. */
  @ParameterizedTest
  @CsvSource({"3, 5, UPHELD", "1, 5, FALSE", "3, {}, UPHELD", "1, {}, FALSE"})
  void checksAnOriginInTheCodeView(int writtenAt, String value, Verdict verdict) {
    assertThat(
            check(
                Check.CODE_VIEW_ORIGINS,
                20,
                List.of(writtenAt, 4),
                access(0, Role.WRITE, value, OMITTED),
                access(1, Role.READ, value, 0)))
        .containsExactly(verdict);
  }

  @ParameterizedTest
  @CsvSource({"20, UPHELD", "23, FALSE"})
  void checksAMarkInTheCodeView(int line, Verdict verdict) {
    assertThat(check(Check.CODE_VIEW_MARKS, line, List.of(2))).containsExactly(verdict);
  }

  private static CodeTrace.Value access(int step, Role role, String text, int from) {
    CodeTrace.Access access = new CodeTrace.Access(0, 1, 1, role == Role.WRITE, List.of());
    return new CodeTrace.Value(
        step, role, "term", text, Origin.COPY, from, from, Origin.COPY, ABSENT, ABSENT, access);
  }

  /** The trace has one line, which runs at each of these times. */
  private static List<Verdict> check(
      Check check, int line, List<Integer> seconds, CodeTrace.Value... values) {
    CodeTrace trace =
        new CodeTrace(
            List.of(new CodeTrace.SourceFile("raft/Raft.java", "")),
            List.of(new CodeTrace.Method("Raft.adopt", 0, /* isLambda= */ false)),
            List.of(
                new CodeTrace.Site(
                    0, line, ABSENT, List.of(), false, false, List.of(), null, List.of())),
            List.of("term"),
            seconds.stream()
                .map(_ -> new CodeTrace.Call(0, 0, 1, ABSENT, 1, true, ABSENT))
                .toList(),
            seconds.stream()
                .map(it -> new CodeTrace.Step(0, seconds.indexOf(it), 0, it * 1_000_000L, ABSENT))
                .toList(),
            List.of(values),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            0,
            5_000_000,
            /* isSameRun= */ true);
    return new ValueWitness(trace)
        .check(HISTORY, VISITS).stream()
            .filter(it -> it.check() == check)
            .map(Claim::verdict)
            .toList();
  }
}
