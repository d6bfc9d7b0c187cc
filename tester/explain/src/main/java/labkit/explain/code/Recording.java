package labkit.explain.code;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The end of a run, oldest first. */
final class Recording {

  /** The step that sent a request or built a reply, and the server to which that went. */
  record Message(Step step, int to) {}

  static final long MOMENT_NANOS = 1_200_000;

  final Program program;
  final List<Step> steps;

  /** The last one from each line and server to each other server. */
  final List<Message> lastMessages;

  final long endNanos;
  private final Map<Integer, Integer> restarts;
  private @Nullable Skips skips;

  Recording(
      Program program,
      List<Step> steps,
      List<Message> lastMessages,
      Map<Integer, Integer> restarts,
      long endNanos) {
    this.restarts = restarts;
    this.program = program;
    this.steps = steps;
    this.lastMessages = lastMessages;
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

  List<Integer> servers() {
    return steps.stream().map(it -> it.server).filter(it -> it >= 0).distinct().toList();
  }

  /** An experiment may have run others since. */
  List<Site> sitesRun() {
    return program.sites.stream().filter(it -> it.count > 0 && it.firstNanos <= endNanos).toList();
  }

  boolean isBeforeRestart(Step step) {
    return step.number < restarts.getOrDefault(step.server, 0);
  }

  /** The server's steps that a report's rounded times cannot tell from this one. */
  Stream<Step> around(Step step) {
    return steps.stream()
        .filter(it -> Math.abs(it.nanos - step.nanos) <= MOMENT_NANOS)
        .filter(it -> it.server == step.server || it.server < 0 || step.server < 0);
  }
}
