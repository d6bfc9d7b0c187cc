package labrpc;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import labrpc.hooks.NetworkObserver.Loss;
import labrpc.hooks.RpcFault;
import org.jspecify.annotations.Nullable;

/**
 * One RPC in flight.
 *
 * <p>{@link #roundTrip} carries out the call on one of the server's threads. The caller blocks in
 * {@link #awaitReply} until the reply arrives, a message is lost, or {@link #disconnect} is called.
 * A delayed reply has already left the server, so it arrives even if the endpoint is disabled or
 * the server crashes in the meantime.
 */
final class PendingCall implements Runnable {

  /** The outcome of a call. */
  private sealed interface Outcome {}

  /** The reply has left its server, and arrives after the given delay. */
  private record Replied(byte[] reply, int delayMs) implements Outcome {

    boolean isDelayed() {
      return delayMs > 0;
    }
  }

  /** There will be no reply. */
  private record Lost(Loss reason) implements Outcome {}

  private static final Lost REQUEST_LOST = new Lost(Loss.REQUEST_LOST);
  private static final Lost REPLY_LOST = new Lost(Loss.REPLY_LOST);
  private static final Lost DISCONNECTED = new Lost(Loss.CUT);
  private static final Lost HANDLER_FAILED = new Lost(Loss.HANDLER_FAILED);

  private final long number;
  private final Network network;
  private final NetworkEnd end;
  private final ServerHost host;
  private final Handler handler;
  private final byte[] request;
  private final boolean reliable;

  /** Null while the call is in flight. */
  private final AtomicReference<@Nullable Outcome> outcome = new AtomicReference<>();

  private final CountDownLatch settled = new CountDownLatch(1);

  /** Opens if a delayed reply is delivered early, or if the caller gives up on it. */
  private final CountDownLatch delayCanceled = new CountDownLatch(1);

  /** Written before {@link #delayCanceled} opens. */
  private boolean isDeliveredEarly;

  PendingCall(
      long number,
      Network network,
      NetworkEnd end,
      ServerHost host,
      Handler handler,
      byte[] request) {
    this.number = number;
    this.network = network;
    this.end = end;
    this.host = host;
    this.handler = handler;
    this.request = request;
    this.reliable = network.isReliable();
  }

  // ---- On the server's thread

  @Override
  public void run() {
    Outcome result = HANDLER_FAILED; // only the handler can throw
    try {
      result = roundTrip();
    } finally {
      settle(result);
    }
  }

  /** Delivers the request, runs the handler, and sends the reply back. */
  private Outcome roundTrip() {
    NetworkFaults faults = network.faults();
    RpcFault planned = network.targetedFaults().takePlanned(number);

    // The request travels to the server. If it is lost, the handler never runs.
    if (planned.kind() == RpcFault.Kind.LOSES_REQUEST) {
      return REQUEST_LOST;
    }
    if (!reliable) {
      if (!delay(faults.requestDelayMs())) {
        return DISCONNECTED;
      }
      if (faults.losesRequest()) {
        return REQUEST_LOST;
      }
    }
    if (isServerGone()) {
      return DISCONNECTED;
    }

    // The handler runs. Nothing that happens later undoes its effects.
    host.countRpc();
    network.observer().delivered(number, host.name());
    byte[] reply = handle();
    if (network.isDuplicating() && faults.duplicatesRequest()) {
      host.server().start(this::runDuplicate);
    }
    if (reply == null) {
      return DISCONNECTED;
    }
    network.observer().answered(number, host.name(), reply);

    // The reply travels back. To the caller, losing it looks just like losing the request.
    if (planned.kind() == RpcFault.Kind.LOSES_REPLY || (!reliable && faults.losesReply())) {
      return REPLY_LOST;
    }
    int heldMs = Math.max(end.replyDelayMs(), planned.heldMs());
    if (heldMs > 0 && !end.losesReplies() && !host.isDeleted()) {
      return new Replied(reply, heldMs); // arrives even if the server crashes later
    }
    return deliver(reply);
  }

  /** Hands the reply to the network, unless the server has crashed. */
  private Outcome deliver(byte[] reply) {
    if (host.isDeleted()) {
      return DISCONNECTED;
    }
    if (end.losesReplies()) {
      return REPLY_LOST;
    }
    return new Replied(
        reply, network.isLongReordering() ? network.faults().reorderingDelayMs() : 0);
  }

