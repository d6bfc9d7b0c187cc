package simulated;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import labkit.simulator.Simulation;
import labkit.simulator.ThreadStall;
import raft.Persister;

/** A server that passes each kind of stall point once, and notes the steps that were held up. */
public final class StallSamples {

  private static final long SLOW_NANOS = 500_000_000;

  private final Object outer = new Object();
  private final Object inner = new Object();
  private final Map<String, String> table = new ConcurrentHashMap<>();
  private final Persister persister = new Persister();
  private final List<String> slowSteps = new ArrayList<>();
  private long lastStepNanos;

  private StallSamples() {}

  /** Returns the steps that took long with a stall at this point. */
  public static List<String> run(int point) throws InterruptedException {
    StallSamples server = new StallSamples();
    ThreadStall.install(Set.of("simulated"), point, _ -> {}).watch(0);
    HostSamples.start(Simulation.newHost("server", 0), server::work).join();
    return server.slowSteps;
  }

  /** Passes only the start of a synchronized method. */
  public static void enterMethod() throws InterruptedException {
    StallSamples server = new StallSamples();
    ThreadStall.install(Set.of("simulated"), 0, _ -> {}).watch(0);
    HostSamples.start(Simulation.newHost("server", 0), server::enter).join();
  }

  private synchronized void enter() {
    finish("method");
  }

  private void work() throws InterruptedException {
    lastStepNanos = Simulation.nanosSinceStart();
    ThreadLocalRandom _ = ThreadLocalRandom.current();
    finish("random");
    synchronized (outer) {
      finish("first lock");
      synchronized (outer) {
        finish("same lock again");
      }
      synchronized (inner) {
        finish("second lock");
      }
    }
    table.put("key", "value");
    finish("concurrent map");
    persister.save(new byte[1], new byte[0]);
    finish("persister");
    Thread.ofVirtual().start(() -> finish("new thread")).join();
  }

  private void finish(String step) {
    long now = Simulation.nanosSinceStart();
    if (now - lastStepNanos > SLOW_NANOS) {
      slowSteps.add(step);
    }
    lastStepNanos = now;
  }
}
