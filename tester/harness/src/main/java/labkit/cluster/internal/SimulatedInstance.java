package labkit.cluster.internal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import labkit.cluster.CheckFailedError;
import labkit.cluster.TestRun;
import labkit.simulator.SimulatedHost;
import labkit.simulator.Simulation;
import labrpc.ClientEnd;
import raft.Persister;

/** One lifetime of a server, on a simulated machine where a crash can stop its code anywhere. */
public final class SimulatedInstance extends ServerInstance {

  private static final Duration WAIT_AFTER_KILL = Duration.ofMillis(150);
  private static final Duration WAIT_AFTER_INTERRUPT = Duration.ofMillis(50);

  public final SimulatedHost host; // the machine

  final ContractRecorder contracts;
  private final Queue<ServerCall<?>> pendingCalls = new ConcurrentLinkedQueue<>();

  private volatile boolean isPaused;
  private volatile boolean hasCrashed;

  public SimulatedInstance(
      String name, int server, TestRun run, Persister disk, List<ClientEnd> peers) {
    super(name, server, run, disk, peers);
    host = Simulation.newHost(name, server);
    contracts = new ContractRecorder(server, run.events());
  }

  /** See {@link ContractRecorder#describeIndexReuse}. */
  public Optional<String> describeIndexReuse(Object request) {
    return contracts.describeIndexReuse(request);
  }

  public void setPaused(boolean shouldPause) {
    if (shouldPause != isPaused) {
      isPaused = shouldPause;
      if (shouldPause) {
        host.suspend();
      } else {
        host.resume();
      }
    }
  }

  /**
   * Runs the test's call on one of this server's threads, so that a crash stops it too. Returns
   * empty if the server is paused or crashes.
   */
  @Override
  public <T> Optional<T> ask(Supplier<T> code) {
    if (isPaused) {
      return Optional.empty();
    }
    ServerCall<T> call = new ServerCall<>(code);
    pendingCalls.add(call);
    if (hasCrashed) { // it crashed just before the call was added
      call.cancel();
    }
    try {
      Thread.ofVirtual().name("test's call to " + this).start(Ownership.ownedBy(this, call));
      return call.result().join();
    } catch (CompletionException e) {
      throw ServerCall.unwrap(e);
    } finally {
      pendingCalls.remove(call);
    }
  }

  @Override
  public Optional<CheckFailedError> stop(StopMode mode) {
    return switch (mode) {
      case CRASH -> {
        hasCrashed = true;
        host.crash();
        pendingCalls.forEach(ServerCall::cancel);
        yield Optional.empty();
      }
      case SHUT_DOWN -> {
        leaveCrashPoint();
        yield callKill();
      }
      case TEST_OVER -> callKill();
    };
  }

  /** Follows {@link StopMode#TEST_OVER}. An earlier interrupt would mask races in kill(). */
  public static void letThreadsExit(List<SimulatedInstance> killed) {
    if (killed.isEmpty()) {
      return;
    }
    try {
      Thread.sleep(WAIT_AFTER_KILL);
      killed.forEach(ServerThreads::interrupt);
      Thread.sleep(WAIT_AFTER_INTERRUPT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether a crash froze its threads, in which case they never exit. */
  boolean hasCrashed() {
    return hasCrashed;
  }
}
