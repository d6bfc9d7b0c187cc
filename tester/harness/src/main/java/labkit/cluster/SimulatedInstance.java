package labkit.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import labkit.simulator.SimulatedHost;
import labkit.simulator.Simulation;
import labrpc.ClientEnd;
import raft.Persister;

/** A server instance on a host of the simulator: a crash stops its code at any instruction. */
final class SimulatedInstance extends ServerInstance {

  private static final Duration AFTER_KILL = Duration.ofMillis(150);
  private static final Duration AFTER_INTERRUPT = Duration.ofMillis(50);

  final SimulatedHost host;

  /** The test's calls that have not returned yet. */
  private final Queue<ServerCall<?>> calls = new ConcurrentLinkedQueue<>();

  private volatile boolean isPaused;
  private volatile boolean hasLostPower;

  SimulatedInstance(String name, int server, TestRun run, Persister disk, List<ClientEnd> peers) {
    super(name, server, run, disk, peers);
    host = Simulation.newHost(name, server);
  }

  @Override
  void threadStarts() {
    host.adoptCurrentThread();
  }

  /** Lets all its threads stand still, or go on. */
  void setPaused(boolean itPauses) {
    if (itPauses != isPaused) {
      isPaused = itPauses;
      if (itPauses) {
        host.stop();
      } else {
        host.resume();
      }
    }
  }

  /** The call runs on a thread of this server, which ends with the server. */
  @Override
  <T> Optional<T> ask(Supplier<T> question) {
    if (isPaused) {
      return Optional.empty();
    }
    ServerCall<T> call = new ServerCall<>(question);
    calls.add(call);
    if (hasLostPower) { // just before it was added
      call.cancel();
    }
    try {
      Thread.ofVirtual().name("test's call to " + this).start(owned(call));
      return call.result().join();
    } catch (CompletionException e) {
      throw ServerCall.unwrapped(e);
    } finally {
      calls.remove(call);
    }
  }

  @Override
  Optional<CheckFailedError> stop(Ending ending) {
    return switch (ending) {
      case CRASH -> {
        hasLostPower = true;
        host.crash();
        calls.forEach(ServerCall::cancel);
        yield Optional.empty();
      }
      case SHUT_DOWN -> stopThreads(this::callKill);
      case TEST_OVER -> stopSlowly();
    };
  }

  private Optional<CheckFailedError> stopSlowly() {
    Optional<CheckFailedError> complaint = callKill();
    try {
      Thread.sleep(AFTER_KILL); // its threads may end by themselves
      ServerThreads.interrupt(this);
      Thread.sleep(AFTER_INTERRUPT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return complaint;
  }

  /** Whether its threads were stopped in the middle, so that they never end. */
  boolean hasLostPower() {
    return hasLostPower;
  }
}
