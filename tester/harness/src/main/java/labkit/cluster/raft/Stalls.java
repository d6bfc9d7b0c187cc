package labkit.cluster.raft;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.Optional;
import labkit.simulator.ThreadStall;
import org.apiguardian.api.API;

/**
 * Lets a lab's checks take into account the thread that {@code make explore} holds up. Use it only
 * while a script is running.
 */
@API(status = MAINTAINED)
public final class Stalls {

  private Stalls() {}

  /** The time since the held thread resumed: zero while it is held, and empty if none has been. */
  public static Optional<Duration> timeSinceLast() {
    return ThreadStall.timeSinceLast();
  }

  /** Holds the next thread that reaches the same place. Does nothing if none has been held. */
  public static void repeat(Duration time) {
    ThreadStall.repeat(time);
  }
}
