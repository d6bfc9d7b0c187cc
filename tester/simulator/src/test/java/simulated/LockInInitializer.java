package simulated;

import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

/** Takes a lock in a static initializer, in the middle of which the JVM lets nobody else run. */
public final class LockInInitializer {

  private static final ThreadLocal<Lock> LOCKS = new ThreadLocal<>();

  private LockInInitializer() {}

  /** Uses the class whose initializer takes it. */
  public static int use(Supplier<Lock> lock) {
    LOCKS.set(lock.get());
    return Locking.value;
  }

  private static final class Locking {
    static int value;

    static {
      Lock lock = LOCKS.get();
      if (lock != null) { // null where a later run sets static fields back
        lock.lock();
        lock.unlock();
      }
      value = 1;
    }
  }
}
