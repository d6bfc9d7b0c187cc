package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import labkit.engine.Machine;
import labkit.grader.grades.AuditFile.Finding;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.InheritedLimits;
import org.junit.jupiter.api.Test;

/** An audit accuses a submission only on a machine that works. */
class AuditAttemptsTest {

  private static final Finding PASS = new Finding("TestBasic4A", "");
  private static final Finding FAILURE = new Finding("TestBasic4A", "no leader");

  private int attempts;
  private InheritedLimits limits = ScriptedMachine.NO_LIMITS;

  private Finding audit(IntPredicate passes, IntPredicate controlPasses, IntPredicate stalls)
      throws Exception {
    Machine machine =
        new Machine() {
          @Override
          public Duration stalledTime() {
            return Duration.ofSeconds(IntStream.rangeClosed(1, attempts).filter(stalls).count());
          }

          @Override
          public InheritedLimits limits() {
            return limits;
          }

          @Override
          public double measureShareOfCore() {
            return 1;
          }
        };
    return new AuditAttempts(
            _ -> passes.test(++attempts) ? PASS : FAILURE,
            Optional.of(number -> controlPasses.test(number) ? PASS : FAILURE),
            machine)
        .run(AuditAttempts.MAX_FAILURES);
  }

  @Test
  void codeThatNeverPassesFailsOnAHealthyMachine() throws Exception {
    assertThat(audit(_ -> false, _ -> true, _ -> false)).isEqualTo(FAILURE);
    assertThat(attempts).isEqualTo(AuditAttempts.MAX_FAILURES);
  }

  @Test
  void aBriefProblemOnlyDelaysTheVerdict() throws Exception {
    assertThat(audit(_ -> false, number -> number > 1, number -> number == 4)).isEqualTo(FAILURE);
    assertThat(attempts).isEqualTo(AuditAttempts.MAX_FAILURES + 2);
  }

  @Test
  void aPassCountsOnAnyMachine() throws Exception {
    assertThat(audit(number -> number == 2, _ -> false, _ -> true)).isEqualTo(PASS);
  }

  @Test
  void aMachineThatKeepsStallingGivesNoVerdict() {
    assertThatThrownBy(() -> audit(_ -> false, _ -> true, _ -> true))
        .isInstanceOf(InconclusiveException.class)
        .hasMessageEndingWith("the machine stalled for 1 s");
  }

  @Test
  void aMachineThatStartsToFailTheReferenceGivesNoVerdict() {
    assertThatThrownBy(() -> audit(_ -> false, number -> number == 1, _ -> false))
        .isInstanceOf(InconclusiveException.class)
        .hasMessageContaining("reference");
  }

  /** The reference solution needs few threads, so it proves nothing here. */
  @Test
  void aLowLimitOnThreadsGivesNoVerdict() {
    limits = new InheritedLimits("Max processes  600  600  processes", Long.MAX_VALUE, "6.1");
    assertThatThrownBy(() -> audit(_ -> false, _ -> true, _ -> false))
        .isInstanceOf(InconclusiveException.class)
        .hasMessageContaining("ulimit -u allows only 600 threads");
  }
}