  /** Waits out a message's delay. Returns false if the server crashed in the meantime. */
  private static boolean delay(int ms) {
    try {
      Thread.sleep(ms);
      return true;
    } catch (InterruptedException _) {
      return false; // the thread ends here
    }
  }

  /**
   * Runs the handler. An exception propagates and fails the test, unless the server has been
   * deleted or the test has ended: a real server would have stopped running by then.
   */
  private byte @Nullable [] handle() {
    try {
      return handler.handle(request);
    } catch (Exception e) {
      if (isServerGone()) {
        return null;
      }
      throw PendingCall.<RuntimeException>sneakyThrow(e);
    }
  }

  private boolean isServerGone() {
    return host.isDeleted() || network.isClosed();
  }

  // ---- On the caller's thread

  /** Waits for the reply; null if there will be none. */
  byte @Nullable [] awaitReply() throws InterruptedException {
    try {
      settled.await();
      return outcome.get() instanceof Replied replied && awaitArrival(replied)
          ? replied.reply
          : null;
    } catch (InterruptedException e) {
      disconnect();
      if (outcome.get() instanceof Replied replied && replied.isDelayed()) {
        reportLost(Loss.CUT);
      }
      throw e;
    }
  }

  /**
   * Waits out the reply's delay, if any, and returns whether it arrived. This runs on the caller's
   * thread, because the server may have crashed.
   */
  private boolean awaitArrival(Replied replied) throws InterruptedException {
    if (!replied.isDelayed()) {
      return true;
    }
    if (delayCanceled.await(replied.delayMs, TimeUnit.MILLISECONDS) && !isDeliveredEarly) {
      reportLost(Loss.CUT);
      return false;
    }
    reportArrived();
    return true;
  }

  // ---- Called by the network when the tester intervenes

  /** Unblocks the caller without a reply, unless the reply has already left the server. */
  void disconnect() {
    settle(DISCONNECTED);
  }

  /**
   * Unblocks the caller unconditionally, because its endpoint was deleted or the network closed.
   */
  void abandon() {
    disconnect();
    delayCanceled.countDown();
  }

  /** Whether the reply has left the server and is delayed in the network. */
  boolean isReplyHeld() {
    return outcome.get() instanceof Replied replied && replied.isDelayed();
  }

  /** Delivers a delayed reply immediately. */
  void deliverHeldReply() {
    isDeliveredEarly = true;
    delayCanceled.countDown();
  }

  /** Delivers a duplicate of the request after a delay. No caller is waiting for its reply. */
  void runDuplicate() {
    if (delay(network.faults().requestDelayMs())) {
      runWithoutCaller();
    }
  }

  /** Delivers the request when no caller is waiting for its reply. */
  void runWithoutCaller() {
    if (isServerGone()) {
      return;
    }
    long duplicate = network.nextDuplicateNumber();
    network.observer().cameAgain(duplicate, end.name(), host.name(), handler.name(), request);
    byte[] reply = handle();
    if (reply != null) {
      network.observer().answeredAgain(duplicate, host.name(), reply);
    }
  }

  // ---- Helpers

  /**
   * Records the outcome, unless there already is one. This avoids a pattern switch on purpose: the
   * JVM links such a switch on first use, and many virtual threads doing that at once can deadlock.
   */
  private void settle(Outcome result) {
    if (outcome.compareAndSet(null, result)) {
      if (result instanceof Lost lost) {
        reportLost(lost.reason);
      } else if (result instanceof Replied replied && !replied.isDelayed()) {
        reportArrived(); // a delayed reply is reported when it arrives
      }
      settled.countDown();
    }
  }

  private void reportArrived() {
    network.observer().arrived(number, end.name());
  }

  private void reportLost(Loss reason) {
    network.observer().lost(number, end.name(), reason);
  }

  long number() {
    return number;
  }

  /** Identifies this message when a simulated run is replayed. */
  @Override
  public String toString() {
    return "RPC " + number;
  }

  NetworkEnd end() {
    return end;
  }

  ServerHost host() {
    return host;
  }

  /** Throws a checked exception without declaring it. */
  @SuppressWarnings("unchecked")
  private static <E extends Exception> E sneakyThrow(Exception e) throws E {
    throw (E) e;
  }
}
