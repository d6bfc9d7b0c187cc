package labkit.explain.code;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.OpenQuestion;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.explain.code.Lead.Role;
import labkit.timeline.CodeTrace.Origin;
import labkit.usercode.UserCode;

/**
 * Lists the lines that have a known role in a failure. Each method recognizes one kind of failure,
 * and returns nothing for any other. No line is listed because it is merely likely to be wrong.
 */
final class Suspects {

  /** How many tests a wait's condition may consist of. */
  private static final int MAX_TESTS_OF_WAIT = 4;

  private final Recording recording;
  private final Symptom symptom;
  private final Investigation.Question question;
  private final Starts starts;
  private final Facts facts;

  private Suspects(Recording recording, Symptom symptom, boolean showsTimes) {
    this.recording = recording;
    this.symptom = symptom;
    question = symptom.question;
    starts = new Starts(recording, symptom);
    facts = new Facts(showsTimes);
  }

  static List<Lead> leads(Recording recording, Symptom symptom, boolean showsTimes) {
    Suspects all = new Suspects(recording, symptom, showsTimes);
    // The first account that applies is the most specific, and the others show its consequences.
    List<Lead> account =
        Stream.of(
                all.exception(),
                all.deadTask(),
                symptom.heldLocks,
                all.lostWakeup(),
                all.ignoredKill(),
                all.result(),
                all.violation(),
                all.ignoredReply(),
                all.waitingCall())
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse(List.of());
    return Stream.concat(account.stream(), all.stall().stream()).toList();
  }

  /** A service's thread that stalls on its way into Raft is shown at the service's line. */
  private Optional<Lead> stall() {
    return Optional.ofNullable(symptom.stalled)
        .map(step ->
            step.chain(it -> it.caller)
                .takeWhile(it -> it.thread == step.thread)
                .filter(it -> !UserCode.isRaftFrame(it.site.place()))
                .findFirst()
                .orElse(step))
        .map(it -> facts.of(it, Role.STALLED, "a thread was stalled here" + callerOf(it)));
  }

  private static String callerOf(Step step) {
    return step.directCaller()
        .map(it -> ", called from " + it.site.describeFrom(step.site))
        .orElse("");
  }

  // ---- Exceptions

  private List<Lead> exception() {
    Throwable thrown = symptom.thrown;
    if (thrown == null) {
      return List.of();
    }
    String role =
        question.hasThrown() ? "the exception was thrown here" : "the check failed in this call";
    Step step = starts.thrower().orElse(null);
    if (step == null) {
      return starts.throwingFrame().stream()
          .map(it -> Lead.at(it, Optional.empty(), Role.THREW, role))
          .toList();
    }
    return withView(
        facts.withValues(step, Role.THREW, role + callerOf(step)),
        thrown instanceof ConcurrentModificationException
            ? StaleView.behind(step)
            : Optional.empty());
  }

  private List<Lead> deadTask() {
    Step step = symptom.deadTask;
    return step != null
        ? withView(
            facts.withValues(step, Role.TASK_DIED, "the periodic task died here" + callerOf(step)),
            symptom.deadTasksView)
        : List.of();
  }

  private List<Lead> withView(Lead thrower, Optional<StaleView> staleView) {
    List<Lead> leads = new ArrayList<>(List.of(thrower));
    staleView.ifPresent(view -> {
      boolean isLoop = view.taken().site.line == thrower.place().getLineNumber();
      String name = view.change().target();
      if (!isLoop) {
        String role =
            "took %s() of %s, a view that was still in use when %2$s changed"
                .formatted(view.method(), name);
        leads.add(facts.of(view.taken(), Role.TOOK_VIEW, role));
      }
      leads.add(
          facts.ofChange(
              view.change(),
              Role.INVALIDATED_VIEW,
              isLoop ? " while that line was iterating over it" : ", which invalidated that view"));
    });
    return leads;
  }

  // ---- Wrong results and violations

  private Optional<Event> blamedEvent() {
    return question.blamed().map(RecordedEvent::event);
  }

  /** The step behind the first event that was certainly wrong. */
  private Optional<Step> culprit() {
    return Optional.ofNullable(symptom.blamed)
        .filter(_ -> question.blamed().isPresent() && question.holdup().isEmpty())
        .filter(_ -> question.violation().stream().allMatch(Violation::isSure));
  }

  private List<Lead> violation() {
    String action =
        switch (blamedEvent().orElse(null)) {
          case Event.Sent _, Event.Delivered _ -> "sent the request";
          case Event.Applied _ -> "delivered the entry";
          case Event.SnapshotApplied _ -> "delivered the snapshot";
          case Event.Saved _ -> "saved the state";
          case null, default -> "";
        };
    return culprit().stream()
        .filter(it -> !action.isEmpty() && symptom.involves(it))
        .map(it -> facts.withValues(it, Role.VIOLATED, action + " that revealed the violation"))
        .toList();
  }

