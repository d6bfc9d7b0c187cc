package labkit.cluster;

import java.time.Duration;
import labkit.events.Event;
import org.jspecify.annotations.Nullable;
import raft.RaftPeer;
import raft.RaftState;

/**
 * Asks the Raft of a server for its state now and then. The messages of a Raft tell most of that
 * sooner. But they do not tell that a leader has stepped down, and they tell nothing if the
 * solution gave them other names.
 *
 * <p>It runs on a thread of the server, because it may wait for the student's lock. The thread ends
 * with the server.
 */
record StateSampler(ServerInstance instance, RaftPeer raft) implements Runnable {

  /** How its thread's name begins. */
  static final String NAME = "the kit's getState() of ";

  private static final Duration PERIOD = Duration.ofMillis(50);

  @Override
  public void run() {
    RaftState last = null;
    try {
      while (!instance.isGone()) {
        RaftState state = ask();
        if (state != null && !state.equals(last) && !instance.isGone()) {
          last = state;
          Event seen = new Event.Observed(instance.server(), state.term(), state.isLeader());
          instance.testRun().events().add(seen);
        }
        Thread.sleep(PERIOD);
      }
    } catch (InterruptedException _) {
      // The server has crashed.
    }
  }

  /** Ignores exceptions of getState(): the test calls it, too, and reports them. */
  private @Nullable RaftState ask() {
    UncaughtExceptions.install();
    try {
      return raft.getState();
    } catch (RuntimeException _) {
      return null;
    }
  }
}
