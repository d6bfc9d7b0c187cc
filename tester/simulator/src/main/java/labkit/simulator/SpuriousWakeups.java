package labkit.simulator;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import labkit.simulator.hooks.JdkInternals;
import labkit.usercode.CodeOrigin;

/**
 * Wakes a waiting thread without a signal. Java allows that for {@code wait}, {@code await} and
 * {@code park}, so whatever the thread does next, it could also have done in an ordinary run.
 */
final class SpuriousWakeups {

  private static final long LOCK_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private SpuriousWakeups() {}

  static boolean canWake(SimulatedThread thread) {
    Thread.State state = thread.thread().getState();
    if (state != Thread.State.WAITING && state != Thread.State.TIMED_WAITING) {
      return false;
    }
    if (LockSupport.getBlocker(thread.thread()) instanceof SimulatedMonitors.Waiter) {
      return true;
    }
    StackTraceElement[] stack = thread.stackTrace();
    for (int i = 1; i < stack.length; i++) {
      if (CodeOrigin.of(stack[i].getClassName()) != CodeOrigin.JDK) {
        String callee = stack[i - 1].getClassName();
        return CodeOrigin.of(stack[i].getClassName()) == CodeOrigin.USER
            && (callee.equals(AbstractQueuedSynchronizer.ConditionObject.class.getName())
                || callee.equals(LockSupport.class.getName()));
      }
    }
    return false;
  }

  /** Call this on a simulated thread. It may also wake others that await the same condition. */
  static void wake(SimulatedThread thread) throws InterruptedException {
    switch (LockSupport.getBlocker(thread.thread())) {
      case SimulatedMonitors.Waiter waiter -> SimulatedMonitors.wake(waiter);
      case AbstractQueuedSynchronizer.ConditionObject condition -> {
        AbstractQueuedSynchronizer lock = JdkInternals.lockOf(condition);
        if (lock.tryAcquireNanos(1, LOCK_TIMEOUT_NANOS)) {
          condition.signalAll();
          lock.release(1);
        }
      }
      case null, default -> LockSupport.unpark(thread.thread());
    }
  }
}
