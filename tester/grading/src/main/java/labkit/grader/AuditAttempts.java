package labkit.grader;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import labkit.engine.Machine;
import labkit.engine.MachineWatch;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.grades.InvalidatesStoredRunsIfChanged;
import labkit.sandbox.InconclusiveException;
import org.apache.commons.io.function.IOFunction;

/**
 * Repeats the audit of one test. It runs in real time, where a rare bug or a slow machine can fail
 * it, whereas servers that share memory never pass. So one pass is enough, and a failure counts
 * only on a machine that is shown to work.
 *
 * @param submission takes the number of the attempt
 * @param control runs code that is known to be correct
 */
@InvalidatesStoredRunsIfChanged
record AuditAttempts(
    IOFunction<Integer, Finding> submission,
    Optional<IOFunction<Integer, Finding>> control,
    Machine machine) {

  /** Even code that fails half its runs is very unlikely to fail this many in a row. */
  static final int MAX_FAILURES = 8;

  /** A machine that spoils this many attempts is not worth waiting for. */
  private static final int MAX_EXCUSED = 3;

  /** Returns the first pass or the last failure, or throws an {@link InconclusiveException}. */
  Finding run(int maxFailures) throws IOException {
    int failures = 0;
    for (int number = 1; ; number++) {
      MachineWatch watch = new MachineWatch(machine);
      Finding finding = submission.apply(number);
      if (finding.hasPassed()) {
        return finding;
      }
      Optional<String> excuse =
          machine.limits().findThreadShortage().or(() -> watch.findProblem(Duration.ZERO));
      // A control takes as long as an attempt, so it only follows the first and the last.
      boolean needsControl = failures == 0 || failures == maxFailures - 1;
      if (excuse.isEmpty()
          && needsControl
          && control.isPresent()
          && !control.get().apply(number).hasPassed()) {
        excuse = Optional.of("even the reference solution fails in real time on this machine");
      }
      if (excuse.isEmpty()) {
        failures++;
      } else if (number - failures == MAX_EXCUSED) {
        throw new InconclusiveException("the audit", excuse.get());
      }
      if (failures == maxFailures) {
        return finding;
      }
    }
  }
}
