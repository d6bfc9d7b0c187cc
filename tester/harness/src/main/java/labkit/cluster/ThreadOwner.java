package labkit.cluster;

import java.util.Objects;
import java.util.function.Supplier;
import labkit.cluster.environment.OwnedThread;
import labkit.cluster.environment.ProcessControl;
import labkit.events.Caller;
import org.jspecify.annotations.Nullable;

/**
 * The owner of a thread: either a test or a server instance (a server from start to crash).
 *
 * <p>A thread inherits its owner from the thread that starts it. The threads that a server's code
 * starts therefore belong to that server, without that code being aware of it.
 */
public abstract sealed class ThreadOwner implements OwnedThread.Owner
    permits TestRun, ServerInstance {

  /** The owner of the current thread. Also the key by which {@link ServerThreads} finds threads. */
  static final InheritableThreadLocal<@Nullable ThreadOwner> OWNER = new InheritableThreadLocal<>();

  /** The most recently started test, which is held responsible for threads with no owner. */
  static volatile @Nullable TestRun latestTest;

  public static ThreadOwner current() {
    return Objects.requireNonNull(OWNER.get(), "this thread belongs to no test");
  }

  /** Null if the calling thread has no owner and no test has run. */
  static @Nullable ThreadOwner currentOwnerOrLatestTest() {
    ThreadOwner owner = OWNER.get();
    return owner == null ? latestTest : owner;
  }

  /** A server instance's ID in events, or {@link Caller#TESTER} for a test. */
  @Override
  public int server() {
    return Caller.TESTER;
  }

  public abstract TestRun testRun();

  /** Whether this owner has ended, in which case anything that its threads still do is ignored. */
  public abstract boolean isGone();

  /** Registers a server instance's separate process. Throws if this owner cannot have one. */
  public void setProcessControl(ProcessControl control) {
    throw new IllegalStateException(this + " does not run in its own process");
  }

  /**
   * Wraps a thread's body so that the thread belongs to this owner. Ownership is never reset, so
   * that an uncaught exception is still attributed correctly.
   */
  final Runnable withOwnership(Runnable body) {
    return () -> {
      OWNER.set(this);
      onThreadStart();
      body.run();
    };
  }

  /** Creates an unstarted thread for this owner that inherits nothing from the calling thread. */
  final Thread newThread(Thread.Builder builder, String name, Runnable body) {
    return builder.name(name).inheritInheritableThreadLocals(false).unstarted(withOwnership(body));
  }

  /** Called on a thread from {@link #withOwnership}, before its body. */
  void onThreadStart() {}

  /**
   * Runs code on the current thread, and makes any threads that it starts belong to this owner.
   * Then clears any interrupt that the code left behind, which would break the test's next wait.
   */
  final <T> T callOwningNewThreads(Supplier<T> code) {
    ThreadOwner previousOwner = OWNER.get();
    OWNER.set(this);
    try {
      return code.get();
    } finally {
      OWNER.set(previousOwner);
      if (!testRun().isDecided()) { // after a pass or failure, the interrupt ends the test
        Thread.interrupted();
      }
    }
  }
}
