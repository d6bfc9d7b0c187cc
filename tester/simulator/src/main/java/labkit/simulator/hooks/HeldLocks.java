package labkit.simulator.hooks;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/** What a thread holds: monitors and the exclusive locks of java.util.concurrent. */
public final class HeldLocks {

  private static final Object[] NONE = {};

  final Actor actor;

  /** The latest last. */
  private final List<Object> locks = new ArrayList<>(2);

  private @Nullable AccessContext context;

  public HeldLocks(Actor actor) {
    this.actor = actor;
  }

  public void add(Object lock) {
    locks.add(lock);
    context = null;
  }

  @SuppressWarnings("ReferenceEquality") // List.remove would call equals of the code under test
  public void remove(Object lock) {
    for (int i = locks.size() - 1; i >= 0; i--) {
      if (locks.get(i) == lock) {
        locks.remove(i);
        context = null;
        return;
      }
    }
  }

  public boolean isEmpty() {
    return locks.isEmpty();
  }

  public boolean hasUsersLock() {
    return locks.stream().anyMatch(HeldLocks::isUsers);
  }

  /** Whether a lock is the user's, not one inside the JDK's executors and queues. */
  static boolean isUsers(Object lock) {
    return isReentrant(lock) || !lock.getClass().getName().startsWith("java.util.concurrent.");
  }

  /** Whether it is the part of a ReentrantLock or ReentrantReadWriteLock that has an owner. */
  static boolean isReentrant(Object lock) {
    Class<?> type = lock.getClass().getEnclosingClass();
    return type == ReentrantLock.class || type == ReentrantReadWriteLock.class;
  }

  /** The thread and what it holds now, for a report. */
  AccessContext context() {
    if (context == null) {
      context = new AccessContext(actor, locks.isEmpty() ? NONE : locks.toArray());
    }
    return context;
  }
}
