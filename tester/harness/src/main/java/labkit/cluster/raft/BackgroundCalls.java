package labkit.cluster.raft;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import labkit.cluster.TestRun;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.RecordedEvent;

/**
 * The calls that a service keeps making while a script goes on. Each series has a thread of its
 * own, so a call that blocks holds up neither the script nor another series.
 */
final class BackgroundCalls {
  /** Half of the shortest polling interval in the assignments, so that no loop is ever idle. */
  private static final Duration STREAM_GAP = Duration.ofMillis(5);

  /** A call after every message could repair whatever a later message would have exposed. */
  private static final int MESSAGES_PER_CALL = 3;

  /** Wakes a series that waits for points on this server. */
  private record Trigger(int server, Semaphore points) {}

  private final TestRun run = TestRun.current();
  private final List<Trigger> triggers = new CopyOnWriteArrayList<>();
  private boolean isListening;

  /** Every series ends when this changes. */
  private volatile int generation;

  void stream(Runnable call) {
    int own = generation;
    var _ =
        run.fork(
            "stream of calls",
            () -> {
              while (generation == own) {
                call.run();
                Thread.sleep(STREAM_GAP);
              }
              return own; // unused, but fork() needs a result
            });
  }

  /**
   * Calls when a thread of the server stalls, and right after some of the messages that it gets.
   */
  void atAnyPoint(int server, int maxCalls, Runnable call) {
    if (!isListening) {
      isListening = true;
      run.events().recordFor(this::onEvent);
    }
    int own = generation;
    Semaphore points = new Semaphore(0);
    triggers.add(new Trigger(server, points));
    var _ =
        run.fork(
            "calls at any point",
            () -> {
              for (int calls = 0; calls < maxCalls; calls++) {
                points.acquire();
                points.drainPermits();
                if (generation == own) {
                  call.run();
                }
              }
              return own;
            });
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // only the script's thread writes it
  void stop() {
    generation++;
    triggers.clear();
  }

  void onStall(int server) {
    wake(server, 1);
  }

  private void onEvent(RecordedEvent entry) {
    if (entry.event() instanceof Event.Answered answered) {
      wake(answered.server(), MESSAGES_PER_CALL);
    } else if (entry.event() instanceof Event.Arrived(long _, Caller caller)
        && caller.kind() == Caller.Kind.SERVER) {
      wake(caller.number(), MESSAGES_PER_CALL);
    }
  }

  /** This runs on one of the server's threads, which a crash must not stop halfway through. */
  private void wake(int server, int onceIn) {
    for (Trigger trigger : triggers) {
      if (trigger.server == server && run.random().nextInt(onceIn) == 0) {
        var _ =
            run.callTest(() -> {
              trigger.points.release();
              return trigger;
            });
      }
    }
  }
}
