package labkit.grader;

import static labkit.engine.Reply.CRASH;
import static labkit.engine.Reply.HANG;
import static labkit.engine.Reply.KILLED;
import static labkit.engine.Reply.OUT_OF_MEMORY;
import static labkit.engine.Reply.PASS;
import static labkit.engine.Reply.SPIN;
import static labkit.grader.ScriptedMachine.REFERENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import labkit.engine.Reply;
import labkit.execution.Failure;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.Outcome;
import labkit.sandbox.InconclusiveException;
import org.junit.jupiter.api.Test;

/** A lost worker counts against a submission only if the machine cannot be the cause. */
class CrashPolicyTest extends ScriptedRunnerTestBase {

  CrashPolicyTest() {
    runner.controlledBy(REFERENCE_CLASS_PATH);
  }

  @Test
  void acceptsAFailureWithoutRepeatingIt() throws Exception {
    machine.replyInTurn(Reply.failure("no leader"), PASS);

    assertThat(run().reason()).isEqualTo("no leader");
    assertThat(machine.runs()).hasSize(1);
  }

  @Test
  void anExplanationThatEndsItsWorkerLeavesTheFailureAsItWas() throws Exception {
    for (Reply ending : List.of(OUT_OF_MEMORY, SPIN, CRASH)) {
      machine.replyInTurn(new Reply.Decides(Failure.of(Failure.Kind.FATAL, "no leader"), ending));

      StoredRun run = run();

      assertThat(run.outcome()).isEqualTo(Outcome.FAILED);
      assertThat(run.reason()).isEqualTo("no leader");
    }
    assertThat(workersUsed()).containsExactly(1, 2, 3);
  }

  @Test
  void aCrashThatDoesNotRecurCostsNothing() throws Exception {
    machine.replyInTurn(CRASH, PASS);

    assertThat(run().hasPassed()).isTrue();
    assertThat(workersUsed()).containsExactly(1, 2);
  }

  @Test
  void aCrashThatRecursCountsIfTheReferenceSurvives() throws Exception {
    machine.replyInTurn(CRASH, CRASH, PASS);

    StoredRun run = run();

    assertThat(run.outcome()).isEqualTo(Outcome.CRASHED);
    assertThat(run.reason()).contains("exit status 7");
    assertThat(submissionsRun()).containsExactly("ada", "ada", REFERENCE);
    assertThat(machine.runningWorkers()).isZero();
  }

  @Test
  void aReferenceThatMerelyFailsTheTestExcusesNothing() throws Exception {
    machine.replyInTurn(CRASH, CRASH, Reply.failure("not implemented"));

    assertThat(run().outcome()).isEqualTo(Outcome.CRASHED);
  }

  @Test
  void givesNoVerdictIfTheReferenceCrashesToo() {
    machine.replyInTurn(CRASH);

    assertNoVerdict("cannot run the reference solution either");
  }

  @Test
  void withoutAReferenceACrashCountsIfItRecurs() throws Exception {
    runner = newRunner(16_384);
    machine.replyInTurn(CRASH);

    assertThat(run().outcome()).isEqualTo(Outcome.CRASHED);
    assertThat(submissionsRun()).containsExactly("ada", "ada");
  }

  @Test
  void twoDifferentCrashesGetAThirdAttempt() throws Exception {
    machine.replyInTurn(HANG, CRASH, PASS);

    assertThat(run().hasPassed()).isTrue();
  }

  @Test
  void runningOutOfThePlannedHeapCounts() throws Exception {
    machine.replyInTurn(OUT_OF_MEMORY);

    assertThat(run().outcome()).isEqualTo(Outcome.CRASHED);
    assertThat(submissionsRun()).containsExactly("ada", "ada");
  }

  @Test
  void aHeapThatIsSmallerThanPlannedGivesNoVerdict() {
    runner = newRunner(SMALL_MACHINE_MB);
    machine.replyInTurn(OUT_OF_MEMORY);

    assertNoVerdict("128 of the usual 256 MB");
  }

  @Test
  void anEndlessLoopCountsAtOnce() throws Exception {
    machine.replyInTurn(SPIN);

    assertThat(run().reason()).contains("still running after 3600 s");
    assertThat(machine.now()).isEqualTo(MAX_RUN_TIME);
  }

  @Test
  void aWorkerThatIsKilledForItsCpuTimeCountsAtOnce() throws Exception {
    machine.replyInTurn(new Reply.Computes(MAX_RUN_TIME.dividedBy(2), KILLED), PASS);

    assertThat(run().outcome()).isEqualTo(Outcome.CRASHED);
    assertThat(machine.runs()).hasSize(1);
  }

  @Test
  void aHangCountsIfItRecursOnAHealthyMachine() throws Exception {
    machine.stall(Duration.ofSeconds(5)); // long before the run
    machine.replyInTurn(HANG, HANG, PASS);

    assertThat(run().outcome()).isEqualTo(Outcome.CRASHED);
    assertThat(submissionsRun()).containsExactly("ada", "ada", REFERENCE);
  }

  @Test
  void aHangGivesNoVerdictIfTheReferenceHangsToo() {
    machine.replyInTurn(HANG);

    assertNoVerdict("cannot run the reference solution either");
  }

  @Test
  void aHangGivesNoVerdictOnAnOverloadedMachine() {
    machine.overload();
    machine.replyInTurn(HANG, HANG, PASS);

    assertNoVerdict("overloaded");
  }

  @Test
  void aHangGivesNoVerdictOnAMachineThatStalls() {
    machine.replyWith(run -> {
      machine.stall(Duration.ofSeconds(2));
      return run.submission().equals(REFERENCE) ? PASS : HANG;
    });

    assertNoVerdict("stalled for 2 s");
  }

  private void assertNoVerdict(String reason) {
    assertThatThrownBy(this::run)
        .isInstanceOf(InconclusiveException.class)
        .hasMessageContaining(reason);
  }
}
