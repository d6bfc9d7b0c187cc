package labkit.monitors;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import labkit.monitors.facts.Monitor.Link;

/** Counts consecutive occurrences of the same value on each link between two servers. */
final class Streaks<T> {

  record Streak<T>(T value, int count, long sinceNanos) {}

  private final Map<Link, Streak<T>> streaks = new HashMap<>();

  /** Extends the link's streak, or starts a new one if the value has changed. */
  Streak<T> add(Link link, T value, long nanos) {
    return streaks.merge(
        link,
        new Streak<>(value, 1, nanos),
        (old, fresh) ->
            old.value.equals(value) ? new Streak<>(value, old.count + 1, old.sinceNanos) : fresh);
  }

  void end(Link link) {
    streaks.remove(link);
  }

  void endIf(Link link, Predicate<Streak<T>> isOver) {
    streaks.computeIfPresent(link, (_, streak) -> isOver.test(streak) ? null : streak);
  }
}
