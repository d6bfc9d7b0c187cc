package labkit.labs.rsm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.cluster.raft.Stalls;
import labkit.labs.rsm.Ledger.LedgerAdd;
import org.apache.commons.lang3.ObjectUtils;
import raft.RaftState;
import rsm.SubmitResult;
import rsm.SubmitResult.Done;

/**
 * Decides what a {@link Refusal} costs. A timeout or another habit that a retry makes up for gets a
 * note. The test fails only if a result was lost, or if retrying does not help. Thread-safe.
 */
final class RefusalChecks {

  /** Ample time for a result to get from doOp to the caller, unless a thread is stalled. */
  private static final Duration HANDOVER = Duration.ofMillis(100);

  /** Long enough for an Rsm to have reacted to the last election. */
  private static final Duration SETTLING = Duration.ofSeconds(1);

  /**
   * By then, any Rsm has given up on what the last election displaced, however slow its clock.
   * DEPOSED_SUBMIT is 1 s by default.
   */
  private static final Duration REACTION = Requirement.DEPOSED_SUBMIT.limit().plusMillis(300);

  /** Longer than a commit takes, and shorter than a timeout. */
  private static final Duration SHORT_STALL = Duration.ofMillis(100);

  private static final int MAX_QUICK_REFUSALS = 3;

  /** Enough operations for a few snapshots. */
  private static final int RETRIES = 20;

  /** More calls than any scenario makes at once. */
  private static final int BURST = 100;

  private final LedgerCluster ledgers;
  private final AtomicBoolean hasNote = new AtomicBoolean();
  private final AtomicBoolean hasLossNote = new AtomicBoolean();

  /** Whether an executed operation was refused too soon to tell if its result was lost. */
  private final AtomicBoolean hasDoubt = new AtomicBoolean();

  /** Such a refusal, if only a timeout could explain it. */
  private volatile Optional<Refusal> lateRefusal = Optional.empty();

  /** Which refusals of an executed operation count as lost results at once. */
  private volatile Predicate<Refusal> isConclusive = _ -> false;

  RefusalChecks(LedgerCluster ledgers) {
    this.ledgers = ledgers;
  }

  /**
   * Judges a refusal in a script. The times are as of the call's return.
   *
   * @param sinceExecution empty if the server had not executed the operation
   * @param sinceStall see {@link Stalls#timeSinceLast}
   */
  void judge(Refusal refusal, Optional<Duration> sinceExecution, Optional<Duration> sinceStall) {
    if (sinceExecution.isPresent() && Requirement.RESULT_KEPT.isOnlyNoted()) {
      noteLoss(refusal);
    } else if (sinceExecution.isPresent()) {
      Duration executed = sinceExecution.get();
      boolean keptWaiting =
          executed.compareTo(HANDOVER) > 0 && sinceStall.orElse(executed).compareTo(HANDOVER) > 0;
      if (keptWaiting || isConclusive.test(refusal)) {
        throw refusal.failAsLost(executed);
      }
      hasDoubt.set(true);
      if (ObjectUtils.min(refusal.duration(), sinceStall.orElse(REACTION)).compareTo(REACTION)
          >= 0) {
        lateRefusal = Optional.of(refusal);
      }
      noteLoss(refusal);
    } else {
      note(refusal);
    }
  }

  /**
   * A call may have given up just before its operation was executed, or it may have lost the
   * result. To find out, this retries on a quiet cluster, with a thread stalled at the same place,
   * and then with many calls at once. Nothing prompts an Rsm to give up there, but one that loses
   * results does so again.
   */
  void resolveDoubt() throws InterruptedException {
    if (!hasDoubt.get()) {
      return;
    }
    int leader = ledgers.awaitLeader();
    int term = ledgers.term(leader);
    ledgers.submitUntilDone(); // commits whatever is left from earlier terms
    Thread.sleep(SETTLING);
    if (lateRefusal.isPresent()) {
      ruleOutTimeout(leader, lateRefusal.get());
    }
    if (ledgers.newestTerm() == term) {
      isConclusive = _ -> true;
      Stalls.repeat(SHORT_STALL);
      for (int i = 0; i < RETRIES; i++) {
        ledgers.submit(leader);
        ledgers.checkAllReturn();
      }
      isConclusive = refusal -> !refusal.mayBeTimeout(); // a burst can outlast a timeout
      for (int i = 0; i < BURST; i++) {
        ledgers.submit(leader);
      }
      ledgers.checkAllReturn();
      isConclusive = _ -> false;
    }
  }

  /**
   * If a call can wait longer than the refused one did, it was the execution that ended that one.
   */
  private void ruleOutTimeout(int leader, Refusal refusal) throws InterruptedException {
    ledgers.servers().disconnect(leader);
    int number = ledgers.submit(leader);
    Thread.sleep(refusal.duration().multipliedBy(2)); // a timeout may be random
    if (ledgers.answerOf(number).isEmpty()) {
      throw refusal.failAsLostWithoutTimeout(describeIndexReuse(refusal));
    }
    ledgers.servers().connectAll();
    ledgers.checkAllReturn();
  }

  /** Submits to a leader that cannot reach a majority, and retries if it gives up quickly. */
  void checkPatience(int leader, Duration patience) throws InterruptedException {
    Optional<RaftState> before = ledgers.state(leader).filter(RaftState::isLeader);
    List<Refusal> refusals = new ArrayList<>();
    for (int calls = 1; ; calls++) {
      int number = ledgers.submit(leader);
      Thread.sleep(calls == 1 ? patience : Refusal.SHORTEST_TIMEOUT);
      Optional<SubmitResult> answer = ledgers.answerOf(number);
      if (answer.isEmpty() || before.isEmpty() || !ledgers.state(leader).equals(before)) {
        break;
      }
      if (answer.get() instanceof Done) {
        throw CheckFailedError.fatal(
            "submit(%d) to server %d returned Done, although that server cannot reach a majority",
            number, leader);
      }
      Refusal refusal =
          new Refusal(number, leader, before.get().term(), ledgers.durationOf(number));
      if (calls == MAX_QUICK_REFUSALS && !refusal.mayBeTimeout()) {
        throw refusal.failAsImpatient(calls);
      }
      refusals.add(refusal);
      if (refusal.mayBeTimeout()) {
        break;
      }
    }
    refusals.stream().max(Comparator.comparing(Refusal::duration)).ifPresent(this::note);
  }

  private void note(Refusal refusal) {
    if (!hasNote.getAndSet(true)) {
      ledgers.cluster().run().note(refusal.describe());
    }
  }

  private void noteLoss(Refusal refusal) {
    if (!hasLossNote.getAndSet(true)) {
      ledgers.cluster().run().note(refusal.describeAsLost() + describeIndexReuse(refusal));
    }
  }

  /** WrongLeader is allowed after a term change, but it costs the client a needless retry. */
  void noteLossAfterTermChange(int number, int server) {
    if (!hasLossNote.getAndSet(true)) {
      ledgers
          .cluster()
          .run()
          .note(
              ("submit(%s) to S%d returned WrongLeader, although that server had executed the"
                      + " operation; this only costs a retry, but submit can return the result even"
                      + " if the term has changed")
                  .formatted(new LedgerAdd(number), server));
    }
  }

  private String describeIndexReuse(Refusal refusal) {
    Optional<String> reuse =
        ledgers.servers().describeIndexReuse(refusal.server(), refusal.request());
    return reuse.map("; "::concat).orElse("");
  }
}
