package labkit.cluster.clients;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import labkit.cluster.ClientConnections;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a client for which the network loses what a test has planned. What was not
 * planned arrives.
 *
 * <p>Threading: any thread. A client may have several requests in flight; those that the plan
 * affects are sent one at a time, and later ones wait for them.
 */
public final class PlannedLosses implements RequestRelay {

  /** What is lost of a request and its reply. */
  public enum Loss {
    REQUEST,
    REPLY
  }

  /** How long a request may take to leave after the client has decided to send it. */
  private static final Duration SEND_DELAY = Duration.ofSeconds(1);

  private final ClientConnections connections;
  private final RelaySteps steps = new RelaySteps();

  // Guarded by this.
  private final Deque<Loss> plan = new ArrayDeque<>();
  private @Nullable Runnable beforeSecond;
  private int requests;
  private int replies;
  private int inFlight;
  private boolean isReplyMissed;
  private String lastAnswered = "";

  /** Relays the requests that a client sends over these connections. */
  public PlannedLosses(ClientConnections connections) {
    this.connections = connections;
  }

  /**
   * Plans the next operation of the client.
   *
   * @param losses those of its first requests
   * @param beforeItAsksAgain runs on a thread of the test, after the first request has ended and
   *     before the second one is sent
   */
  public synchronized void begin(List<Loss> losses, Runnable beforeItAsksAgain) {
    plan.clear();
    plan.addAll(losses);
    beforeSecond = beforeItAsksAgain;
    requests = 0;
    replies = 0;
    isReplyMissed = false;
  }

  /** Ends the plan when the operation has returned, and waits for what it has set off. */
  public void end() {
    synchronized (this) {
      plan.clear();
      beforeSecond = null;
    }
    steps.all().join();
  }

  /** How many requests the client has sent since {@link #begin}. */
  public synchronized int requests() {
    return requests;
  }

  /**
   * Whether the client has sent more than one request since {@link #begin}. One that sends from
   * several threads may return before the last of them has run, so this waits before it says no.
   */
  public boolean hasRetried() {
    try {
      return Await.until(SEND_DELAY, () -> requests() > 1);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt(); // the test is over
      return true;
    }
  }

  /**
   * Whether a request may have been executed without the client knowing: its reply was lost, or the
   * client did not wait for it before it sent the next one.
   */
  public synchronized boolean isReplyMissed() {
    return isReplyMissed;
  }

  /** How many replies it has got since then. */
  public synchronized int replies() {
    return replies;
  }

  /** The server whose reply it got last. */
  public synchronized String lastAnswered() {
    return lastAnswered;
  }

  @Override
  public byte @Nullable [] relay(Request request) throws InterruptedException {
    Loss loss;
    CompletableFuture<?> turn;
    synchronized (this) {
      requests++;
      isReplyMissed |= inFlight > 0;
      inFlight++;
      loss = plan.poll();
      if (requests == 2 && beforeSecond != null) {
        steps.add(Executors.callable(beforeSecond));
      }
      turn = loss == null ? steps.all() : steps.add(() -> sendAndLose(request, loss));
    }
    byte[] reply = null;
    try {
      RelaySteps.await(turn);
      reply = loss == null ? request.sendBy(connections) : null;
      return reply;
    } finally {
      onEnded(request.server(), reply != null, loss);
    }
  }

  private Loss sendAndLose(Request request, Loss loss) throws InterruptedException {
    connections.lose(request.server(), loss == Loss.REQUEST, loss == Loss.REPLY);
    request.sendBy(connections);
    connections.lose(request.server(), false, false);
    return loss;
  }

  private synchronized void onEnded(String server, boolean isAnswered, @Nullable Loss loss) {
    inFlight--;
    if (isAnswered) {
      replies++;
      lastAnswered = server;
    } else {
      isReplyMissed |= loss != Loss.REQUEST;
    }
  }
}
