package labkit.explain.code;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import labkit.events.ThreadPosition;
import labkit.explain.code.ThreadSteps.MissedChange;
import labkit.simulator.InspectedThread;
import labkit.simulator.Inspection;
import labkit.simulator.Simulation;

/**
 * Finds out whether a slow stage lacks a signal, so that only a timeout or some later signal ends
 * its wait. Whenever the waiter's condition has changed and no signal follows, this wakes the
 * waiter, and sees whether it stops waiting.
 */
final class SlownessExperiment {

  /** Long enough for a signal to follow a change, and for a woken thread to test its condition. */
  private static final Duration STEP = Duration.ofMillis(2);

  private static final Duration MAX_LENGTH = Duration.ofSeconds(10);
  private static final int SUCCESSES_NEEDED = 10;

  private static final class Tally {
    int wakeups;
    int successes;
  }

  private final Predicate<ThreadPosition> stage;
  private final Map<Site, Tally> talliesByWriter = new HashMap<>();

  /** By thread, the time of the last change that was considered. Stack traces are expensive. */
  private final Map<InspectedThread, Long> examinedNanos = new HashMap<>();

  SlownessExperiment(Predicate<ThreadPosition> stage) {
    this.stage = stage;
  }

  Optional<LostWakeup> run() throws InterruptedException {
    long endNanos = Simulation.nanosSinceStart() + MAX_LENGTH.toNanos();
    while (Simulation.nanosSinceStart() < endNanos) {
      Thread.sleep(STEP);
      for (InspectedThread thread : Inspection.liveThreads()) {
        Optional<MissedChange> change = missedChange(thread);
        Optional<ThreadPosition> position = change.flatMap(_ -> thread.waitingPosition());
        if (change.isEmpty() || position.filter(stage).isEmpty()) {
          continue;
        }
        Tally tally =
            talliesByWriter.computeIfAbsent(change.get().change().step.site, _ -> new Tally());
        Optional<Step> wait = ThreadSteps.of(thread).position();
        ThreadSteps.of(thread).watch(change.get());
        thread.wake();
        Thread.sleep(STEP);
        tally.wakeups++;
        tally.successes += ThreadSteps.of(thread).hasWatchedTestFlipped() ? 1 : 0;
        if (tally.successes == SUCCESSES_NEEDED) {
          String proof =
              "lost wakeup: a rerun woke a waiting thread after each change, and it stopped waiting %d times out of %d"
                  .formatted(tally.successes, tally.wakeups);
          return Optional.of(new LostWakeup(proof, wait, change));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<MissedChange> missedChange(InspectedThread thread) {
    if (!thread.isWaitingForResult()) {
      return Optional.empty();
    }
    return ThreadSteps.of(thread)
        .missedChange()
        .filter(it -> Simulation.nanosSinceStart() - it.nanos() >= STEP.toNanos())
        .filter(it -> it.nanos() >= thread.idleSinceNanos())
        .filter(it -> !Objects.equals(examinedNanos.put(thread, it.nanos()), it.nanos()))
        .filter(_ -> thread.canWake());
  }
}
