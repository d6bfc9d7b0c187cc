package labkit.serve;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import labkit.serve.Deadlines.Deadline;
import labkit.serve.Response.Refusal;

/** A replica's HTTP server. It limits the number of requests, and how long each one may take. */
final class HttpApi implements Listener.Protocol {

  static final int MAX_REQUESTS = 256;

  /** Enough for a call to a paused leader to time out, and for another leader to answer. */
  static final Duration TIMEOUT = Duration.ofSeconds(4);

  private static final int MAX_CONNECTIONS = 1024;

  /** The header that carries {@link ClusterData#networkId}. */
  static final String CLUSTER_HEADER = "Cluster-Id";

  private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(30);

  /** For one request or response, so that a stalled client does not keep its connection. */
  private static final Duration MAX_TRANSFER_TIME = Duration.ofSeconds(10);

  private static final Map<String, String> HEADERS =
      Map.of(
          "Content-Type", "text/plain; charset=utf-8",
          "Cache-Control", "no-store",
          // A browser must treat a value as text, whatever it contains.
          "X-Content-Type-Options", "nosniff",
          "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");

  private final Map<String, String> headers = new TreeMap<>(HEADERS);
  private final Operations operations;
  private final Disk disk;
  private final Deadlines deadlines;
  private final Consumer<Throwable> onCrash;
  private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
  private final Semaphore slots = new Semaphore(MAX_REQUESTS);

  HttpApi(
      String networkId,
      Operations operations,
      Disk disk,
      Deadlines deadlines,
      Consumer<Throwable> onCrash) {
    headers.put(CLUSTER_HEADER, networkId);
    this.operations = operations;
    this.disk = disk;
    this.deadlines = deadlines;
    this.onCrash = onCrash;
  }

  @Override
  public void serve(Socket socket) throws IOException {
    if (!connections.tryAcquire()) {
      return;
    }
    try {
      HttpStream stream = new HttpStream(socket);
      while (awaitRequest(socket, stream)) {
        new Call(socket, stream).handle();
      }
    } finally {
      connections.release();
    }
  }

  // Not a socket timeout, which would wake the JDK's timer thread for every request.
  private boolean awaitRequest(Socket socket, HttpStream stream) throws IOException {
    Deadline deadline = deadlines.after(MAX_IDLE_TIME, () -> Link.closeQuietly(socket));
    try {
      return stream.awaitRequest();
    } finally {
      deadline.cancel();
    }
  }

  /** One request. It is answered by its own thread or by its deadline, whichever is first. */
  private final class Call {

    private final Socket socket;
    private final HttpStream stream;
    private final Semaphore answered = new Semaphore(0);

    Call(Socket socket, HttpStream stream) {
      this.socket = socket;
      this.stream = stream;
    }

    /** Returns once the request has been answered, even if the solution's code never does. */
    void handle() throws IOException {
      try {
        Request request = read();
        // The status must stay available when clients overload the replica.
        int weight = request instanceof Request.GetStatus ? 0 : 1;
        if (!slots.tryAcquire(weight)) {
          String text = MAX_REQUESTS + " requests are in progress, so this one was not executed.";
          throw new Refusal(Response.message(HttpStatus.UNAVAILABLE, text, "Retry-After", "1"));
        }
        Thread.ofVirtual().name("clerk").start(() -> execute(operations.prepare(request), weight));
      } catch (Refusal e) {
        send(e.response());
      }
      answered.acquireUninterruptibly();
      if (socket.isClosed()) {
        throw new IOException("the response could not be sent"); // so execute no buffered request
      }
    }

    private Request read() throws IOException, Refusal {
      Deadline deadline = limitTransfer();
      try {
        return Request.of(stream.read());
      } finally {
        deadline.cancel();
      }
    }

    private void execute(Operations.Prepared operation, int weight) {
      Deadline deadline = deadlines.after(TIMEOUT, () -> finish(operation.abandon(), weight));
      try {
        Response response = operation.run();
        if (deadline.cancel()) {
          operation.release();
          finish(response, weight);
        }
      } catch (RuntimeException | Error e) {
        // Past the deadline, an exception only means that the clerk was abandoned.
        if (deadline.cancel()) {
          finish(operations.solutionFailed("threw " + e), weight);
          onCrash.accept(e);
        }
      }
    }

    private void finish(Response response, int weight) {
      slots.release(weight);
      Thread.interrupted(); // a flag that the clerk left set would close the connection
      send(response);
    }

    private void send(Response response) {
      Deadline deadline = limitTransfer();
      try {
        disk.sync();
        stream.write(response, headers);
      } catch (IOException _) {
        // The client has gone, or the disk has failed and the replica is stopping.
        Link.closeQuietly(socket);
      } finally {
        deadline.cancel();
        answered.release();
      }
    }

    private Deadline limitTransfer() {
      return deadlines.after(MAX_TRANSFER_TIME, () -> Link.closeQuietly(socket));
    }
  }
}
