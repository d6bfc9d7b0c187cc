package labkit.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import labkit.events.Event;
import labkit.timeline.RunSummary;
import labkit.timeline.ScriptCommand;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Test;

class ReproScriptWriterTest {

  @Test
  void aPartitionWithNoRunningServersAddsNoLine() {
    SyntheticRun run = new SyntheticRun().start(2);
    run.add(new Event.Crashed(0)).add(new Event.Crashed(1)).partition(List.of()).fail("no");
    ScriptCommand command = new ScriptCommand("make", "", "raft1");
    RunSummary summary =
        new RunSummary(RunSummary.Result.FAILED, "no", List.of(), "", true, command);

    PageData.ReproScript script =
        ReproScriptWriter.of(run.timeline(), summary, Path.of("run.play")).orElseThrow();

    assertThat(script.text())
        .containsSubsequence("crash S0", "crash S1")
        .doesNotContain("partition", "heal");
  }
}
