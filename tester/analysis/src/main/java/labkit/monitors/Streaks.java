package labkit.monitors;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import labkit.monitors.facts.Monitor.Link;

/**
 * Counts how often in a row the same has happened between two servers.
 *
 * @param <T> what must stay the same
 */
final class Streaks<T> {

  record Streak<T>(T same, int count, long sinceNanos) {}

  private final Map<Link, Streak<T>> streaks = new HashMap<>();

  /** Counts once more, or from 1 if something else has happened before. */
  Streak<T> add(Link link, T what, long nanos) {
    return streaks.merge(
        link,
        new Streak<>(what, 1, nanos),
        (old, first) ->
            old.same.equals(what) ? new Streak<>(what, old.count + 1, old.sinceNanos) : first);
  }

  void end(Link link) {
    streaks.remove(link);
  }

  void endIf(Link link, Predicate<Streak<T>> isOver) {
    streaks.computeIfPresent(link, (_, streak) -> isOver.test(streak) ? null : streak);
  }
}
