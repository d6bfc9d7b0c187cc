package labkit.cluster.clients;

import static org.apiguardian.api.API.Status.MAINTAINED;

import labkit.cluster.ClientConnections;
import labrpc.ClientEnd;
import labrpc.Servers;
import labrpc.hooks.Transport;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Sits between a client and its servers, so that a test can decide when each request is forwarded,
 * and how often. It never reads the messages, so clients and servers may use any format.
 */
@API(status = MAINTAINED)
@FunctionalInterface
public interface RequestRelay {

  /** A serialized request to a server, with the names of its argument and reply types. */
  record Request(String server, String method, String argsType, String replyType, byte[] message) {

    /** Sends the request over the connections, and returns the reply, or null if none came. */
    public byte @Nullable [] sendBy(Servers connections) throws InterruptedException {
      return connections.named(server).transport().exchange(method, argsType, replyType, message);
    }
  }

  /** Handles a request on the client's thread. Returns the reply, or null if there is none. */
  byte @Nullable [] relay(Request request) throws InterruptedException;

  /** Returns connections that route all requests through this relay. */
  default Servers over(Servers connections) {
    if (connections instanceof ClientConnections client) {
      client.markRelayed();
    }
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
