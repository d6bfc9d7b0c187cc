package labkit.explain.code;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.events.Act;
import labkit.events.OpenQuestion;
import labkit.events.Violation;
import labkit.explain.code.ActTracer.Scene;
import labkit.explain.code.Lead.Role;
import labkit.explain.code.Moments.Point;
import labkit.usercode.UserCode;

/**
 * Lists the lines that have a known role in a failure. Each method recognizes one kind of failure,
 * and returns nothing for any other. No line is listed because it is merely likely to be wrong.
 */
final class Suspects {

  /** How many tests a wait's condition may consist of. */
  private static final int MAX_TESTS_OF_WAIT = 4;

  /** Half a screen of 24 by 120 characters, less the indentation. */
  private static final int MAX_ROWS = 12;

  private static final int FACT_COLUMNS = 112;

  private static final int MAX_LINES_OF_WRONG_WRITE = 3;

  private final Recording recording;
  private final Symptom symptom;
  private final Investigation.Question question;
  private final Starts starts;
  private final Facts facts;

  private final List<String> remarks = new ArrayList<>();

  Suspects(Recording recording, Symptom symptom, Facts facts) {
    this.recording = recording;
    this.symptom = symptom;
    this.facts = facts;
    question = symptom.question;
    starts = new Starts(recording, symptom);
  }

  /** The most direct first, and no more than fit on a screen. Call this once. */
  List<Lead> leads() {
    List<Lead> all = new ArrayList<>(wrongWrite());
    all.addAll(changedCommand());
    // The first account that applies is the most specific, and the others show its consequences.
    Stream.<Supplier<List<Lead>>>of(
            this::deadTask,
            this::exception,
            () -> symptom.heldLocks,
            this::lostWakeup,
            this::ignoredKill,
            this::headline,
            this::checkedAct,
            this::getter,
            this::result,
            this::ignoredReply,
            this::waitingCall,
            this::rejectedMessage,
            this::lastCall)
        .map(Supplier::get)
        .filter(it -> !it.isEmpty())
        .findFirst()
        .ifPresent(all::addAll);
    return Stream.concat(fit(all).stream(), stall().stream()).toList();
  }

  /** What {@link #leads} has found out besides the lines, as sentences. */
  List<String> remarks() {
    return remarks;
  }

  /** A line that only supports another is left out if it is listed already, or there is no room. */
  private static List<Lead> fit(List<Lead> all) {
    List<Lead> kept = new ArrayList<>();
    int rows = 0;
    for (Lead lead : all) {
      boolean isOptional = lead.isSupporting();
      if (isOptional && kept.stream().anyMatch(it -> isSameLine(it, lead))) {
        continue;
      }
      rows += 1 + Math.ceilDiv(lead.fact().length(), FACT_COLUMNS);
      if (!isOptional || rows <= MAX_ROWS) {
        kept.add(lead);
      }
    }
    return kept;
  }

  private static boolean isSameLine(Lead one, Lead other) {
    return one.place().getLineNumber() == other.place().getLineNumber()
        && one.place().getClassName().equals(other.place().getClassName());
  }

