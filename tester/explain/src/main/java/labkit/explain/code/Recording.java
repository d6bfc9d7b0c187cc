package labkit.explain.code;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The end of a run, oldest first. */
record Recording(Program program, Previews previews, List<Step> steps, long endNanos) {

  static final long MOMENT_NANOS = 1_200_000;

  /** A thread that has moved more recently may only be polling, or waiting for a reply. */
  private static final Duration LONG_WAIT = Duration.ofSeconds(1);

  /** The steps from one number up to another, as far as they are still kept. */
  List<Step> between(int from, int until) {
    long first = steps.isEmpty() ? 0 : steps.getFirst().number;
    return steps.subList(
        Math.clamp(from - first, 0, steps.size()), Math.clamp(until - first, 0, steps.size()));
  }

  Optional<Step> last(Predicate<Step> isWanted) {
    return steps.reversed().stream().filter(isWanted).findFirst();
  }

  boolean isLongAgo(Step step) {
    return endNanos - step.nanos > LONG_WAIT.toNanos();
  }
}
