package labkit.cluster.clients;

import labrpc.ClientEnd;
import labrpc.Servers;
import labrpc.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Stands between a client and its servers: a test decides when a request goes on, and how often. It
 * does not read messages, so clients and servers may use any.
 */
@FunctionalInterface
public interface RequestRelay {

  /** A request to a server, with the names of its types. */
  record Request(String server, String method, String argsType, String replyType, byte[] message) {

    /** Sends it, and waits for the reply; null if there is none. */
    public byte @Nullable [] sendBy(Servers connections) throws InterruptedException {
      return connections.named(server).transport().exchange(method, argsType, replyType, message);
    }
  }

  /**
   * Handles a request on the thread of the client that sends it.
   *
   * @return the reply; null if the client gets none
   */
  byte @Nullable [] relay(Request request) throws InterruptedException;

  /** Returns connections whose requests all come here. */
  default Servers over(Servers connections) {
    return server -> {
      Transport transport = connections.named(server).transport();
      return ClientEnd.over(
          new Transport() {
            @Override
            public byte @Nullable [] exchange(
                String method, String argsType, String replyType, byte[] request)
                throws InterruptedException {
              return relay(new Request(server, method, argsType, replyType, request));
            }

            @Override
            public boolean isClosed() {
              return transport.isClosed();
            }
          });
    };
  }
}