  /** A service's thread that stalls on its way into Raft is shown at the service's line. */
  private Optional<Lead> stall() {
    return Optional.ofNullable(symptom.stalled)
        .map(step ->
            step.callers()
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
    Lead thrower = facts.withValues(step, Role.THREW, role + callerOf(step));
    Optional<StaleView> view =
        thrown instanceof ConcurrentModificationException
            ? StaleView.behind(step)
            : Optional.empty();
    if (view.isPresent()) {
      return withView(thrower, view);
    }
    // A violation before the exception is its cause, but any other only interprets it.
    boolean isConsequence =
        question.blamed().isPresent() && question.violation().filter(Violation::isSure).isPresent();
    List<Lead> leads = new ArrayList<>(isConsequence ? headline() : List.of());
    ActTracer tracer = tracer(List.of(step.server)).add(thrower, step);
    question.act().ifPresent(tracer::trace);
    if (Clue.Effect.DO_OP.isAt(step.site)) { // a check in the test's state machine has failed
      tracer.trace(Act.ANSWERED_AFTER_RECOVERY);
    }
    leads.addAll(leadsOf(tracer));
    leads.addAll(isConsequence ? List.of() : headline());
    return leads;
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

  private ActTracer tracer(List<Integer> servers) {
    return new ActTracer(
        recording, symptom, facts, new Scene(servers, symptom.moments, 0, Integer.MAX_VALUE));
  }

  private List<Lead> leadsOf(ActTracer tracer) {
    remarks.addAll(tracer.remarks());
    return tracer.leads();
  }

  /** The write, and the nearest tests or calls that led to it. */
  private List<Lead> wrongWrite() {
    return symptom.wrongWrite.stream()
        .filter(it -> it.place().number < symptom.blamedEnd)
        .flatMap(it -> {
          Step write = it.place();
          String remark = "the first wrong write: " + it.text() + callerOf(write);
          return tracer(List.of())
              .add(facts.of(write, Role.MISWROTE, remark), write)
              .leads()
              .stream()
              .filter(lead -> lead.role() != Role.WROTE)
              .limit(MAX_LINES_OF_WRONG_WRITE);
        })
        .toList();
  }

  private List<Lead> changedCommand() {
    ChangedCommands.Change change = symptom.changedCommand.orElse(null);
    if (change == null) {
      return List.of();
    }
    remarks.add(change.describe());
    Lead lead =
        facts.ofChange(
            change.write(),
            Role.CHANGED_COMMAND,
            ", and so changed entry %d's command".formatted(change.index()));
    ActTracer tracer = tracer(List.of(change.write().step.server));
    return tracer.add(lead, change.write().step).leads();
  }

  /** The acts of the report's first violation, and of the stage at which work has stopped. */
  private List<Lead> headline() {
    return Stream.concat(question.violation().stream(), stuckStage().stream())
        .distinct()
        .flatMap(it -> actOf(it).stream())
        .toList();
  }

  private List<Lead> actOf(Violation violation) {
    Act act = violation.kind().act();
    List<Lead> leads = new ArrayList<>();
    if (violation.kind().isMissingReply() || act == Act.RETRIED) {
      leads.addAll(ignoredReply());
      leads.addAll(leads.isEmpty() ? waitingCall() : List.of());
      leads.addAll(leads.isEmpty() && act == Act.RETRIED ? retryingCall() : List.of());
    }
    List<Integer> servers =
        Stream.concat(violation.servers().stream(), violation.subjects().servers().stream())
            .distinct()
            .toList();
    boolean isBlamed = question.violation().equals(Optional.of(violation));
    Step blamed = isBlamed ? symptom.blamed : null;
    if (blamed != null && servers.contains(blamed.server) && violation.kind().isSymptom()) {
      servers = List.of(blamed.server); // each of several may have done it, and this one did
    }
    Scene scene =
        isBlamed && symptom.blamedEnd < Integer.MAX_VALUE
            ? new Scene(servers, symptom.momentsAtBlamed, 0, symptom.blamedEnd)
            : new Scene(servers, symptom.moments, violation.sinceNanos(), Integer.MAX_VALUE);
    leads.addAll(leadsOf(new ActTracer(recording, symptom, facts, scene).trace(act)));
    return leads;
  }

  /** A check that fails right after a getter is about that, and not about the call before it. */
  private List<Lead> getter() {
    ThreadSteps.Getter getter = symptom.getter;
    if (getter == null || question.violation().isPresent()) {
      return List.of();
    }
    List<Lead> leads = new ArrayList<>();
    Step end = symptom.callEnd;
    Value write = getter.write();
    String field = getter.field().name();
    if (end != null && (write == null || write.step.number < end.outermostCall().first.number)) {
      String call = facts.errands().describeFailingCall().orElse("the last call");
      String remark = "%s returned here without setting %s, which the test then read";
      leads.add(facts.of(end, Role.RETURNED, remark.formatted(call, field)));
    }
    if (write != null) {
      leads.add(facts.ofChange(write, Role.WROTE, ", the value that the test read"));
    }
    return leads;
  }

  /** Where the result of the call that failed a check was computed. */
  private List<Lead> result() {
    if (question.violation().isEmpty() && question.blamed().isPresent()) {
      return leadsOf(tracer(List.of()).trace(Act.ANSWERED));
    }
    return starts
        .decisionOfFailedCall()
        .filter(_ -> stuckStage().isEmpty())
        .map(it ->
            tracer(List.of()).traceResult(it, "the failing call's result", "the failing call"))
        .map(this::leadsOf)
        .orElse(List.of());
  }

  /** What the failed check says that the solution did, or failed to do. */
  private List<Lead> checkedAct() {
    return question.act().map(it -> leadsOf(tracer(symptom.servers).trace(it))).orElse(List.of());
  }

  /** The test's own service has failed on the message that it has just received from Raft. */
  private List<Lead> rejectedMessage() {
    return symptom.moments.stream()
        .filter(it -> it.thread() == symptom.failingThread && it.output() != null)
        .filter(it -> it.point() == Point.ENTRY || it.point() == Point.SNAPSHOT)
        .filter(it -> recording.endNanos() - it.nanos() <= Recording.MOMENT_NANOS)
        .findFirst()
        .map(received -> {
          ActTracer tracer = tracer(List.of(received.server()));
          tracer.traceOutput(received);
          return leadsOf(received.point() == Point.SNAPSHOT ? tracer.trace(Act.COMPACTED) : tracer);
        })
        .orElse(List.of());
  }

  /** The test has failed after a call that no event records, such as getState(). */
  private List<Lead> lastCall() {
    return recording
        .last(it -> it.thread == symptom.failingThread)
        .filter(_ -> question.violation().isEmpty() && stuckStage().isEmpty())
        .filter(it -> it.site.returnsValue && it.outermostCall().hasReturned)
        .map(it -> leadsOf(tracer(List.of()).traceLastCall(it)))
        .orElse(List.of());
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
        .flatMap(it ->
            tracer(List.of()).add(facts.withValues(it, Role.DECIDED, role), it).leads().stream())
        .toList();
  }

  /** Where a clerk's loop has got to, and the test that keeps it there. */
  private List<Lead> retryingCall() {
    return Optional.ofNullable(symptom.callEnd)
        .filter(it -> !it.outermostCall().hasReturned && !symptom.isCutOff)
        .map(it ->
            tracer(List.of())
                .add(facts.of(it, Role.DECIDED, "the failing call has got this far"), it)
                .leads())
        .orElse(List.of());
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
    // The change may have come between the read and the rest of the test.
    Step read =
        missed
            .test()
            .withSources()
            .flatMap(it -> it.chain(part -> part.previous).limit(MAX_TESTS_OF_WAIT))
            .filter(it -> it.number < change.step.number)
            .findFirst()
            .orElse(missed.test());
    leads.add(
        facts.withValues(read, missed.test(), Role.TESTED, "the condition was last tested here"));
    leads.add(facts.ofChange(change, Role.CHANGED, " after that test"));
    signalBefore(wait, read).ifPresent(leads::add);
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
