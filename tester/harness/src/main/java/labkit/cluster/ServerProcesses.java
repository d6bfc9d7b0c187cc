package labkit.cluster;

import java.util.ServiceLoader;
import labkit.cluster.ProcessMode.Which;

/**
 * Runs servers in processes of their own. What does so knows this package, which finds it as a
 * service.
 */
@FunctionalInterface
public interface ServerProcesses {

  /** Makes the same servers as a factory, if possible in processes. */
  ServerFactory servers(ServerFactory own, int count);

  /** The factory itself, or one whose servers are processes if the run asks for it. */
  static ServerFactory of(TestRun run, ServerFactory own, int count) {
    return run.settings().processes().which() == Which.NONE
        ? own
        : ServiceLoader.load(ServerProcesses.class, ServerProcesses.class.getClassLoader())
            .findFirst()
            .orElseThrow()
            .servers(own, count);
  }
}
