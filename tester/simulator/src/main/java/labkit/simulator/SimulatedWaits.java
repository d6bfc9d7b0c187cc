package labkit.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import labkit.simulator.WaitGraph.Wait;
import labkit.simulator.WaitGraph.What;
import org.jspecify.annotations.Nullable;

/**
 * Knows which simulated threads wait for which others: for a monitor or a lock of
 * java.util.concurrent that the other one holds, for an RPC reply that it owes, or for it to
 * receive from an ApplyChannel. Threads that wait with a timeout are not among them.
 */
final class SimulatedWaits {

  /**
   * The threads that serve an RPC, by its text. Not by the RPC itself: all have the same identity
   * hash (build/sim.args), and thousands of threads can wait for a reply.
   */
  private final Map<String, List<SimulatedThread>> serving = new HashMap<>();

  /** A thread that has received from an ApplyChannel, and now does something else. */
  private record BusyReceiver(SimulatedThread thread, Object channel) {}

  private final List<BusyReceiver> busyReceivers = new ArrayList<>();
  private final SimulatedThreads threads;

  private SimulatedWaits(SimulatedThreads threads) {
    this.threads = threads;
    for (SimulatedThread thread : threads.alive().toList()) {
      Object rpc = thread.calls.served();
      if (rpc != null) {
        serving.computeIfAbsent(rpc.toString(), _ -> new ArrayList<>(1)).add(thread);
      }
      Object channel = thread.calls.neglectedChannel();
      if (channel != null) {
        busyReceivers.add(new BusyReceiver(thread, channel));
      }
    }
  }

  static WaitGraph<SimulatedThread> of(SimulatedThreads threads) {
    SimulatedWaits all = new SimulatedWaits(threads);
    Map<SimulatedThread, Wait<SimulatedThread>> waits = new LinkedHashMap<>();
    threads
        .alive()
        .filter(thread -> thread.thread().getState() == Thread.State.WAITING)
        .map(all::waitOf)
        .filter(wait -> wait.by() != null && wait.by() != wait.waiting())
        .forEach(wait -> waits.put(wait.waiting(), wait));
    return new WaitGraph<>(waits);
  }

  private Wait<SimulatedThread> waitOf(SimulatedThread thread) {
    SimulatedLocks.Monitor monitor = thread.wantedMonitor();
    if (monitor != null) {
      return new Wait<>(thread, What.MONITOR, null, monitor.owner);
    }
    Thread owner = thread.ownerOfWantedLock();
    if (owner != null) {
      return new Wait<>(thread, What.LOCK, null, threads.find(owner).orElse(null));
    }
    Object channel = thread.calls.sendingTo();
    if (channel != null) {
      return new Wait<>(thread, What.RECEIVER, null, busyReceiverOf(channel));
    }
    Object rpc = thread.calls.awaited();
    return rpc != null
        ? new Wait<>(thread, What.REPLY, null, handlerOf(rpc))
        : new Wait<>(thread, What.OTHER, null, null);
  }

  @SuppressWarnings("ReferenceEquality") // the same channel, whatever equals() of it says
  private @Nullable SimulatedThread busyReceiverOf(Object channel) {
    return busyReceivers.stream()
        .filter(receiver -> receiver.channel == channel)
        .map(BusyReceiver::thread)
        .findFirst()
        .orElse(null);
  }

  private @Nullable SimulatedThread handlerOf(Object rpc) {
    return serving.getOrDefault(rpc.toString(), List.of()).stream()
        .filter(thread -> rpc.equals(thread.calls.served()))
        .findFirst()
        .orElse(null);
  }
}