  /** Where a wrong reply or result was computed, and where the server or the clerk returned it. */
  private List<Lead> result() {
    boolean isReply = blamedEvent().orElse(null) instanceof Event.Answered;
    boolean isResult = blamedEvent().orElse(null) instanceof Event.Returned;
    Step end =
        culprit()
            .filter(it -> isResult || (isReply && symptom.involves(it)))
            .filter(it -> it.outermostCall().hasReturned)
            .or(() -> starts.decisionOfFailedCall().filter(_ -> stuckStage().isEmpty()))
            .orElse(null);
    if (end == null) {
      return List.of();
    }
    if (!end.site.returnsValue) {
      return end.site.isBranch()
          ? List.of(facts.withValues(end, Role.DECIDED, "the failing call made its last test here"))
          : List.of();
    }
    String returned =
        isReply ? "the handler returned the wrong reply here" : "the failing call returned here";
    List<Value> path = symptom.isClerksFault() ? List.of() : pathOfResult(end);
    if (path.isEmpty() || path.getLast().step.isOnSameLineAndCall(end)) {
      return List.of(facts.withValues(end, Role.RETURNED, returned));
    }
    Step source = path.getLast().step;
    String what = isReply ? "the wrong reply" : "the failing call's result";
    String how = path.getLast().origin == Origin.COMPUTED ? "computed" : "obtained";
    List<Lead> leads = new ArrayList<>();
    leads.add(facts.withValues(source, Role.COMPUTED, "%s was %s here".formatted(what, how)));

    Step exit =
        path.stream()
            .map(it -> it.step)
            .filter(it -> it.call.handledRpc != Step.NO_RPC)
            .findFirst()
            .orElse(end);
    // A clerk that only passes on a server's reply has no part in it.
    boolean isClerk = exit.server < 0 && source.server >= 0 && starts.calledServer().isEmpty();
    if (!isClerk && !exit.call.equals(source.call)) {
      leads.add(
          facts.of(
              exit, Role.RETURNED, exit.equals(end) ? returned : "the handler returned it here"));
    }
    return leads;
  }

  /** The returned value, and then each that it was copied from since the call began. */
  private static List<Value> pathOfResult(Step end) {
    int begin = end.outermostCall().first.number;
    List<Value> path = new ArrayList<>();
    Value value = end.lastValue;
    while (value != null && value.step.number >= begin && path.size() < Value.MAX_CHAIN_LENGTH) {
      path.add(value);
      value = value.origin == Origin.COPY ? value.from : null;
    }
    return path;
  }

  /** A call that began after kill(), and whose result depends on nothing that kill() changed. */
  private List<Lead> ignoredKill() {
    Step end = symptom.callEnd;
    Optional<Integer> server = starts.calledServer();
    if (end == null || server.isEmpty()) {
      return List.of();
    }
    List<Value> changes =
        recording.between(0, end.outermostCall().first.number).stream()
            .filter(it -> it.server == server.get())
            .filter(it -> it.call.incarnation == question.subject().incarnation())
            .filter(it -> it.outermostCall().first.site.method.name.equals("kill"))
            .flatMap(Step::changes)
            .filter(it -> it.expression.isAssignment())
            .toList();
    List<Step> tests =
        end.withSources().flatMap(it -> it.chain(test -> test.guard).skip(1)).toList();
    boolean isRead =
        tests.stream()
            .flatMap(Step::withSources)
            .flatMap(Step::cellsRead)
            .anyMatch(cell -> changes.stream().anyMatch(it -> cell.equals(it.cell)));
    if (changes.isEmpty() || isRead || tests.isEmpty()) {
      return List.of();
    }
    Value change = changes.getFirst();
    String role =
        "let the failing call through without reading %s, which %s had set"
            .formatted(change.target(), change.step.site.describeFrom(end.site));
    return List.of(facts.withValues(tests.getFirst(), Role.DECIDED, role));
  }

  // ---- Hangs

  private Optional<Violation> stuckStage() {
    return question.holdup().flatMap(OpenQuestion::account);
  }

  private List<Lead> ignoredReply() {
    String role = "the failing call tested the reply here, and sent the request again";
    return starts.retryOfFailedCall().stream()
        .filter(_ -> symptom.isClerksFault() && !symptom.isCutOff)
        .map(it -> facts.withValues(it, Role.DECIDED, role))
        .toList();
  }

