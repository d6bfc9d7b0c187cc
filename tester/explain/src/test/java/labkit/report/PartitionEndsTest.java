package labkit.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import labkit.events.Event;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Test;

class PartitionEndsTest {

  private final SyntheticRun script =
      new SyntheticRun().start(3).partition(List.of(List.of(0, 1), List.of(2)));

  @Test
  void aCrashOfTheIsolatedServerIsNotReportedAsHealing() throws IOException {
    script.add(new Event.ScriptLine(1, "crash S2", null)).add(new Event.Crashed(2));
    script.partition(List.of(List.of(0, 1)));

    assertThat(ScriptTranscript.of(script.recording()))
        .noneMatch(line -> line.contains("partition"));
    assertThat(script.textLog(SyntheticRun.failed("no")))
        .contains("partition: S0 S1 | the other servers are down")
        .doesNotContain("no partition");
  }

  @Test
  void healingIsReported() {
    script.add(new Event.ScriptLine(1, "heal", null)).partition(List.of(List.of(0, 1, 2)));

    assertThat(ScriptTranscript.of(script.recording())).contains("    net no partition");
  }
}
