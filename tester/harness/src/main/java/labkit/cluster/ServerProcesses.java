package labkit.cluster;

import java.util.ServiceLoader;
import labkit.cluster.ProcessMode.Which;

/** Runs servers in separate processes. Found by ServiceLoader, to avoid a dependency cycle. */
@FunctionalInterface
public interface ServerProcesses {

  /** Returns a factory for the same servers, which runs them in separate processes if possible. */
  ServerFactory servers(ServerFactory local, int count);

  /** Returns the given factory, or one that uses separate processes if the run asks for them. */
  static ServerFactory of(TestRun run, ServerFactory local, int count) {
    return run.settings().processes().which() == Which.NONE
        ? local
        : ServiceLoader.load(ServerProcesses.class, ServerProcesses.class.getClassLoader())
            .findFirst()
            .orElseThrow()
            .servers(local, count);
  }
}
