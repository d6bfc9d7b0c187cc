package labkit.cluster.internal;

import java.time.Duration;
import labkit.events.Event;
import org.jspecify.annotations.Nullable;
import raft.RaftPeer;
import raft.RaftState;

/**
 * Polls a Raft peer's getState(). The kit usually learns the state sooner from its RPCs, but they
 * do not show a leader stepping down, and they reveal nothing if the solution has renamed its RPCs.
 *
 * <p>The sampler runs on one of the server's threads, because it may block on the student's lock.
 */
record StateSampler(ServerInstance instance, RaftPeer raft) implements Runnable {

  static final String THREAD_NAME_PREFIX = "the kit's getState() of ";
  private static final Duration PERIOD = Duration.ofMillis(50);

  @Override
  public void run() {
    RaftState last = null;
    try {
      while (!instance.isGone()) {
        RaftState state = sample();
        if (state != null && !instance.isGone()) {
          instance.testRun().requirements().ifPresent(it -> it.onState(instance.server(), state));
        }
        if (state != null && !state.equals(last) && !instance.isGone()) {
          last = state;
          Event seen = new Event.StateObserved(instance.server(), state.term(), state.isLeader());
          instance.testRun().events().add(seen);
        }
        Thread.sleep(PERIOD);
      }
    } catch (InterruptedException _) {
      // The server has crashed.
    }
  }

  /** Ignores exceptions, because the test also calls getState() and reports them. */
  private @Nullable RaftState sample() {
    UncaughtExceptions.install(); // again, in case the solution has replaced the handler
    try {
      return instance.readState(raft);
    } catch (RuntimeException _) {
      return null;
    }
  }
}
