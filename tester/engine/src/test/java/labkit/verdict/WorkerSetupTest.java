package labkit.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import labkit.events.TraceLevel;
import labkit.script.ScriptFile;
import labkit.verdict.WorkerSetup.MonitorMode;
import labkit.verdict.WorkerSetup.SimulationSetup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which runs get targeted fault injection, and the monitors that it needs. */
class WorkerSetupTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final ReplayLine REPLAY = ReplayLine.NONE;

  @ParameterizedTest
  @CsvSource({
    "raft.RaftTest, TestBasicAgree3B, EXPLAIN",
    "raft.RaftTest, TestContractKill3A, EXPLAIN",
    "raft.RaftTest, TestScriptShorterLog3B, ATTACK",
    "raft.ScriptTest, TestScriptShorterLog3B, ATTACK",
    "raft.ScriptTest, TestExploreFollowers3C, ATTACK",
    "raft.TortureTest, TestTortureVotes, ATTACK",
    "production.ProductionTest, TestRandomReads6A, ATTACK",
    "backup.BackupTest, TestTortureFailover, ATTACK",
    "backup.TortureTest, TestFailover, EXPLAIN"
  })
  void theTestsNameDecidesInsteadOfItsClass(String testClass, String test, MonitorMode mode) {
    WorkerSetup setup = sweep(testClass);
    Task task = new Task(1, test, 1, REPLAY);

    assertThat(setup.monitorMode(task)).isEqualTo(mode);
    assertThat(setup.tracesForVerdict(task))
        .isEqualTo(mode == MonitorMode.ATTACK ? TraceLevel.INVARIANTS_ONLY : TraceLevel.NONE);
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
