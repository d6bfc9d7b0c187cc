package labkit.cluster.environment;

import static org.apiguardian.api.API.Status.MAINTAINED;

import labkit.usercode.ObjectSize;
import org.apiguardian.api.API;

/** Measures the memory that a server's data occupies. */
@API(status = MAINTAINED)
public interface ServerMemory {

  /** The bytes in use in the server's whole process. Only differences are meaningful. */
  long bytes();

  /** Measures either an object in this process or a proxy for a server in another process. */
  static long of(Object server) {
    return server instanceof ServerMemory proxy ? proxy.bytes() : ObjectSize.ofReachable(server);
  }
}
