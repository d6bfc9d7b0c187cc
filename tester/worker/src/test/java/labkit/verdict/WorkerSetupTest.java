package labkit.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import labkit.events.TraceLevel;
import labkit.rules.Rules;
import labkit.script.ScriptFile;
import labkit.verdict.WorkerSetup.MonitorMode;
import labkit.verdict.WorkerSetup.SimulationSetup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which runs get targeted fault injection, and the monitors that it needs. */
class WorkerSetupTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final ReplayLine REPLAY = new ReplayLine(null, "", List.of(), "");

  @ParameterizedTest
  @CsvSource({
    "raft.RaftTest, TestBasicAgree3B, EXPLAIN, EXPLAIN",
    "raft.RaftTest, TestContractKill3A, EXPLAIN, EXPLAIN",
    "raft.RaftTest, TestScriptShorterLog3B, EXPLAIN, ATTACK",
    "raft.ScriptTest, TestScriptShorterLog3B, ATTACK, ATTACK",
    "raft.ScriptTest, TestExploreFollowers3C, ATTACK, ATTACK",
    "raft.TortureTest, TestTortureVotes, ATTACK, ATTACK",
    "production.ProductionTest, TestRandomReads6A, EXPLAIN, ATTACK",
    "backup.BackupTest, TestTortureFailover, EXPLAIN, ATTACK",
    "backup.TortureTest, TestFailover, ATTACK, EXPLAIN"
  })
  void theTestsNameDecidesInsteadOfItsClass(
      String testClass, String test, MonitorMode earlier, MonitorMode now) {
    WorkerSetup setup = sweep(testClass);
    Task task = new Task(1, test, 1, REPLAY);

    assertThat(setup.monitorMode(task.under(Rules.V1_4_0))).isEqualTo(earlier);
    assertThat(setup.monitorMode(task)).isEqualTo(now);
    assertThat(setup.tracesForVerdict(task))
        .isEqualTo(now == MonitorMode.ATTACK ? TraceLevel.INVARIANTS_ONLY : TraceLevel.NONE);
  }

  @Test
  void attacksAUsersScriptWhateverItsName() {
    Task task = new Task(1, "mine", 1, REPLAY, new ScriptFile("mine.play", "elect S0"));

    assertThat(sweep("raft.ScriptTest").monitorMode(task)).isEqualTo(MonitorMode.ATTACK);
  }

  @Test
  void tracesAKnownFailureAtOnceWithoutJudgingItDifferently() {
    WorkerSetup setup = sweep("raft.RaftTest").forKnownFailure(TIMEOUT, WantedFiles.NO_FILES);
    Task task = new Task(1, "TestBasicAgree3B", 1, REPLAY);

    assertThat(setup.tracesForVerdict(task)).isEqualTo(TraceLevel.FULL);
    assertThat(setup.monitorMode(task)).isEqualTo(MonitorMode.EXPLAIN);
  }

  private static WorkerSetup sweep(String testClass) {
    return WorkerSetup.forSweep(testClass, SimulationSetup.defaults(TIMEOUT));
  }
}
