package labkit.cluster;

import java.util.Objects;
import java.util.function.Supplier;
import labkit.cluster.environment.OwnedThread;
import labkit.cluster.environment.ProcessControl;
import labkit.events.Caller;
import org.jspecify.annotations.Nullable;

/**
 * The owner of a thread: either a test or a server instance.
 *
 * <p>A thread inherits its owner from the thread that starts it. Every thread that a server's code
 * starts therefore has the right owner, without that code being aware of it.
 */
public abstract sealed class ThreadOwner implements OwnedThread.Owner
    permits TestRun, ServerInstance {

  /** The owner of the current thread. Also the key by which {@link ServerThreads} finds threads. */
  static final InheritableThreadLocal<@Nullable ThreadOwner> OWNER = new InheritableThreadLocal<>();

  /** The most recently started test, which is held responsible for threads with no owner. */
  static volatile @Nullable TestRun latestTest;

  /**
   * The owner of the calling thread.
   *
   * @throws NullPointerException if the thread has none
   */
  public static ThreadOwner current() {
    return Objects.requireNonNull(OWNER.get(), "this thread belongs to no test");
  }

  /** The owner of the calling thread, or else the latest test; null if there was no test yet. */
  static @Nullable ThreadOwner currentOrLatestTest() {
    ThreadOwner owner = OWNER.get();
    return owner == null ? latestTest : owner;
  }

  /** The ID that identifies this server in events, or {@link Caller#TESTER} for a test. */
  @Override
  public int server() {
    return Caller.TESTER;
  }

  /** The test to which this owner belongs. */
  public abstract TestRun testRun();

  /** Whether this owner has ended, in which case anything that its threads still do is ignored. */
  public abstract boolean isGone();

  /** Sets what controls the process in which this server instance runs. */
  public void setControl(ProcessControl control) {
    throw new IllegalStateException(this + " does not run in its own process");
  }

  /**
   * Wraps the body of a thread, so that the thread belongs to this owner. It still does when an
   * exception ends it, so that the owner learns of the exception.
   */
  final Runnable owned(Runnable body) {
    return () -> {
      OWNER.set(this);
      threadStarts();
      body.run();
    };
  }

  /** Makes a thread of this owner, which inherits nothing from the calling thread. */
  final Thread newThread(Thread.Builder kind, String name, Runnable body) {
    return kind.name(name).inheritInheritableThreadLocals(false).unstarted(owned(body));
  }

  /** Called by each thread of this owner when it starts. */
  void threadStarts() {}

  /**
   * Runs code on this thread on behalf of this owner: threads that the code starts belong to the
   * owner. Clears the interrupt status that the code may leave, since it would end the test's next
   * wait.
   */
  final <T> T own(Supplier<T> code) {
    ThreadOwner before = OWNER.get();
    OWNER.set(this);
    try {
      return code.get();
    } finally {
      OWNER.set(before);
      if (!testRun().isDecided()) { // else it is the end of the test that interrupts
        Thread.interrupted();
      }
    }
  }
}
