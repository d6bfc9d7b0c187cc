package labkit.monitors.clients;

import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.clients.LockRules.Client;
import labkit.monitors.clients.LockRules.Put;
import labkit.monitors.clients.LockRules.Write;
import labkit.monitors.facts.Evidence;
import org.jspecify.annotations.Nullable;

/**
 * Explains why acquire() is blocked although no client is between acquire() and release(). The
 * server may still record the lock as held.
 */
final class LockStarvation {

  private LockStarvation() {}

  /**
   * Returns null if no known cause fits, as when the waiter may still acquire the lock.
   *
   * @param lastWrite the last Put that changed the key that the waiter reads
   * @param writer the client that sent that Put
   */
  static @Nullable Evidence explain(int waiterId, Client waiter, Write lastWrite, Client writer) {
    if (!lastWrite.lock().equals(waiter.lock)) {
      return lastWrite.client() == waiterId
          ? Evidence.of(ViolationKind.LOCKS_SHARE_KEY, waiterId)
              .because(
                  "it wants lock %s, but uses the key where it stored lock %s: %s",
                  waiter.lock, lastWrite.lock(), lastWrite.put())
          : null;
    }
    if (!lastWrite.isFromAcquire()) {
      return null; // the lock is free, and a rerun shows how the waiter handles that
    }
    // If the acquire() that sent the Put has returned, then no release() took effect.
    if (!writer.isAcquiring || lastWrite.lockCalledNanos() < writer.calledNanos) {
      return Evidence.of(ViolationKind.LOCK_NOT_RELEASED, lastWrite.client())
          .because(
              "its acquire() took the lock with %s, but its release() %s",
              lastWrite.put(), describeRelease(writer.releasePut));
    }
    return lastWrite.client() == waiterId
        ? Evidence.of(ViolationKind.WAITS_FOR_OWN_LOCK, waiterId)
            .because("%s was executed; %s", lastWrite.put(), describeOutcome(waiter))
        : null;
  }

  private static String describeRelease(@Nullable Put releasePut) {
    if (releasePut == null) {
      return "sent no Put";
    }
    return releasePut.answer == null
        ? "got no reply to " + releasePut.operation
        : "sent " + releasePut.operation + ", which changed nothing";
  }

  private static String describeOutcome(Client waiter) {
    return waiter.lastPut != null && waiter.lastPut.answer == Event.Answer.MAYBE
        ? "it returned ErrMaybe, which does not mean that it failed"
        : "the client has not noticed";
  }
}
