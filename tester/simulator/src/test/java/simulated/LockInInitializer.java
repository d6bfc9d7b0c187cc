package simulated;

import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

/** Takes a lock in a static initializer, where the JVM pins the thread. */
public final class LockInInitializer {

  private static final ThreadLocal<Lock> LOCKS = new ThreadLocal<>();

  private LockInInitializer() {}

  /** Triggers the initializer. */
  public static int use(Supplier<Lock> lock) {
    LOCKS.set(lock.get());
    return Locking.value;
  }

  private static final class Locking {
    static int value;

    static {
      Lock lock = LOCKS.get();
      if (lock != null) { // null when a later run resets static state
        lock.lock();
        lock.unlock();
      }
      value = 1;
    }
  }
}
