package labkit.serve;

import java.io.Closeable;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import labkit.serve.Deadlines.Deadline;
import labrpc.hooks.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Sends RPCs to one other replica. Concurrent calls use separate connections, so a slow one delays
 * no other. A request is never sent twice: only the solution can tell whether that is safe.
 */
final class PeerClient implements Transport, Closeable {

  /**
   * A call that takes longer counts as lost. The labs promise that a call to an unreachable server
   * returns, but the OS keeps the connections of a paused process open.
   */
  static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

  /**
   * A connection that was idle for longer may lead to a process that has since been replaced.
   * Reusing it would lose a message, typically the first vote request of an election.
   */
  private static final long MAX_IDLE_NANOS = Duration.ofMillis(250).toNanos();

  private record IdleLink(Link link, long sinceNanos) {}

  private final Layout layout;
  private final String networkId;
  private final int peer;
  private final Disk disk;
  private final Deadlines deadlines;
  private final SendWindow window = new SendWindow();

  /** The most recently used connection comes first. */
  private final Deque<IdleLink> idle = new ConcurrentLinkedDeque<>();

  PeerClient(Layout layout, String networkId, int peer, Disk disk, Deadlines deadlines) {
    this.layout = layout;
    this.networkId = networkId;
    this.peer = peer;
    this.disk = disk;
    this.deadlines = deadlines;
  }

  @Override
  public byte @Nullable [] exchange(
      String method, String argsType, String replyType, byte[] request)
      throws InterruptedException {
    if (!window.tryAcquire(request.length)) {
      return null;
    }
    try {
      return call(method, request);
    } finally {
      window.release(request.length);
    }
  }

  private byte @Nullable [] call(String method, byte[] request) {
    try {
      disk.sync();
      Link link = reuseOrConnect();
      Deadline deadline = deadlines.after(CALL_TIMEOUT, link::close);
      byte[] reply = null;
      try {
        link.sendRequest(method, request);
        reply = link.readMessage();
        return reply;
      } finally {
        if (deadline.cancel() && reply != null) {
          idle.addFirst(new IdleLink(link, System.nanoTime()));
        } else {
          link.close();
        }
      }
    } catch (IOException _) {
      close(); // the idle connections probably lead to the same dead process
      return null;
    }
  }

  private Link reuseOrConnect() throws IOException {
    // Closing one expired connection per call shrinks the pool after a burst.
    IdleLink oldest = idle.peekLast();
    if (oldest != null && hasExpired(oldest) && idle.removeLastOccurrence(oldest)) {
      oldest.link().close();
    }
    for (IdleLink next; (next = idle.pollFirst()) != null; next.link().close()) {
      if (!hasExpired(next)) {
        return next.link();
      }
    }
    return connect();
  }

  private static boolean hasExpired(IdleLink link) {
    return System.nanoTime() - link.sinceNanos() > MAX_IDLE_NANOS;
  }

  private Link connect() throws IOException {
    Socket socket = new Socket(Proxy.NO_PROXY);
    try {
      socket.connect(layout.peerAddress(peer), (int) CALL_TIMEOUT.toMillis());
      if (socket.getLocalPort() == socket.getPort()) {
        // If nobody listens on a port in the ephemeral range, TCP can connect a socket to itself.
        throw new IOException("connected to itself");
      }
      Link link = new Link(socket);
      link.greet(networkId, peer);
      return link;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Closes the idle connections. A later call opens a new one. */
  @Override
  public void close() {
    for (IdleLink next; (next = idle.pollFirst()) != null; ) {
      next.link().close();
    }
  }

  @Override
  public boolean isClosed() {
    return false;
  }

  @Override
  public String toString() {
    return "to replica " + peer;
  }
}
