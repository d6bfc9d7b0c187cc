package labkit.cluster.internal;

import java.util.ServiceLoader;
import labkit.cluster.ProcessMode.Which;
import labkit.cluster.ServerFactory;
import labkit.cluster.TestRun;

/** Runs servers in separate processes. Found by ServiceLoader, to avoid a dependency cycle. */
@FunctionalInterface
public interface ServerProcesses {

  /** Returns a factory for separate processes, or {@code local} if it cannot be serialized. */
  ServerFactory servers(ServerFactory local, int serverCount);

  /** Returns {@code local}, an in-process factory, unless the run asks for separate processes. */
  static ServerFactory of(TestRun run, ServerFactory local, int serverCount) {
    return run.settings().processes().which() == Which.NONE
        ? local
        : ServiceLoader.load(ServerProcesses.class, ServerProcesses.class.getClassLoader())
            .findFirst()
            .orElseThrow()
            .servers(local, serverCount);
  }
}
