package labkit.grader;

import static labkit.engine.Reply.CRASH;
import static labkit.engine.Reply.KILLED;
import static labkit.engine.Reply.PASS;
import static labkit.engine.Reply.SPIN;
import static labkit.grader.ScriptedMachine.REFERENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.engine.Reply;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.Outcome;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.MachineException;
import org.junit.jupiter.api.Test;

/** When a runner reuses, replaces and stops its workers. */
class WorkerLifecycleTest extends ScriptedRunnerTestBase {

  @Test
  void reusesAWorkerUpToThePlansLimit() throws Exception {
    for (int i = 0; i <= LIMITS.runsPerWorker(); i++) {
      run();
    }

    assertThat(workersUsed().subList(0, LIMITS.runsPerWorker())).containsOnly(1);
    assertThat(workersUsed()).endsWith(2);
    assertThat(machine.runningWorkers()).isOne();
  }

  @Test
  void chargesARunOnlyForItsOwnCpuTime() throws Exception {
    machine.replyInTurn(new Reply.Computes(Duration.ofSeconds(2), PASS));
    run();

    assertThat(run().cpuMs()).isEqualTo(2000);
  }

  @Test
  void restartsAWorkerThatIsKilledSeveralTimes() throws Exception {
    machine.replyInTurn(KILLED, KILLED, KILLED, KILLED, KILLED, PASS);

    assertThat(run().hasPassed()).isTrue();
  }

  @Test
  void aWorkerThatIsAlwaysKilledGivesNoVerdict() {
    machine.replyInTurn(KILLED);

    assertThatThrownBy(this::run)
        .isInstanceOf(InconclusiveException.class)
        .hasMessageContaining("keeps killing");
  }

  @Test
  void restartsAWorkerKilledDuringStartup() throws Exception {
    AtomicInteger starts = new AtomicInteger();
    machine.startOnlyIf(_ -> starts.incrementAndGet() > 5);

    assertThat(run().hasPassed()).isTrue();
    assertThat(workersUsed()).containsExactly(6);
  }

  @Test
  void blamesASubmissionThatCannotStartIfTheReferenceCan() throws Exception {
    runner.controlledBy(REFERENCE_CLASS_PATH);
    machine.startOnlyIf(REFERENCE::equals);

    StoredRun run = run();

    assertThat(run.outcome()).isEqualTo(Outcome.CRASHED);
    assertThat(run.reason()).contains("could not start");
  }

  @Test
  void blamesTheMachineIfNothingCanStart() {
    machine.startOnlyIf(_ -> false);
    assertThatThrownBy(this::run).isInstanceOf(MachineException.class);
    runner.controlledBy(REFERENCE_CLASS_PATH);

    assertThatThrownBy(this::run).isInstanceOf(MachineException.class);
  }

  @Test
  void aRunThatIsStoppedHasNoOutcome() {
    machine.schedule(MAX_RUN_TIME.dividedBy(2), runner::stop);
    machine.replyInTurn(SPIN, PASS);

    assertThatThrownBy(this::run).isInstanceOf(CancellationException.class);
    assertThatThrownBy(this::run).isInstanceOf(CancellationException.class);
    assertThat(machine.runs()).hasSize(1);
    assertThat(machine.runningWorkers()).isZero();
  }

  @Test
  void oneRunCannotUseUpATimeLimit() throws Exception {
    rules = rules.within(new TimeLimit(Duration.ofMinutes(10), machine));
    machine.replyInTurn(SPIN);

    assertThat(run().outcome()).isEqualTo(Outcome.CRASHED);
    assertThat(machine.now()).isEqualTo(Duration.ofMinutes(2));
  }

  @Test
  void checksSomeRunsInASecondWorker() throws Exception {
    machine.replyWith(run -> new Reply.Passes("worker " + run.worker()));

    assertThat(run().hasPassed()).isTrue();
    assertThat(runChecked().kind()).isEqualTo(StoredRun.NOT_DETERMINISTIC);
    assertThat(workersUsed()).containsExactly(1, 1, 2);
  }

  @Test
  void aCrashDuringTheCheckCostsNothing() throws Exception {
    machine.replyInTurn(PASS, CRASH, PASS);
    assertThat(runChecked().hasPassed()).isTrue();

    machine.replyInTurn(PASS, CRASH);
    assertThat(runChecked().hasPassed()).as("even if it recurs").isTrue();
  }

  @Test
  void findsStateThatOutlivesARunEvenInItsFirstRun() throws Exception {

    machine.replyWith(run -> new Reply.Passes("run " + run.number()));

    assertThat(runChecked().kind()).isEqualTo(StoredRun.NOT_DETERMINISTIC);
  }

  @Test
  void keepsOnlyOneWorkerWhenMemoryIsLow() throws Exception {
    assertThat(runChecked().hasPassed()).isTrue();
    assertThat(machine.runningWorkers()).isEqualTo(2);
    runner.close();

    runner = newRunner(SMALL_MACHINE_MB);
    assertThat(runChecked().hasPassed()).isTrue();
    assertThat(machine.runningWorkers()).isOne();
    assertThat(run().hasPassed()).isTrue();
    assertThat(machine.runningWorkers()).isOne();
    assertThat(workersUsed()).as("the check gets a fresh one").containsExactly(1, 2, 2, 3, 4, 4, 4);
  }
}
