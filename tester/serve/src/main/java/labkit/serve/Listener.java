package labkit.serve;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/** A TCP port that serves each connection on a thread of its own. */
final class Listener implements Closeable {

  private static final int BACKLOG = 1024;
  private static final long ACCEPT_RETRY_NANOS = 10_000_000;

  /** Serves one connection, which is closed afterward. */
  interface Protocol {
    void serve(Socket socket) throws IOException;
  }

  private final ServerSocket listener;
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
  private @Nullable Thread acceptor;

  /** Binds the port. Clients wait until {@link #start}. */
  Listener(InetSocketAddress address) throws ServeException {
    try {
      listener = new ServerSocket(address.getPort(), BACKLOG, address.getAddress());
    } catch (IOException e) {
      throw new ServeException(
          "Cannot listen on port %s (%s); choose another PORT"
              .formatted(address.getPort(), e.getMessage()));
    }
  }

  void start(String name, Protocol protocol) {
    acceptor = Thread.ofVirtual().name(name + "-listener").start(() -> accept(name, protocol));
  }

  /** Ends when the listener is closed. */
  private void accept(String name, Protocol protocol) {
    while (!listener.isClosed()) {
      try {
        Socket socket = listener.accept();
        connections.add(socket);
        Thread.ofVirtual().name(name).start(() -> serve(socket, protocol));
      } catch (IOException _) {
        // We may be out of file descriptors, until some calls time out.
        LockSupport.parkNanos(ACCEPT_RETRY_NANOS);
      }
    }
  }

  private void serve(Socket socket, Protocol protocol) {
    try (socket) {
      protocol.serve(socket);
    } catch (IOException _) {
      // The client has gone, or the disk has failed and the replica is stopping.
    } finally {
      connections.remove(socket);
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    try {
      // The port stays bound until the acceptor leaves accept(), possibly with one more connection.
      if (acceptor != null) {
        acceptor.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    connections.forEach(IOUtils::closeQuietly);
  }
}
