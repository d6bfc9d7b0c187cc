package labkit.events;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which violations explain the failure of a test, and which one does so best. The lines
 * below a failure, the page, the tables of a sweep and the grader take it from here.
 *
 * <p>A violation explains a failure only if its harm can have reached it. What still lasts explains
 * it better than what was over before. Only a wrong answer can have an old cause: data that are
 * lost stay lost.
 *
 * <p>Threading: any thread.
 */
final class BestExplanation {

  /** What the failure shows; null if that is unknown. */
  private volatile @Nullable Harm shown;

  /** Whether the failure says which threads keep the others waiting. */
  private volatile boolean areThreadsNamed;

  /** When the last event happened without which the test passes; 0 if none is known. */
  private volatile long neededNanos;

  /** Whether the test also passes for servers that save nothing. */
  private volatile boolean isWithoutDisk;

  void shows(Harm harm) {
    shown = harm;
  }

  boolean isShown(Harm harm) {
    return shown == harm;
  }

  void namesThreads() {
    areThreadsNamed = true;
  }

  void needsNoDisk() {
    isWithoutDisk = true;
  }

  void needs(long nanos) {
    neededNanos = nanos;
  }

  /** The violations that can explain the failure, the best one first. */
  List<Violation> of(List<Violation> all) {
    Comparator<Violation> byCertainty = Comparator.comparing(Violation::certainty);
    Comparator<Violation> byTime = Comparator.comparingLong(Violation::nanos);
    return all.stream()
        .filter(this::canLeadToIt)
        .sorted(
            (shown == Harm.DATA ? byCertainty : Comparator.comparing(Violation::isOver))
                .thenComparing(byCertainty)
                .thenComparing(byTime))
        .toList();
  }

  private boolean canLeadToIt(Violation violation) {
    boolean isConsequence = areThreadsNamed;
    boolean isAlsoInRunThatPasses = violation.nanos() < neededNanos;
    if (!violation.isSure() && (isConsequence || isAlsoInRunThatPasses)) {
      return false;
    }
    return switch (violation.harm()) {
      case DATA -> true;
      case DATA_IN_CRASH -> false;
      case DATA_OVER_RESTART -> !isWithoutDisk;
      case PROGRESS -> shown != Harm.DATA && !violation.isOver();
      case TIME, MESSAGES, SPACE -> violation.harm() == shown;
    };
  }
}
