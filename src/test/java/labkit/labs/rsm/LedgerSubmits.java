package labkit.labs.rsm;

import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ServerGroup;
import labkit.cluster.clients.Await;
import labkit.cluster.raft.Stalls;
import labkit.labs.rsm.Ledger.Added;
import labkit.labs.rsm.Ledger.LedgerAdd;
import labkit.labs.rsm.LedgerCluster.Member;
import raft.RaftState;
import rsm.SubmitResult;
import rsm.SubmitResult.Done;

/**
 * Makes a {@link LedgerCluster}'s submit() calls, each on its own thread, and checks every result:
 * it must belong to the caller's own operation, and that operation must be ordered after every
 * operation that completed before the call began.
 */
final class LedgerSubmits {

  private static final long ROLE_CHANGE_NANOS = 100_000_000;

  /** A submit() call that has not returned. */
  record Waiting(
      int number,
      int server,
      CompletableFuture<Optional<SubmitResult>> result,
      Aftermath aftermath) {}

  /** What is known about a call once it has returned. It is set before the call's result. */
  static final class Aftermath {
    Duration duration = Duration.ZERO;

    /** Runs once the return is recorded, so that a failure's report shows it. */
    Runnable check = () -> {};
  }

  private final LedgerCluster ledgers;
  private final Ledger.Book book;
  private final RefusalChecks refusalChecks;
  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicInteger lastAnswered = new AtomicInteger();
  private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

  // Set before the first submit.
  private boolean checksRefusals;
  private boolean notesLateLosses;

  LedgerSubmits(LedgerCluster ledgers, Ledger.Book book, RefusalChecks refusalChecks) {
    this.ledgers = ledgers;
    this.book = book;
    this.refusalChecks = refusalChecks;
  }

  /** {@code wrapper} makes the call that it is given, on the thread that calls the Rsm. */
  int submit(int server, Function<Supplier<SubmitResult>, SubmitResult> wrapper) {
    int number = numbers.incrementAndGet();
    int answeredBefore = lastAnswered.get();
    RecordedSubmit recorded = RecordedSubmit.call(ledgers.cluster(), server, new LedgerAdd(number));
    Aftermath aftermath = new Aftermath();
    CompletableFuture<Optional<SubmitResult>> result =
        ledgers
            .cluster()
            .run()
            .fork(
                "submit-" + number,
                () -> {
                  Duration start = book.now();
                  Optional<SubmitResult> outcome =
                      ledgers
                          .servers()
                          .ask(
                              server,
                              () ->
                                  checksRefusals
                                      ? submitAndCheckRefusal(server, number, aftermath)
                                      : wrapper.apply(() -> submitTo(server, number)));
                  aftermath.duration = book.now().minus(start);
                  Optional<SubmitResult> returned = recorded.returned(outcome);
                  aftermath.check.run();
                  return returned.map(answer -> checked(answer, server, number, answeredBefore));
                });
    waiting.add(new Waiting(number, server, result, aftermath));
    return number;
  }

  void submitAfterKill(int server) {
    int number = numbers.incrementAndGet();
    waiting.add(
        new Waiting(
            number,
            server,
            ledgers
                .cluster()
                .run()
                .fork(
                    "submit-" + number,
                    () -> ServerGroup.askTheDead(() -> submitToKilled(server, number))),
            new Aftermath()));
  }

  private SubmitResult submitToKilled(int server, int number) {
    SubmitResult answer = submitTo(server, number);
    if (answer instanceof Done) {
      throw CheckFailedError.fatal(
          "submit(%d) to server %d returned Done, although that server had been killed",
          number, server);
    }
    return answer;
  }

  /** Runs on a thread of the server's current incarnation, so it reaches that incarnation's Rsm. */
  private SubmitResult submitTo(int server, int number) {
    return CheckFailedError.answered(
        ledgers.member(server).rsm().submit(new LedgerAdd(number)),
        "submit(%d) to server %d",
        number,
        server);
  }

  void checkRefusals() {
    checksRefusals = true;
  }

  void noteLateLosses() {
    notesLateLosses = true;
  }

