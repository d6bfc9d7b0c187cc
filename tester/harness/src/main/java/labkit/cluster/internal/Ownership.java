package labkit.cluster.internal;

import java.util.function.Supplier;
import labkit.cluster.ThreadOwner;
import org.jspecify.annotations.Nullable;

/** Assigns each thread to a {@link ThreadOwner}. */
public final class Ownership {

  /** The owner of the current thread. Also the key by which {@link ServerThreads} finds threads. */
  static final InheritableThreadLocal<@Nullable ThreadOwner> OWNER = new InheritableThreadLocal<>();

  /** The most recently started test, which is held responsible for threads with no owner. */
  static volatile @Nullable ThreadOwner latestTest;

  private Ownership() {}

  /** Null if the calling thread has no owner. */
  public static @Nullable ThreadOwner currentOwner() {
    return OWNER.get();
  }

  /** Null if the calling thread has no owner and no test has run. */
  public static @Nullable ThreadOwner currentOwnerOrLatestTest() {
    ThreadOwner owner = OWNER.get();
    return owner == null ? latestTest : owner;
  }

  /**
   * Wraps a thread's body so that the thread belongs to an owner. Ownership is never reset, so that
   * an uncaught exception is still attributed correctly.
   */
  static Runnable ownedBy(ThreadOwner owner, Runnable body) {
    return () -> {
      OWNER.set(owner);
      if (owner instanceof SimulatedInstance instance) {
        instance.host.adoptCurrentThread();
      }
      body.run();
    };
  }

  /** Creates an unstarted thread for an owner that inherits nothing from the calling thread. */
  static Thread newThread(ThreadOwner owner, Thread.Builder builder, String name, Runnable body) {
    return builder.name(name).inheritInheritableThreadLocals(false).unstarted(ownedBy(owner, body));
  }

  /**
   * Runs code on the current thread, and makes any threads that it starts belong to an owner. Then
   * clears any interrupt that the code left behind, which would break the test's next wait.
   */
  public static <T> T callAs(ThreadOwner owner, Supplier<T> code) {
    ThreadOwner previousOwner = OWNER.get();
    OWNER.set(owner);
    try {
      return code.get();
    } finally {
      OWNER.set(previousOwner);
      if (!owner.testRun().isDecided()) { // after a pass or failure, the interrupt ends the test
        Thread.interrupted();
      }
    }
  }
}
