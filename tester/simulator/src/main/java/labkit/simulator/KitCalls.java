package labkit.simulator;

import java.util.Objects;
import labkit.simulator.hooks.KitMethod;
import labkit.simulator.hooks.RaceDetector;
import org.jspecify.annotations.Nullable;

/** The calls of the kit's methods by one thread: what they cost, and what the thread waits for. */
final class KitCalls {

  private final SimulatedThread thread;
  private final Scheduler scheduler;

  /** The RPC whose reply it has awaited last. */
  private @Nullable Object called;

  private @Nullable Object served;

  /** The channel to which it sent last. */
  private @Nullable Object sentTo;

  private @Nullable Object receivedFrom;

  /**
   * Whether it waits for a message, which takes as long as it does whatever its host's clock says.
   */
  private boolean isInNetwork;

  /** When its last call to another host ended; zero: it has made none. */
  private long callEndedNanos;

  KitCalls(SimulatedThread thread, Scheduler scheduler) {
    this.thread = thread;
    this.scheduler = scheduler;
  }

  /**
   * The thread, which is the running one, enters a method.
   *
   * @param argument the first one if that is a byte array, else the called object
   */
  void enters(KitMethod method, Object argument) {
    switch (method) {
      case CALL -> scheduler.findings.rpcBegins(thread);
      case AWAIT_REPLY -> {
        called = argument;
        isInNetwork = true;
      }
      case STOP_WAITING -> {
        callEndedNanos = scheduler.timers.nowNanos();
        isInNetwork = false;
      }
      case SERVE -> {
        served = argument;
        beginToServe();
        sendMessage();
      }
      case SERVE_DUPLICATE -> beginToServe();
      case HANDLE -> scheduler.log.data((byte[]) argument);
      case DELIVER -> {
        scheduler.log.data((byte[]) argument);
        sendMessage();
      }
      case SEND -> {
        sentTo = argument;
        scheduler.findings.sendBegins(thread);
      }
      case RECEIVE -> receivedFrom = argument;
      case SAVE, APPEND -> write((byte[]) argument);
      case ENCODE, ENCODE_MESSAGE, ENCODE_JSON -> {}
    }
  }

  private void beginToServe() {
    if (thread.host != null) {
      RaceDetector.serves(thread.host.published());
    }
  }

  private void sendMessage() {
    long typical = scheduler.messageNanos;
    long least = typical / OperationCosts.MESSAGE_SPREAD;
    isInNetwork = true;
    thread.pause(
        scheduler.choices.between(thread, ChoiceKind.MESSAGE_TIME, least, 2 * typical - least));
    isInNetwork = false;
  }

  private void write(byte[] bytes) {
    scheduler.log.data(bytes);
    scheduler.timers.advance(
        scheduler.choices.between(
            thread,
            ChoiceKind.DISK_TIME,
            OperationCosts.LEAST_PERSIST_NANOS,
            OperationCosts.MAX_PERSIST_NANOS));
    long beyondSmall = Math.max(0, bytes.length - OperationCosts.SMALL_WRITE_BYTES);
    long extra = thread.host == null ? 0 : thread.host.extraWriteNanos();
    extra += OperationCosts.PERSIST_NANOS_PER_BYTE * beyondSmall;
    if (extra > 0) {
      thread.pause(extra);
    }
  }

  boolean isInNetwork() {
    return isInNetwork;
  }

  long callEndedNanos() {
    return callEndedNanos;
  }

  /** The RPC that it serves; null: none. */
  @Nullable Object served() {
    return served;
  }

  /** The RPC that it serves, or else the one whose reply it has awaited last; empty: none. */
  String message() {
    return Objects.toString(served == null ? called : served, "");
  }

  /** The RPC for whose reply it waits now; null: none. */
  @Nullable Object awaited() {
    return isInNetwork ? called : null;
  }

  /** The channel to which it is sending now; null: none. */
  @Nullable Object sendingTo() {
    return sentTo != null && KitMethod.SEND.isIn(thread.stackTrace()) ? sentTo : null;
  }

  /** The channel from which it has received, if it does something else now; null: none. */
  @Nullable Object neglectedChannel() {
    return receivedFrom != null && !KitMethod.RECEIVE.isIn(thread.stackTrace())
        ? receivedFrom
        : null;
  }
}
