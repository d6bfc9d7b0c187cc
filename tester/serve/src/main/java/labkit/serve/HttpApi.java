package labkit.serve;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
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

  /** The header that carries {@link ClusterData#networkId}. */
  static final String CLUSTER_HEADER = "Cluster-Id";

  /** How long a connection that is over the limit has to send its request. */
  private static final Duration TURN_AWAY_TIME = Duration.ofSeconds(1);

  /**
   * The limits on connections, which tests lower.
   *
   * @param idleTime how long to wait for a request to begin
   * @param transferTime how long one request or response may take to pass over the connection
   */
  record Limits(int connections, Duration idleTime, Duration transferTime) {
    static final Limits DEFAULT = new Limits(1024, Duration.ofSeconds(30), Duration.ofSeconds(10));
  }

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
  private final Limits limits;
  private final Semaphore connections;
  private final Semaphore excessConnections;
  private final Semaphore slots = new Semaphore(MAX_REQUESTS);

  HttpApi(
      String networkId,
      Limits limits,
      Operations operations,
      Disk disk,
      Deadlines deadlines,
      Consumer<Throwable> onCrash) {
    headers.put(CLUSTER_HEADER, networkId);
    this.operations = operations;
    this.disk = disk;
    this.deadlines = deadlines;
    this.onCrash = onCrash;
    this.limits = limits;
    connections = new Semaphore(limits.connections());
    excessConnections = new Semaphore(limits.connections());
  }

  @Override
  public void serve(Socket socket) throws IOException {
    HttpStream stream = new HttpStream(socket, limits, deadlines);
    if (!connections.tryAcquire()) {
      turnAway(stream);
      return;
    }
    try {
      do {
        new Call(stream).handle();
      } while (stream.keepsAlive());
      stream.linger();
    } finally {
      connections.release();
    }
  }

  private void turnAway(HttpStream stream) throws IOException {
    Response response = unavailable(limits.connections() + " connections are open");
    if (!excessConnections.tryAcquire()) {
      // Waiting for any more clients could use up the file descriptors that the disk needs.
      stream.write(response, headers);
      return;
    }
    try {
      stream.skipHead(TURN_AWAY_TIME);
      stream.write(response, headers);
      stream.linger();
    } finally {
      excessConnections.release();
    }
  }

  private static Response unavailable(String reason) {
    String text = reason + ", so this request was not executed.";
    return Response.message(HttpStatus.UNAVAILABLE, text, "Retry-After", "1");
  }

  /** One request. It is answered by its own thread or by its deadline, whichever is first. */
  private final class Call {

    private final HttpStream stream;
    private final Semaphore answered = new Semaphore(0);

    Call(HttpStream stream) {
      this.stream = stream;
    }

    /** Returns once the request has been answered, even if the solution's code never does. */
    void handle() throws IOException {
      try {
        Optional<Request> request = stream.read();
        if (request.isEmpty()) {
          return;
        }
        start(request.get());
      } catch (Refusal e) {
        send(e.response());
      }
      answered.acquireUninterruptibly();
    }

    private void start(Request request) throws Refusal {
      // The status must stay available when clients overload the replica.
      int weight = request instanceof Request.GetStatus ? 0 : 1;
      if (!slots.tryAcquire(weight)) {
        throw new Refusal(unavailable(MAX_REQUESTS + " requests are in progress"));
      }
      Thread.ofVirtual().name("clerk").start(() -> execute(operations.prepare(request), weight));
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
      try {
        disk.sync();
        stream.write(response, headers);
      } catch (IOException _) {
        // The client has gone, or the disk has failed and the replica is stopping.
        stream.close();
      } finally {
        answered.release();
      }
    }
  }
}
