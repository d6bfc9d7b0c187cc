package labkit.cluster;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.Objects;
import labkit.cluster.environment.OwnedThread;
import labkit.cluster.environment.ProcessControl;
import labkit.cluster.internal.Ownership;
import labkit.events.Caller;
import org.apiguardian.api.API;

/**
 * The owner of a thread: either a test or a server instance (a server from start to crash).
 *
 * <p>A thread inherits its owner from the thread that starts it. The threads that a server's code
 * starts therefore belong to that server, without that code being aware of it.
 *
 * @hidden
 */
@API(status = MAINTAINED)
public abstract class ThreadOwner implements OwnedThread.Owner {

  /**
   * The calling thread's owner.
   *
   * @hidden
   */
  public static ThreadOwner current() {
    return Objects.requireNonNull(Ownership.currentOwner(), "this thread belongs to no test");
  }

  /**
   * A server instance's ID in events, or {@link Caller#TESTER} for a test.
   *
   * @hidden
   */
  @Override
  public int server() {
    return Caller.TESTER;
  }

  /**
   * The test that this owner is part of.
   *
   * @hidden
   */
  public abstract TestRun testRun();

  /**
   * Whether this owner has ended, in which case anything that its threads still do is ignored.
   *
   * @hidden
   */
  public abstract boolean isGone();

  /**
   * Registers a server instance's separate process. Throws if this owner cannot have one.
   *
   * @hidden
   */
  @API(status = INTERNAL)
  public void setProcessControl(ProcessControl control) {
    throw new IllegalStateException(this + " does not run in its own process");
  }
}
