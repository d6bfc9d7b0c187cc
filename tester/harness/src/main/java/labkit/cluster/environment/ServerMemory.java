package labkit.cluster.environment;

import labkit.ObjectSize;

/** The memory that the data of a server need. */
public interface ServerMemory {

  /** All bytes of the server's process that are in use. Only differences mean something. */
  long bytes();

  /** The memory of a server, which may be an object of this process, or a proxy that knows it. */
  static long of(Object server) {
    return server instanceof ServerMemory itself ? itself.bytes() : ObjectSize.ofAllBelow(server);
  }
}
