package labkit.simulator;

import java.util.Objects;
import labkit.simulator.choices.ChoiceKind;
import labkit.simulator.hooks.KitMethod;
import labkit.simulator.hooks.RaceDetector;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one thread's calls to the kit's network, ApplyChannel and Persister ({@link KitMethod}).
 * It charges virtual time for them, and remembers what the thread is waiting for.
 */
final class KitCalls {

  private final SimulatedThread thread;
  private final Scheduler scheduler;

  private @Nullable Object lastAwaitedRpc;
  private @Nullable Object servedRpc;
  private @Nullable Object lastSendChannel;
  private @Nullable Object lastReceiveChannel;

  /** What the thread has waited on between sends. Knowing it saves most stack traces. */
  private @Nullable Object idleBlocker;

  /** Whether the thread is waiting for a message in flight, a wait that ignores clock skew. */
  private boolean isInNetwork;

  /** Zero if the thread has made no RPC. */
  private long lastRpcEndNanos;

  KitCalls(SimulatedThread thread, Scheduler scheduler) {
    this.thread = thread;
    this.scheduler = scheduler;
  }

  /**
   * Called when the thread enters a kit method.
   *
   * @param argument see {@link KitMethod#argumentSlot}
   */
  void onEnter(KitMethod method, Object argument) {
    switch (method) {
      case CALL -> scheduler.warnings.onRpc(thread);
      case AWAIT_REPLY -> {
        lastAwaitedRpc = argument;
        isInNetwork = true;
      }
      case STOP_WAITING -> {
        lastRpcEndNanos = scheduler.timers.nowNanos();
        isInNetwork = false;
      }
      case SERVE -> {
        servedRpc = argument;
        beginServing();
        waitForLatency();
      }
      case SERVE_DUPLICATE -> beginServing();
      case HANDLE -> scheduler.log.logData((byte[]) argument); // the request
      case DELIVER -> { // the reply
        scheduler.log.logData((byte[]) argument);
        waitForLatency();
      }
      case SEND -> {
        lastSendChannel = argument;
        scheduler.warnings.onChannelSend(thread);
      }
      case RECEIVE -> lastReceiveChannel = argument;
      case SAVE, APPEND -> waitForDisk((byte[]) argument);
      case SAVE_SNAPSHOT -> scheduler.log.logSnapshot((byte[]) argument);
      case ENCODE, ENCODE_JSON -> {}
    }
  }

  private void beginServing() {
    if (thread.host != null) { // its simulated machine; null for the test's own threads
      RaceDetector.onHandlerStart(thread.host.constructionSync());
    }
  }

  private void waitForLatency() {
    long typical = scheduler.messageNanos;
    long min = typical / OperationCosts.TYPICAL_TO_MIN_LATENCY_RATIO;
    long max = 2 * typical - min; // puts the typical latency in the middle
    isInNetwork = true;
    thread.pause(scheduler.choices.chooseDuration(thread, ChoiceKind.MESSAGE_TIME, min, max));
    isInNetwork = false;
  }

  private void waitForDisk(byte[] bytes) {
    scheduler.log.logData(bytes);
    scheduler.timers.advance(
        scheduler.choices.chooseDuration(
            thread,
            ChoiceKind.DISK_TIME,
            OperationCosts.MIN_PERSIST_NANOS,
            OperationCosts.MAX_PERSIST_NANOS));
    long extraBytes = Math.max(0, bytes.length - OperationCosts.SMALL_WRITE_BYTES);
    long extraNanos = thread.host == null ? 0 : thread.host.extraWriteNanos();
    extraNanos += OperationCosts.PERSIST_NANOS_PER_BYTE * extraBytes;
    if (extraNanos > 0) {
      thread.pause(extraNanos);
    }
  }

  boolean isInNetwork() {
    return isInNetwork;
  }

  long lastRpcEndNanos() {
    return lastRpcEndNanos;
  }

  @Nullable Object servedRpc() {
    return servedRpc;
  }

  /** Describes the RPC being served, or else the last one awaited; empty if there is neither. */
  String currentRpc() {
    return Objects.toString(servedRpc == null ? lastAwaitedRpc : servedRpc, "");
  }

  @Nullable Object awaitedRpc() {
    return isInNetwork ? lastAwaitedRpc : null;
  }

  /** The channel on which the thread is sending right now, if any. */
  @SuppressWarnings("ReferenceEquality") // blockers are compared by identity
  @Nullable Object sendingChannel() {
    Object blocker = thread.blocker();
    if (lastSendChannel == null || (blocker != null && blocker == idleBlocker)) {
      return null;
    }
    if (!KitMethod.SEND.isOnStack(thread.stackTrace())) {
      idleBlocker = blocker;
      lastSendChannel = null;
    }
    return lastSendChannel;
  }

  /** Whether the thread consumes this channel, but is doing something other than receiving. */
  @SuppressWarnings("ReferenceEquality") // channels are compared by identity
  boolean isBusyConsumerOf(Object channel) {
    return lastReceiveChannel == channel && !KitMethod.RECEIVE.isOnStack(thread.stackTrace());
  }
}
