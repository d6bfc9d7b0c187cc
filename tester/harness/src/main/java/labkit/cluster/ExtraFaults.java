package labkit.cluster;

import java.util.Random;
import java.util.Set;
import labkit.simulator.ChoiceKind;
import labkit.simulator.Fault;
import labkit.simulator.Simulation;
import labrpc.Network;

/**
 * Makes network faults that the course's tests do not have, if the settings of a simulation ask for
 * them. The simulator itself makes the faults of servers.
 */
final class ExtraFaults {

  private static final int LONGEST_FROM_CUT_TO_CUT_MS = 3_000;
  private static final int LONGEST_CUT_MS = 1_000;

  private ExtraFaults() {}

  private static Set<Fault> askedFor() {
    return Simulation.isRunning() ? Simulation.faults() : Set.of();
  }

  /** Whether any extra faults are asked for, including those that the simulator makes. */
  static boolean areAskedFor() {
    return !askedFor().isEmpty();
  }

  static void begin(TestRun run, Network network, ServerGroup servers) {
    Set<Fault> faults = askedFor();
    network.duplicating(faults.contains(Fault.DUPLICATE));
    if (faults.contains(Fault.ONE_WAY) && servers.size() > 1) {
      run.fork("one-way cuts", () -> cutOneWay(servers, run.random()));
    }
  }

  /** Never returns: its thread is dropped with the simulation. */
  private static Void cutOneWay(ServerGroup servers, Random random) throws InterruptedException {
    while (true) {
      Thread.sleep(random.nextInt(LONGEST_FROM_CUT_TO_CUT_MS));
      if (Simulation.areFaultsSuspended()) {
        continue;
      }
      int from = random.nextInt(servers.size());
      int to = (from + 1 + random.nextInt(servers.size() - 1)) % servers.size();
      int ms =
          Simulation.choose(ChoiceKind.ONE_WAY, 0, numbers -> numbers.nextInt(1, LONGEST_CUT_MS));
      if (ms > 0) {
        servers.cutOneWay(from, to, true);
        Thread.sleep(ms);
        servers.cutOneWay(from, to, false);
      }
    }
  }
}
