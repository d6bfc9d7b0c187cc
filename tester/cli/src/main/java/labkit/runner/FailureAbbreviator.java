package labkit.runner;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import labkit.verdict.TaskResult;

/**
 * Decides which failures to print in full: the first few distinct ones. The rest get only their
 * reason and replay command, to spare a student who is starting a lab hundreds of lines. Guarded by
 * the lock of the {@link PerRunReport} that owns it.
 */
final class FailureAbbreviator {

  private static final int MAX_IN_FULL = 3;

  private final Set<String> keysShownInFull = new HashSet<>();
  private int failureCount;
  private int abbreviatedCount;

  /** Counts a failure, and returns whether to print it in full: always if the worker died. */
  boolean admitInFull(TaskResult result) {
    failureCount++;
    String key = result.requireFailure().groupingKey();
    boolean isInFull =
        result.kind() == TaskResult.Kind.WORKER_EXITED
            || (keysShownInFull.size() < MAX_IN_FULL && !keysShownInFull.contains(key));
    if (isInFull) {
      keysShownInFull.add(key);
    } else {
      abbreviatedCount++;
    }
    return isInFull;
  }

  List<String> closingNote() {
    return abbreviatedCount == 0
        ? List.of()
        : List.of(
            "note: %d of %d failures are shown in brief; replay one to see it in full"
                .formatted(abbreviatedCount, failureCount));
  }
}
