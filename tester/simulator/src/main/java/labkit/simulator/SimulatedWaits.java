package labkit.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import labkit.simulator.WaitGraph.Resource;
import labkit.simulator.WaitGraph.Wait;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link WaitGraph} of a simulation. A thread can wait for another one to release a
 * monitor or lock, reply to an RPC, receive from an ApplyChannel, or end. Timed waits are left out.
 */
final class SimulatedWaits {

  /**
   * Keyed by the RPC's description rather than the RPC, because the JVM gives all objects the same
   * identity hash here, and thousands of threads may be awaiting replies.
   */
  private final Map<String, List<SimulatedThread>> handlersByRpc = new HashMap<>();

  private final SimulatedThreads threads;

  private SimulatedWaits(SimulatedThreads threads) {
    this.threads = threads;
    for (SimulatedThread thread : threads.alive().toList()) {
      Object rpc = thread.kitCalls.servedRpc();
      if (rpc != null) {
        handlersByRpc.computeIfAbsent(rpc.toString(), _ -> new ArrayList<>(1)).add(thread);
      }
    }
  }

  static WaitGraph<SimulatedThread> of(SimulatedThreads threads) {
    SimulatedWaits builder = new SimulatedWaits(threads);
    Map<SimulatedThread, Wait<SimulatedThread>> waits = new LinkedHashMap<>();
    threads
        .alive()
        .filter(thread -> thread.thread().getState() == Thread.State.WAITING)
        .map(builder::waitOf)
        .filter(wait -> wait.owner() != null && wait.owner() != wait.waiter())
        .forEach(wait -> waits.put(wait.waiter(), wait));
    return new WaitGraph<>(waits);
  }

  private Wait<SimulatedThread> waitOf(SimulatedThread thread) {
    SimulatedMonitors.Monitor monitor = thread.blockingMonitor();
    if (monitor != null) {
      return new Wait<>(thread, Resource.MONITOR, /* blocker= */ null, monitor.owner);
    }
    Thread owner = thread.blockingLockOwner();
    if (owner != null) {
      return new Wait<>(thread, Resource.LOCK, null, threads.find(owner).orElse(null));
    }
    SimulatedThread joined = thread.joined;
    if (joined != null) {
      return new Wait<>(thread, Resource.EXIT, null, joined);
    }
    Object channel = thread.kitCalls.sendingChannel();
    if (channel != null) {
      return new Wait<>(thread, Resource.RECEIVER, null, busyReceiverOf(channel));
    }
    Object rpc = thread.kitCalls.awaitedRpc();
    return rpc != null
        ? new Wait<>(thread, Resource.REPLY, null, handlerOf(rpc))
        : new Wait<>(thread, Resource.OTHER, null, null);
  }

  /** The thread that receives from this channel, if it is busy with something else. */
  private @Nullable SimulatedThread busyReceiverOf(Object channel) {
    return threads
        .alive()
        .filter(thread -> thread.kitCalls.isBusyConsumerOf(channel))
        .findFirst()
        .orElse(null);
  }

  private @Nullable SimulatedThread handlerOf(Object rpc) {
    return handlersByRpc.getOrDefault(rpc.toString(), List.of()).stream()
        .filter(thread -> rpc.equals(thread.kitCalls.servedRpc()))
        .findFirst()
        .orElse(null);
  }
}
