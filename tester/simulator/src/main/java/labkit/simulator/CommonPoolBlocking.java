package labkit.simulator;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import labkit.events.Event;
import labkit.usercode.UserCode;

/**
 * Notices the first task of a server that blocks in the JDK's common pool. That pool has one thread
 * fewer than the machine has cores, and all servers in a process share it. The run itself shows no
 * symptom, because each task has a simulated thread of its own, so only real-time tests suffer.
 */
public final class CommonPoolBlocking {

  /** Ends a sentence about a blocking task, in a simulation or in real time. */
  public static final String FIX =
      "run the task on your own executor, such as Executors.newVirtualThreadPerTaskExecutor()";

  /** A shorter wait may be a mere handoff between threads. */
  private static final long MIN_BLOCKED_NANOS = 20_000_000;

  private Optional<Event.Warned> warning = Optional.empty();

  Optional<Event.Warned> warning() {
    return warning;
  }

  void onRpc(SimulatedThread thread) {
    if (isCandidate(thread)) {
      warnOf("an RPC", thread);
    }
  }

  /** Samples a thread, to find sleeps and other waits. */
  void inspect(SimulatedThread thread, long nowNanos) {
    if (isCandidate(thread)
        && thread.isWaitingForResult()
        && nowNanos - thread.lastRanNanos() >= MIN_BLOCKED_NANOS
        && !isJoiningFuture(thread)) {
      warnOf("a wait", thread);
    }
  }

  private boolean isCandidate(SimulatedThread thread) {
    return warning.isEmpty()
        && thread.host != null // the test's own threads have no host
        && thread.thread().getName().startsWith(SimulationHookHandler.COMMON_POOL_PREFIX);
  }

  /** The real pool adds a thread for as long as one of its threads waits for a future. */
  private static boolean isJoiningFuture(SimulatedThread thread) {
    Object blocker = LockSupport.getBlocker(thread.thread());
    return blocker != null && blocker.getClass().getNestHost() == CompletableFuture.class;
  }

  private void warnOf(String what, SimulatedThread thread) {
    warning =
        UserCode.innermostLine(thread.stackTrace())
            .map(line ->
                WarningCollector.warning(
                    Event.Warning.EXECUTOR_IN_DEMAND,
                    "%s at %s starves the common pool in real time; %s"
                        .formatted(what, line, FIX)));
  }
}
