package labkit.monitors.clients;

import java.util.Optional;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.ViolationKind;
import labkit.monitors.clients.LockRules.Client;
import labkit.monitors.clients.LockRules.Put;
import labkit.monitors.clients.LockRules.Written;
import labkit.monitors.facts.Evidence;
import org.jspecify.annotations.Nullable;

/** Explains why a client waits for a lock that nobody has, by the last Put that changed its key. */
final class UntakenLock {

  private UntakenLock() {}

  /**
   * Explains it; empty if the client may still get the lock.
   *
   * @param last the last Put that has changed the key that this client reads
   * @param writer the client that has made it
   */
  static Optional<Evidence> explain(int number, Client client, Written last, Client writer) {
    if (!last.lock().equals(client.lock)) {
      return last.client() == number
          ? evidence(
              Evidence.of(ViolationKind.LOCKS_SHARE_KEY, number),
              "it wants lock %s, but uses the key where it stored lock %s: %s"
                  .formatted(client.lock, last.lock(), last.what()))
          : Optional.empty();
    }
    if (!last.isTaking()) {
      return ofFreeLock(number, client, last);
    }
    if (!writer.isAcquiring || last.calledNanos() < writer.sinceNanos) {
      return evidence(
          Evidence.of(ViolationKind.LOCK_NOT_RELEASED, last.client()),
          "its release() %s; the last Put that took effect came from its acquire(): %s"
              .formatted(answered(writer.ofRelease), last.what()));
    }
    return last.client() == number
        ? evidence(
            Evidence.of(ViolationKind.WAITS_FOR_OWN_LOCK, number),
            "%s was executed; %s".formatted(last.what(), doubt(client)))
        : Optional.empty();
  }

  /** The last Put was that of a release. */
  private static Optional<Evidence> ofFreeLock(int number, Client client, Written last) {
    long version = OperationText.versionIn(last.what()) + 1;
    Put put = client.last;
    if (put == null) {
      return evidence(
          Evidence.of(ViolationKind.FREE_LOCK_UNNOTICED, number),
          ("client %d released it with %s, but client %d has sent no Put since it began"
                  + " waiting")
              .formatted(last.client(), last.what(), number));
    }
    return put.answer == Event.Answer.REFUSED && OperationText.versionIn(put.what) != version
        ? evidence(
            Evidence.of(ViolationKind.FREE_LOCK_WRONG_VERSION, number),
            "%s was rejected; the key has been at version %d since release() sent %s"
                .formatted(put.what, version, last.what()))
        : Optional.empty();
  }

  private static Optional<Evidence> evidence(Evidence headline, String details) {
    return Optional.of(headline.because("%s", details));
  }

  private static String answered(@Nullable Put ofRelease) {
    if (ofRelease == null) {
      return "sent no Put";
    }
    return ofRelease.answer == null
        ? "got no reply to " + ofRelease.what
        : "sent " + ofRelease.what + ", which changed nothing";
  }

  private static String doubt(Client client) {
    return client.last != null && client.last.answer == Event.Answer.MAYBE
        ? "it returned ErrMaybe, which does not mean that it failed"
        : "the client has not noticed";
  }
}