  /** In the order in which they ran. */
  private List<Lead> lostWakeup() {
    Step wait = symptom.lostWakeup.flatMap(LostWakeup::position).orElse(null);
    if (wait == null) {
      return List.of();
    }
    Lead waits =
        starts.waitOfFailedCall().filter(it -> it.thread == wait.thread).isPresent()
            ? waitOfCall(wait)
            : facts.of(
                wait, Role.UNWOKEN, "the thread that was not woken waits here" + callerOf(wait));
    ThreadSteps.MissedChange missed = symptom.lostWakeup.flatMap(LostWakeup::change).orElse(null);
    if (missed == null) {
      return List.of(waits);
    }
    Value change = missed.change();
    if (change.step.number > wait.number) {
      return List.of(
          waits, facts.ofChange(change, Role.CHANGED, ", but the waiting thread was not woken"));
    }
    List<Lead> leads = new ArrayList<>();
    leads.add(facts.withValues(missed.test(), Role.TESTED, "the condition was last tested here"));
    leads.add(facts.ofChange(change, Role.CHANGED, " after that test"));
    signalBefore(wait, missed.test()).ifPresent(leads::add);
    leads.add(waits);
    return leads;
  }

  private Optional<Lead> signalBefore(Step wait, Step test) {
    for (Step step : recording.between(test.number, wait.number).reversed()) {
      Step.ChannelCall call = step.lastCall;
      if (call != null
          && call.isSignal()
          && wait.lastCall != null
          && call.channel().equals(wait.lastCall.channel())) {
        return Optional.of(
            facts.of(
                step,
                Role.SIGNALED,
                "called %s() between that test and the wait".formatted(call.method())));
      }
    }
    return Optional.empty();
  }

  private Lead waitOfCall(Step wait) {
    return facts.of(wait, Role.WAITS, "the failing call waits here" + callerOf(wait));
  }

  private List<Lead> waitingCall() {
    Step wait = starts.waitOfFailedCall().filter(this::holdsUpCall).orElse(null);
    if (wait == null) {
      return List.of();
    }
    List<Lead> leads = new ArrayList<>(takenRegistration(wait));
    if (leads.isEmpty()) {
      lastChangeToCondition(wait)
          .map(it ->
              facts.ofChange(it, Role.CHANGED, ", the last change to what that call waits for"))
          .ifPresent(leads::add);
    }
    leads.addFirst(waitOfCall(wait));
    return leads;
  }

  /**
   * A clerk that keeps retrying only happens to be where it is. A call that waits for a stuck Raft
   * is right to wait.
   */
  private boolean holdsUpCall(Step wait) {
    boolean isInServer = wait.server >= 0 || starts.calledServer().isPresent();
    boolean waitsForRaft =
        stuckStage().filter(it -> !it.kind().isAboveRaft()).isPresent()
            && !UserCode.isRaftFrame(wait.site.place());
    boolean isBlocked =
        recording.isLongAgo(wait)
            || (isInServer
                && recording.isLongAgo(wait.outermostCall().first)
                && symptom.waitingThreads().anyMatch(wait::equals));
    return isBlocked && !waitsForRaft && !symptom.isCutOff;
  }

  /** Another thread has removed or replaced what the waiting call had stored so as to be found. */
  private List<Lead> takenRegistration(Step wait) {
    Step.Call call = wait.outermostCall();
    for (Step own : recording.between(call.first.number, Integer.MAX_VALUE).reversed()) {
      Value stored =
          own.changes()
              .filter(it -> it.key != null && !it.expression.isAssignment() && !it.isRemoval())
              .findFirst()
              .orElse(null);
      if (stored != null
          && own.site.method.packageName().equals(wait.site.method.packageName())
          && own.worksFor(call::equals)) {
        Optional<Value> taken =
            Objects.requireNonNull(stored.cell)
                .firstChangeAfter(own)
                .filter(it -> !it.step.worksFor(call::equals));
        if (taken.isPresent()) {
          return List.of(
              facts.of(own, Role.REGISTERED, "that call stored its entry in " + stored.target()),
              facts.ofChange(taken.get(), Role.CHANGED, ", which took that entry away"));
        }
      }
    }
    return List.of();
  }

  /** What something else has changed during the call, of the cells that keep the wait going. */
  private static Optional<Value> lastChangeToCondition(Step wait) {
    Step.Call call = wait.outermostCall();
    Stream<Step> tests =
        wait.chain(it -> it.guard)
            .limit(MAX_TESTS_OF_WAIT + 1)
            .filter(it -> it.equals(wait) || it.site.isInLoopWith(wait.site));
    Contents awaited = wait.lastCall == null ? null : wait.lastCall.channel().values;
    return Stream.concat(
            tests.flatMap(Step::cellsRead), Stream.ofNullable(awaited).map(it -> it.whole))
        .flatMap(cell -> cell.lastChange().stream())
        .filter(it -> !it.isSignal() && it.step.number > call.first.number)
        .max(Comparator.comparingInt(it -> it.step.number))
        .filter(it -> !it.step.worksFor(call::equals));
  }
}
