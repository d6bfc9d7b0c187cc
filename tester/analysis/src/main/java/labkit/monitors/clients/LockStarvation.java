package labkit.monitors.clients;

import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.ViolationKind;
import labkit.monitors.clients.LockRules.Client;
import labkit.monitors.clients.LockRules.Put;
import labkit.monitors.clients.LockRules.Write;
import labkit.monitors.facts.Evidence;
import org.jspecify.annotations.Nullable;

/** Explains why a client is waiting for a lock that nobody holds. */
final class LockStarvation {

  private LockStarvation() {}

  /**
   * Returns null if the client may still acquire the lock.
   *
   * @param lastWrite the last Put that changed the key that this client reads
   * @param writer the client that sent that Put
   */
  static @Nullable Evidence explain(int clientId, Client client, Write lastWrite, Client writer) {
    if (!lastWrite.lock().equals(client.lock)) {
      return lastWrite.client() == clientId
          ? Evidence.of(ViolationKind.LOCKS_SHARE_KEY, clientId)
              .because(
                  "it wants lock %s, but uses the key where it stored lock %s: %s",
                  client.lock, lastWrite.lock(), lastWrite.putText())
          : null;
    }
    if (!lastWrite.isFromAcquire()) {
      return explainFreeLock(clientId, client, lastWrite);
    }
    // The Put came from an acquire() that has returned, so no release() took effect.
    if (!writer.isAcquiring || lastWrite.lockCalledNanos() < writer.calledNanos) {
      return Evidence.of(ViolationKind.LOCK_NOT_RELEASED, lastWrite.client())
          .because(
              "its acquire() took the lock with %s, but its release() %s",
              lastWrite.putText(), describeRelease(writer.releasePut));
    }
    return lastWrite.client() == clientId
        ? Evidence.of(ViolationKind.WAITS_FOR_OWN_LOCK, clientId)
            .because("%s was executed; %s", lastWrite.putText(), describeOutcome(client))
        : null;
  }

  /** Handles the case in which the last Put came from release(). */
  private static @Nullable Evidence explainFreeLock(int clientId, Client client, Write lastWrite) {
    long version = OperationText.versionIn(lastWrite.putText()) + 1;
    Put put = client.lastPut;
    if (put == null) {
      return Evidence.of(ViolationKind.FREE_LOCK_UNNOTICED, clientId)
          .because(
              "client %d released it with %s, and the waiting acquire() has not sent a Put",
              lastWrite.client(), lastWrite.putText());
    }
    return put.answer == Event.Answer.REFUSED && OperationText.versionIn(put.text) != version
        ? Evidence.of(ViolationKind.FREE_LOCK_WRONG_VERSION, clientId)
            .because(
                "%s was rejected; the key has been at version %d since release() sent %s",
                put.text, version, lastWrite.putText())
        : null;
  }

  private static String describeRelease(@Nullable Put releasePut) {
    if (releasePut == null) {
      return "sent no Put";
    }
    return releasePut.answer == null
        ? "got no reply to " + releasePut.text
        : "sent " + releasePut.text + ", which changed nothing";
  }

  private static String describeOutcome(Client client) {
    return client.lastPut != null && client.lastPut.answer == Event.Answer.MAYBE
        ? "it returned ErrMaybe, which does not mean that it failed"
        : "the client has not noticed";
  }
}
