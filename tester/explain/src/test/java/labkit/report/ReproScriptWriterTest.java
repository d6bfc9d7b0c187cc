package labkit.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import labkit.events.Event;
import labkit.events.Report;
import labkit.events.ServerId;
import labkit.script.ScriptCommand;
import labkit.timeline.RunSummary;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Test;

class ReproScriptWriterTest {

  @Test
  void aPartitionWithNoRunningServersAddsNoLine() {
    SyntheticRun run = new SyntheticRun().start(2);
    run.add(new Event.Crashed(0)).add(new Event.Crashed(1)).partition(List.of()).fail("no");

    assertThat(scriptOf(run))
        .containsSubsequence("crash S0", "crash S1")
        .doesNotContain("partition", "heal");
  }

  @Test
  void enablesSnapshotsOnlyIfAShardGroupTookOne() {
    int server = ServerId.of(1, 0);
    SyntheticRun run = new SyntheticRun().start(1);
    run.add(new Event.GroupAdded(1, 3)).add(new Event.Started(server));
    assertThat(scriptOf(run)).contains("groups 1").doesNotContain("maxraftstate");

    run.add(new Event.Saved(server, 10, 10, true, 1, SyntheticRun.json("{}")));
    assertThat(scriptOf(run)).contains("groups 1\nmaxraftstate 1000\n");
  }

  private static String scriptOf(SyntheticRun run) {
    ScriptCommand command = new ScriptCommand("make", "", "raft1");
    RunSummary summary =
        new RunSummary(RunSummary.Result.FAILED, "no", Report.EMPTY, "", true, command);
    return ReproScriptWriter.of(run.timeline(), summary, Path.of("run.play")).orElseThrow().text();
  }
}
