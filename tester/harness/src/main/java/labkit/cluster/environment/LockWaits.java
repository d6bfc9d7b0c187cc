package labkit.cluster.environment;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import labkit.simulator.WaitGraph;
import labkit.simulator.WaitGraph.Resource;
import labkit.simulator.WaitGraph.Wait;
import labkit.simulator.hooks.KitMethod;
import org.jspecify.annotations.Nullable;

/**
 * For a real-time test, finds what each indefinitely blocked thread is waiting for, and which
 * thread holds that resource.
 *
 * <p>The JVM knows who holds a java.util.concurrent lock, except for read locks. For a monitor,
 * ThreadMXBean names the holder only if both threads are platform threads; otherwise the holder
 * stays unknown, because a full thread dump can crash the JVM. See {@link AllThreads}.
 *
 * <p>This needs {@code --add-opens java.base/java.util.concurrent.locks=ALL-UNNAMED}, which
 * build/jvm.args sets.
 */
record LockWaits(Collection<OwnedThread> threads, Optional<InFlightRpcs> rpcs) {

  private static final @Nullable Field LOCK_OWNER_FIELD = ownerField();

  WaitGraph<OwnedThread> graph() {
    Map<OwnedThread, Wait<OwnedThread>> waits = new LinkedHashMap<>();
    for (OwnedThread owned : threads) {
      switch (owned.thread().getState()) {
        case WAITING -> waits.put(owned, waitOfParked(owned));
        case BLOCKED -> waits.put(owned, waitOfBlocked(owned));
        case NEW, RUNNABLE, TIMED_WAITING, TERMINATED -> {}
      }
    }
    return new WaitGraph<>(waits);
  }

  private Wait<OwnedThread> waitOfParked(OwnedThread owned) {
    Thread thread = owned.thread();
    Object blocker = LockSupport.getBlocker(thread);
    if (blocker instanceof AbstractOwnableSynchronizer lock && isLock(lock)) {
      Thread holder = ownerOf(lock);
      return new Wait<>(owned, Resource.LOCK, lock, find(other -> other == holder));
    }
    StackTraceElement[] stack = thread.getStackTrace();
    if (KitMethod.AWAIT_REPLY.isOnStack(stack)) {
      Thread handler = rpcs.map(calls -> calls.handlerFor(thread)).orElse(null);
      return new Wait<>(owned, Resource.REPLY, blocker, find(other -> other == handler));
    }
    // SEND is ApplyChannel.send(), which blocks Raft until the service receives the message.
    Resource resource = KitMethod.SEND.isOnStack(stack) ? Resource.RECEIVER : Resource.OTHER;
    return new Wait<>(owned, resource, blocker, null);
  }

  private @Nullable OwnedThread find(Predicate<Thread> wanted) {
    return threads.stream().filter(owned -> wanted.test(owned.thread())).findFirst().orElse(null);
  }

  /** Latches and semaphores are synchronizers too, but they have no holder. */
  private static boolean isLock(AbstractOwnableSynchronizer synchronizer) {
    Class<?> type = synchronizer.getClass().getEnclosingClass();
    return ownerOf(synchronizer) != null
        || type == ReentrantLock.class
        || type == ReentrantReadWriteLock.class;
  }

  /** The holder of the java.util.concurrent lock that the given thread is waiting for, if any. */
  static Optional<Thread> holderFor(Thread waiting) {
    return LockSupport.getBlocker(waiting) instanceof AbstractOwnableSynchronizer lock
        ? Optional.ofNullable(ownerOf(lock))
        : Optional.empty();
  }

  private Wait<OwnedThread> waitOfBlocked(OwnedThread owned) {
    long id = owned.thread().threadId();
    ThreadInfo info =
        owned.thread().isVirtual() ? null : ManagementFactory.getThreadMXBean().getThreadInfo(id);
    OwnedThread holder =
        info == null ? null : find(other -> other.threadId() == info.getLockOwnerId());
    return new Wait<>(owned, Resource.MONITOR, null, holder);
  }

  private static @Nullable Field ownerField() {
    try {
      Field field = AbstractOwnableSynchronizer.class.getDeclaredField("exclusiveOwnerThread");
      field.setAccessible(true);
      return field;
    } catch (ReflectiveOperationException | RuntimeException _) {
      return null;
    }
  }

  private static @Nullable Thread ownerOf(AbstractOwnableSynchronizer lock) {
    try {
      return LOCK_OWNER_FIELD == null ? null : (Thread) LOCK_OWNER_FIELD.get(lock);
    } catch (IllegalAccessException _) {
      return null;
    }
  }
}
