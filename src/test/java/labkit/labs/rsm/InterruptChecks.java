package labkit.labs.rsm;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import labkit.Requirement;
import labkit.cluster.clients.Await;

/**
 * Interrupts submit() on a leader that cannot commit anything. No client of the service could tell
 * how an Rsm handles that, so the result is at most a note.
 */
public final class InterruptChecks {

  private static final Duration UNTIL_IT_WAITS = Duration.ofMillis(50);

  private final LedgerCluster ledgers;

  public InterruptChecks(LedgerCluster ledgers) {
    this.ledgers = ledgers;
  }

  public void run() throws InterruptedException {
    if (!ledgers.isSimulated()) {
      return; // a server may be in another process, which an interrupt does not reach
    }
    int leader = ledgers.awaitLeader();
    ledgers.disconnect(leader);
    Optional<String> problem = check(leader, /* isAlreadyInterrupted= */ false);
    if (problem.isEmpty()) {
      problem = check(leader, /* isAlreadyInterrupted= */ true);
    }
    problem.ifPresent(ledgers::note);
    ledgers.connectAll();
  }

  private Optional<String> check(int leader, boolean isAlreadyInterrupted)
      throws InterruptedException {
    CompletableFuture<Thread> caller = new CompletableFuture<>();
    CompletableFuture<Boolean> isStillInterrupted = new CompletableFuture<>();
    ledgers.submitWithin(
        leader,
        submit -> {
          caller.complete(Thread.currentThread());
          if (isAlreadyInterrupted) {
            Thread.currentThread().interrupt();
          }
          try {
            return submit.get();
          } finally {
            isStillInterrupted.complete(Thread.interrupted());
          }
        });
    if (!isAlreadyInterrupted) {
      Thread.sleep(UNTIL_IT_WAITS);
      if (!caller.isDone() || isStillInterrupted.isDone()) {
        return Optional.empty(); // the server is stalled, or no longer leads
      }
      caller.join().interrupt();
    }
    String when = isAlreadyInterrupted ? "before it called submit()" : "in submit()";
    // SUBMIT_RETURNS is 5 s by default.
    if (!Await.until(Requirement.SUBMIT_RETURNS.limit(), isStillInterrupted::isDone)) {
      return Optional.of(
          "a thread that was interrupted %s kept waiting; return WrongLeader".formatted(when));
    }
    return isStillInterrupted.join()
        ? Optional.empty()
        : Optional.of(
            ("a thread that was interrupted %s lost its interrupt status; restore it with"
                    + " Thread.currentThread().interrupt()")
                .formatted(when));
  }
}
