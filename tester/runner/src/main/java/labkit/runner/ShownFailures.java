package labkit.runner;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import labkit.runner.execution.Failure;
import labkit.runner.workers.TaskResult;

/**
 * Decides how much is printed of each failure. The first ones are explained in full, each reason
 * once. Of further ones only the reason and the replay line are printed: somebody who has just
 * begun a lab would otherwise get hundreds of lines. Guarded by its {@link TestProgress}.
 */
final class ShownFailures {

  private static final int MAX_IN_FULL = 3;
  private static final int MAX_REASON_LINES = 5;

  /** How the further lines of a message begin; the places below it have less indentation. */
  private static final String CONTINUED = " ".repeat(8);

  private final Set<String> explained = new HashSet<>();
  private int failures;
  private int shortened;

  /** Whether all is printed of the next failure. That of a run that ends with it always is. */
  boolean isNextInFull(TaskResult result) {
    failures++;
    boolean isInFull =
        result.kind() == TaskResult.Kind.ENDED
            || (explained.size() < MAX_IN_FULL
                && !explained.contains(result.theFailure().likeness()));
    if (isInFull) {
      explained.add(result.theFailure().likeness());
    } else {
      shortened++;
    }
    return isInFull;
  }

  /** Of the lines of a failure those that tell its reason; of an exception also its place. */
  static List<String> reason(Failure.Kind kind, List<String> lines) {
    List<String> reason = new ArrayList<>(lines.subList(0, 1));
    List<String> rest = lines.subList(1, lines.size());
    rest.stream().filter(line -> line.startsWith(CONTINUED)).forEach(reason::add);
    if (kind == Failure.Kind.PANIC) {
      rest.stream().filter(line -> !line.startsWith(CONTINUED)).limit(1).forEach(reason::add);
    }
    return reason.subList(0, Math.min(MAX_REASON_LINES, reason.size()));
  }

  /** The line at the end of the run; none if all failures were printed in full. */
  List<String> note() {
    return shortened == 0
        ? List.of()
        : List.of(
            ("note: %d of %d failures are shown in brief; replay one to see it" + " in full")
                .formatted(shortened, failures));
  }
}
