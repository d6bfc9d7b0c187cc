package labkit.monitors.clients;

import java.util.Optional;
import labkit.events.Event;
import labkit.events.OperationText;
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
              "client %d waits for one lock at the key of another".formatted(number),
              "it asks for lock %s at a key where it has put lock %s: %s"
                  .formatted(client.lock, last.lock(), last.what()))
          : Optional.empty();
    }
    if (!last.isTaking()) {
      return ofFreeLock(number, client, last);
    }
    if (!writer.isAcquiring || last.calledNanos() < writer.sinceNanos) {
      return evidence(
          "client %d has not given its lock back".formatted(last.client()),
          "its release() has %s; the last Put was that of its acquire(): %s"
              .formatted(answered(writer.ofRelease), last.what()));
    }
    return last.client() == number
        ? evidence(
            "client %d waits for a lock that it has taken".formatted(number),
            "%s was executed; %s".formatted(last.what(), doubt(client)))
        : Optional.empty();
  }

  /** The last Put was that of a release. */
  private static Optional<Evidence> ofFreeLock(int number, Client client, Written last) {
    long version = OperationText.versionIn(last.what()) + 1;
    Put put = client.last;
    if (put == null) {
      return evidence(
          "client %d does not see that its lock is free".formatted(number),
          "client %d has given it back with %s, and client %d has sent no Put since it waits"
              .formatted(last.client(), last.what(), number));
    }
    return put.answer == Event.Answer.REFUSED && OperationText.versionIn(put.what) != version
        ? evidence(
            "client %d asks for a free lock with a wrong version".formatted(number),
            "%s was refused: the key has version %d since %s of release()"
                .formatted(put.what, version, last.what()))
        : Optional.empty();
  }

  private static Optional<Evidence> evidence(String headline, String details) {
    return Optional.of(Evidence.of("%s", headline).because("%s", details));
  }

  private static String answered(@Nullable Put ofRelease) {
    if (ofRelease == null) {
      return "sent no Put";
    }
    return ofRelease.answer == null
        ? "got no answer to " + ofRelease.what
        : "sent " + ofRelease.what + ", which changed nothing";
  }

  private static String doubt(Client client) {
    return client.last != null && client.last.answer == Event.Answer.MAYBE
        ? "it returned ErrMaybe, which is no failure"
        : "the client does not know it";
  }
}