  private SubmitResult submitAndCheckRefusal(int server, int number, Aftermath aftermath) {
    Member member = ledgers.member(server);
    if (ledgers.isKilled(member)) {
      return submitTo(server, number); // getState() is meaningless now
    }
    RaftState before = member.raft().getState();
    Duration start = book.now();
    SubmitResult answer = submitTo(server, number);
    if (before.isLeader() && !(answer instanceof Done)) {
      Duration end = book.now();
      Optional<Duration> sinceStall = Stalls.timeSinceLast();
      // An event loop may publish its new role just after it has released the waiting calls.
      LockSupport.parkNanos(ROLE_CHANGE_NANOS);
      if (!ledgers.isKilled(member)
          && before.equals(member.raft().getState())
          && !ledgers.isKilled(member)) {
        Refusal refusal = new Refusal(number, server, before.term(), end.minus(start));
        Optional<Duration> sinceExecution =
            member.ledger().executionTime(number).map(end::minus).filter(it -> !it.isNegative());
        aftermath.check = () -> refusalChecks.judge(refusal, sinceExecution, sinceStall);
      } else if (notesLateLosses && sinceStall.isEmpty() && wasExecutedBy(end, member, number)) {
        aftermath.check = () -> refusalChecks.noteLossAfterTermChange(number, server);
      }
    }
    return answer;
  }

  private boolean wasExecutedBy(Duration time, Member member, int number) {
    return !ledgers.isKilled(member)
        && member.ledger().executionTime(number).filter(it -> it.compareTo(time) <= 0).isPresent();
  }

  long countPendingCalls(int server) {
    return waiting.stream().filter(it -> it.server == server && !it.result.isDone()).count();
  }

  Optional<String> describePendingCall(int server) {
    return waiting.stream()
        .filter(submit -> submit.server == server && !submit.result.isDone())
        .findFirst()
        .map(submit -> "submit(%d) to server %d has not returned".formatted(submit.number, server));
  }

  /** Explains why a server may have mistaken this operation for the one it was waiting for. */
  private String explainMixUp(int number, int server) {
    return waiting.stream()
        .filter(submit -> submit.number == number)
        .findFirst()
        .map(submit ->
            submit.server == server
                ? ", which was submitted to the same server; does submit() check an ID that is"
                    + " unique across calls, terms and restarts?"
                : ", which was submitted to server %d; does submit() check an ID that is unique across servers?"
                    .formatted(submit.server))
        .orElse("");
  }

  private SubmitResult checked(SubmitResult answer, int server, int number, int answeredBefore) {
    if (answer instanceof Done(Object value)) {
      if (!(value instanceof Added(int operationNumber, int place))) {
        throw CheckFailedError.fatal(
            "submit(%d) to server %d did not return the result of doOp", number, server);
      }
      if (operationNumber != number) {
        throw CheckFailedError.unsafe(
            "submit(%d) to server %d returned the result of operation %d%s",
            number, server, operationNumber, explainMixUp(operationNumber, server));
      }
      if (book.placeOf(number) != place) {
        throw CheckFailedError.unsafe(
            "submit(%d) to server %d reported that its operation was executed at"
                + " position %d, but a different operation was executed there",
            number, server, place);
      }
      if (place <= answeredBefore) {
        throw CheckFailedError.unsafe(
            "submit(%d) to server %d was executed at position %d, although the"
                + " operation at position %d had completed before this call began",
            number, server, place, answeredBefore);
      }
      lastAnswered.accumulateAndGet(place, Math::max);
      ledgers.cluster().countOperation();
    }
    return answer;
  }

  Waiting last(int number) {
    return waiting.stream().filter(submit -> submit.number == number).findFirst().orElseThrow();
  }

  boolean returns(Waiting submit, Duration time) throws InterruptedException {
    return Await.byDeadline(ledgers.cluster(), time, submit.result::isDone);
  }

  Optional<SubmitResult> answerOf(int number) {
    Waiting submit = last(number);
    return submit.result.isDone() ? submit.result.join() : Optional.empty();
  }

  Duration durationOf(int number) {
    return last(number).aftermath.duration;
  }

  void checkAllReturn() throws InterruptedException {
    for (Waiting submit : waiting) {
      Duration deadline =
          (ledgers.servers().isRunning(submit.server)
                  ? Requirement.SUBMIT_RETURNS // 5 s by default
                  : Requirement.KILLED_SUBMIT) // 5 s by default
              .limit();
      if (!returns(submit, deadline)) {
        CheckFailedError.fatal(
            "submit(%d) to server %d still has not returned %d s after %s; %s",
            submit.number,
            submit.server,
            deadline.toSeconds(),
            ledgers.servers().isRunning(submit.server)
                ? "all servers were reconnected"
                : "that server was killed",
            ledgers.isExecuted(submit.number)
                ? "the operation was executed"
                : "the operation was not executed");
      }
    }
    waiting.clear();
  }
}
