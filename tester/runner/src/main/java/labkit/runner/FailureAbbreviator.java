package labkit.runner;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import labkit.runner.execution.Failure;
import labkit.runner.workers.TaskResult;

/**
 * Decides which failures to print in full: the first few distinct ones. The rest get only their
 * reason and replay command, to spare a student who is starting a lab hundreds of lines. Guarded by
 * the lock of the {@link PerRunReport} that owns it.
 */
final class FailureAbbreviator {

  private static final int MAX_IN_FULL = 3;
  private static final int MAX_REASON_LINES = 5;

  /** Marks the continuation lines of a message. Stack frames are indented less. */
  private static final String CONTINUATION_INDENT = " ".repeat(8);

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

  /** The lines with a failure's message, plus the top stack frame of an exception. */
  static List<String> reasonLines(Failure.Kind kind, List<String> lines) {
    List<String> reason = new ArrayList<>(lines.subList(0, 1));
    List<String> frames = new ArrayList<>();
    for (String line : lines.subList(1, lines.size())) {
      (line.startsWith(CONTINUATION_INDENT) ? reason : frames).add(line);
    }
    if (kind == Failure.Kind.PANIC && !frames.isEmpty()) {
      reason.add(frames.getFirst());
    }
    return reason.subList(0, Math.min(MAX_REASON_LINES, reason.size()));
  }

  List<String> closingNote() {
    return abbreviatedCount == 0
        ? List.of()
        : List.of(
            "note: %d of %d failures are shown in brief; replay one to see it in full"
                .formatted(abbreviatedCount, failureCount));
  }
}
