package labkit.explain.code;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The end of a run, oldest first. */
final class Recording {

  static final long MOMENT_NANOS = 1_200_000;

  /** A thread that has moved more recently may only be polling, or waiting for a reply. */
  private static final Duration LONG_WAIT = Duration.ofSeconds(1);

  final Program program;
  final List<Step> steps;

  final long endNanos;

  private @Nullable Skips skips;

  Recording(Program program, List<Step> steps, long endNanos) {

    this.program = program;
    this.steps = steps;

    this.endNanos = endNanos;
  }

  Skips skips() {
    if (skips == null) {
      skips = new Skips(this);
    }
    return skips;
  }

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
