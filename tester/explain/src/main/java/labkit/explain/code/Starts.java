package labkit.explain.code;

import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Harm;
import labkit.events.OpenQuestion;
import labkit.events.Subject;
import labkit.explain.code.Slice.Visit;
import labkit.timeline.CodeTrace;
import labkit.usercode.UserCode;

/** Chooses the steps that stand for a failure's subject, from which its slices start. */
record Starts(Recording recording, Symptom symptom) {

  /** A step that is always shown, with what makes it matter. */
  record Origin(Visit visit, String remark) {}

  /** A smaller collection explains no failure about size. */
  private static final int MIN_LARGE_SIZE = 50;

  /** Most branches that skip a message do so rightly, so what was sent says more. */
  private static final double NOT_SENT = 0.6;

  /** How many tests a wait's condition may consist of. */
  private static final int MAX_TESTS_OF_WAIT = 4;

  /** The last step at the innermost frame of the exception that the user has source for. */
  Optional<Step> thrower() {
    return Optional.ofNullable(symptom.thrown).stream()
        .flatMap(it -> UserCode.solutionFrames(it.getStackTrace()).stream())
        .flatMap(frame -> recording.last(step -> isAt(step.site, frame)).stream())
        .findFirst();
  }

  /** A site has the first line of its statement, but a frame may have a later one. */
  static boolean isAt(Site site, StackTraceElement frame) {
    int line = frame.getLineNumber();
    return site.method.name.equals(frame.getMethodName())
        && site.line <= line
        && site.method.owner.equals(frame.getClassName().replace('.', '/'))
        && site.method.sites.stream().noneMatch(it -> site.line < it.line && it.line <= line);
  }

  // ---- The failed call

  /** In the call that the failure is about, what returned the result, or else the last test. */
  Optional<Step> decisionOfFailedCall() {
    return Optional.ofNullable(symptom.callEnd)
        .filter(it -> !isPending(it))
        .flatMap(end ->
            end.chain(it -> it.previous)
                .filter(it -> it.site.returnsValue || it.site.isBranch())
                .findFirst()
                .or(() -> Optional.of(end)));
  }

  /** Where the failed call is still waiting, which may be in the handler of its RPC. */
  Optional<Step> waitOfFailedCall() {
    return Optional.ofNullable(symptom.callEnd).filter(Starts::isPending).map(this::followRpc);
  }

  /** The test may call a server on one of its own threads, whose steps belong to no server. */
  private Optional<Integer> calledServer() {
    return symptom.question.subject().call().flatMap(it -> it.receiver().server());
  }

  private static boolean isPending(Step step) {
    return !step.outermostCall().hasReturned;
  }

  private Step followRpc(Step step) {
    return waitingThreads()
        .filter(it -> step.sentRpc != Step.NO_RPC && it.outermostCall().handledRpc == step.sentRpc)
        .findFirst()
        .map(this::followRpc)
        .orElse(step);
  }

  private Stream<Step> waitingThreads() {
    return Stream.concat(symptom.stuckThreads.stream(), symptom.otherThreads.stream());
  }

  /** If the failed call keeps retrying, its last test of a reply from the subject's server. */
  Optional<Step> retryOfFailedCall() {
    return Optional.ofNullable(symptom.callEnd)
        .filter(Starts::isPending)
        .flatMap(end ->
            recording.last(it ->
                it.thread == end.thread
                    && it.number >= end.outermostCall().first.number
                    && it.site.isBranch()
                    && it.sources().anyMatch(from -> isReplyTo(it, from))));
  }

  private boolean isReplyTo(Step reader, Step source) {
    return source.server != reader.server && symptom.involves(source);
  }

  // ---- Lines that are always shown

  /** Lines that explain the failure by themselves, so that any other would only distract. */
  List<Origin> conclusive() {
    return Stream.of(ignoredKill(), takenRegistration(), ignoredReply())
        .filter(it -> !it.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private List<Origin> ignoredReply() {
    return retryOfFailedCall()
        .filter(_ -> symptom.isClerksFault())
        .map(it -> new Origin(new Visit(it), "tested the reply, and sent the request again"))
        .stream()
        .toList();
  }

  /** A call that began after kill(), and whose result depends on nothing that kill() changed. */
  private List<Origin> ignoredKill() {
    Step end = symptom.callEnd;
    if (end == null || calledServer().isEmpty()) {
      return List.of();
    }
    Step first = end.outermostCall().first;
    List<Cell.Write> changes =
        recording.steps.stream()
            .filter(it -> it.number < first.number && calledServer().equals(Optional.of(it.server)))
            .filter(it -> it.call.incarnation == symptom.question.subject().incarnation())
            .flatMap(it -> Stream.ofNullable(it.write))
            .filter(it -> it.isChange() && it.method().isEmpty())
            .filter(it -> it.step().outermostCall().first.site.method.name.equals("kill"))
            .toList();
    List<Step> tests =
        Stream.concat(Stream.of(end), end.sources())
            .flatMap(it -> it.chain(test -> test.guard).skip(1))
            .toList();
    boolean isRead =
        tests.stream()
            .flatMap(it -> Stream.concat(Stream.of(it), it.sources()))
            .flatMap(Step::cellsRead)
            .anyMatch(cell -> changes.stream().anyMatch(it -> it.cell().equals(cell)));
    if (changes.isEmpty() || isRead || tests.isEmpty()) {
      return List.of();
    }
    Cell.Write change = changes.getFirst();
    return List.of(
        new Origin(
            new Visit(end).then(tests.getFirst()),
            "let the call through without reading %s, which %s had set"
                .formatted(change.cell().name(), change.step().site.describeFrom(end.site))));
  }

  /** Another thread has removed or replaced what a waiting call had stored so as to be found. */
  private List<Origin> takenRegistration() {
    Step wait =
        waitOfFailedCall().filter(it -> it.server >= 0 || calledServer().isPresent()).orElse(null);
    if (wait == null) {
      return List.of();
    }
    Step.Call call = wait.outermostCall();
    for (Step own : recording.between(call.first.number, Integer.MAX_VALUE).reversed()) {
      Cell.Write stored = own.write;
      if (stored != null
          && stored.cell().isEntry
          && !stored.method().startsWith("remove")
          && own.site.method.packageName().equals(wait.site.method.packageName())
          && own.worksFor(call::equals)) {
        Optional<Cell.Write> taken =
            stored.cell().firstChangeAfter(own).filter(it -> !it.step().worksFor(call::equals));
        if (taken.isPresent()) {
          Visit registration = new Visit(wait).then(own);
          return List.of(
              new Origin(
                  registration.then(taken.get(), 1),
                  "called %s() on %s, and so changed the entry that the waiting call had stored"
                      .formatted(taken.get().method(), stored.cell().name())),
              new Origin(registration, "the waiting call stored that entry"));
        }
      }
    }
    return List.of();
  }

  /** Of the steps behind a ConcurrentModificationException, the view and what outdated it. */
  List<Origin> staleView(List<Visit> slice) {
    if (!(symptom.thrown instanceof ConcurrentModificationException)) {
      return List.of();
    }
    for (Visit visit : slice) {
      Step step = visit.step();
      Optional<String> view =
          step.site.code.stream()
              .flatMap(it ->
                  it instanceof InvokeInstruction call
                      ? Stream.of(call.name().stringValue())
                      : Stream.empty())
              .filter(ForeignCall::isView)
              .findFirst();
      Optional<Cell.Write> change =
          step.cellsRead()
              .filter(_ -> view.isPresent())
              .flatMap(it -> it.firstChangeAfter(step).stream())
              .filter(it -> !it.method().isEmpty())
              .findFirst();
      if (change.isPresent()) {
        String name = change.get().cell().name();
        return List.of(
            new Origin(
                visit,
                "took %s() of %s, a view that was still in use when %s changed"
                    .formatted(view.orElseThrow(), name, name)),
            new Origin(
                visit.then(change.get(), 1),
                "called %s() on %s, which invalidated that view"
                    .formatted(change.get().method(), name)));
      }
    }
    return List.of();
  }

  /** Lines that the failure itself points to. */
  List<Origin> origins() {
    List<Origin> origins = new ArrayList<>();
    thrower()
        .ifPresent(it ->
            origins.add(
                new Origin(
                    new Visit(it),
                    "the exception came from here"
                        + it.directCaller()
                            .map(from -> ", called from " + from.site.describeFrom(it.site))
                            .orElse(""))));
    Optional<Visit> decision = decisionOfFailedCall().filter(_ -> isDirectCall()).map(Visit::new);
    decision.or(this::producer).ifPresent(it -> origins.add(new Origin(it, "")));
    largestGrowth()
        .ifPresent(it ->
            origins.add(
                new Origin(
                    new Visit(it.step()),
                    "called %s() on %s, which already had %d elements"
                        .formatted(it.method(), it.cell().name(), it.step().size))));
    if (symptom.unwoken != null) {
      Visit wait = new Visit(symptom.unwoken);
      if (symptom.missedChange != null) {
        origins.add(new Origin(wait.then(symptom.missedChange.write(), 1), ""));
      }
      origins.add(new Origin(wait, "a thread began to wait here"));
    }
    return origins;
  }

  /** If a client has got a wrong result, the step that computed it, on whichever thread. */
  private Optional<Visit> producer() {
    Step end = symptom.blamed == null ? decisionOfFailedCall().orElse(null) : symptom.blamed;
    Value value = end == null ? null : end.lastValue;
    if (value == null
        || value.expression.kind != Expression.Kind.RETURN
        || symptom.thrown != null
        || value.step.site.method.packageName().equals("raft/")) {
      return Optional.empty();
    }
    Visit visit = new Visit(value.step);
    if (symptom.isClerksFault()) { // even if it has only passed on what a server had computed
      return Optional.of(visit);
    }
    for (int i = 0;
        i < Value.MAX_CHAIN_LENGTH && value.origin == CodeTrace.Origin.COPY && value.from != null;
        i++) {
      value = value.from;
      Cell.Write write =
          value.expression.kind == Expression.Kind.SET_FIELD ? value.step.write : null;
      visit =
          value.step.equals(visit.step()) ? visit : new Visit(value.step, 1, write, null, visit);
    }
    return value.origin == CodeTrace.Origin.FORGOTTEN ? Optional.empty() : Optional.of(visit);
  }

  /** The latest change to what a line has read, or to what chose it if it has read nothing. */
  static Optional<Visit> lastWriter(Visit reader) {
    Step step = reader.step();
    Step decider = step.isConstantOutcome() && step.guard != null ? step.guard : step;
    return Stream.concat(
            Stream.of(decider), decider.sources().filter(it -> it.call.equals(step.call)))
        .flatMap(it -> it.allInputs().stream())
        .flatMap(it -> Stream.ofNullable(it.write()))
        .filter(it ->
            it.isChange()
                && !it.step().site.method.isConstructor()
                && !it.step().site.isOnLineOf(step.site))
        .max(Comparator.comparingInt(it -> it.step().number))
        .map(it -> reader.then(it, 1));
  }

  /** Whether the failed call involves no other server. */
  boolean isDirectCall() {
    return symptom.callEnd != null
        && symptom.question.subject().call().stream()
            .anyMatch(it -> it.operation() == Subject.Call.NO_OPERATION);
  }

  /** If the solution stores too much, the change to the suspected layer's largest collection. */
  private Optional<Cell.Write> largestGrowth() {
    return recording.steps.stream()
        .takeWhile(_ -> symptom.question.harm() == Harm.SPACE)
        .filter(it -> it.size >= MIN_LARGE_SIZE && symptom.question.isInLayer(it.site))
        .flatMap(it -> Stream.ofNullable(it.write))
        .filter(it -> it.cell().variable != null && it.effect() == Cell.Effect.CHANGES)
        .max(Comparator.comparingInt(it -> it.step().size));
  }

  // ---- The slices

  /** The wrong event or result, the exception, and the change that a waiting thread has missed. */
  void addExact(Slice slice) {
    Stream.concat(Stream.ofNullable(symptom.blamed), decisionOfFailedCall().stream())
        .forEach(it -> slice.add(new Visit(it)));
    origins().forEach(it -> slice.add(it.visit));
    if (symptom.unwoken != null && symptom.missedChange != null) {
      Step change = symptom.missedChange.write().step();
      for (Variable variable : variablesOf(Variable.Kind.SYNCHRONIZER)) {
        slice.addSkips(
            new Visit(symptom.unwoken), variable, change.server, change.number, Integer.MAX_VALUE);
      }
    }
  }

  /**
   * What the failed call and the stuck threads wait on. Unless that call or a single event is the
   * whole subject, also what its servers have and have not sent, and their threads that have ended.
   */
  void addStalled(Slice slice) {
    Optional<Step> wait = waitOfFailedCall();
    wait.ifPresent(it -> addWait(it, slice));
    retryOfFailedCall().ifPresent(it -> slice.add(new Visit(it)));
    symptom.stuckThreads.stream()
        .filter(it -> wait.stream().noneMatch(own -> own.site.method.equals(it.site.method)))
        .forEach(it -> addWait(it, slice));
    boolean isExact =
        symptom.blamed != null || decisionOfFailedCall().or(this::thrower).isPresent();
    if (symptom.stuckSinceNanos.isEmpty() ? isExact : wait.isPresent() && isStuckAboveRaft()) {
      return;
    }
    long sinceNanos = symptom.stuckSinceNanos.orElse(0);
    recording.lastMessages.stream()
        .filter(it -> it.step().nanos >= sinceNanos && symptom.involves(it.step()))
        .filter(it -> symptom.servers.size() < 2 || symptom.servers.contains(it.to()))
        .forEach(it -> slice.add(new Visit(it.step())));
    for (int server : recording.servers()) {
      for (Variable variable : variablesOf(Variable.Kind.INTERFACE)) {
        if (symptom.servers.isEmpty() || symptom.servers.contains(server)) {
          recording
              .skips()
              .between(variable, server, -1, Integer.MAX_VALUE)
              .forEach(it -> slice.add(Visit.ofSkip(it, NOT_SENT, null)));
        }
      }
    }
    // A task that will never run, and a thread that has ended, wait for nothing.
    recording
        .last(it -> symptom.involves(it) && it.write != null && it.write.isCancellation())
        .ifPresent(it -> slice.add(new Visit(it, NOT_SENT, it.write, null, null)));
    endsOfLoops().forEach(it -> slice.add(new Visit(it, NOT_SENT, null, null, null)));
  }

  private boolean isStuckAboveRaft() {
    return symptom.question.holdup().flatMap(OpenQuestion::account).stream()
        .anyMatch(it -> it.kind().isAboveRaft());
  }

  /** Also what other threads have changed, or failed to change, since it last looked. */
  private void addWait(Step step, Slice slice) {
    Visit visit = new Visit(step);
    slice.add(visit);
    for (int i = 0; i <= MAX_TESTS_OF_WAIT; i++) {
      slice.addLaterChanges(
          visit, step.server < 0 ? calledServer().orElse(step.server) : step.server);
      Step guard = visit.step().guard;
      if (guard == null) {
        return;
      }
      visit = visit.then(guard);
    }
  }

  /** For each test at which a thread has left its loop and ended, the last time that one did. */
  private Collection<Step> endsOfLoops() {
    Map<Integer, Step> lastTests = new HashMap<>(); // by thread
    recording.steps.stream()
        .filter(it -> it.site.isBranch())
        .forEach(it -> lastTests.put(it.thread, it));
    return lastTests.values().stream()
        .filter(it -> symptom.involves(it) && !recording.isBeforeRestart(it) && !isPending(it))
        .filter(it -> it.outermostCall().handledRpc == Step.NO_RPC && it.site.method.hasLoop())
        .collect(Collectors.toMap(it -> it.site, it -> it, (a, b) -> a.number > b.number ? a : b))
        .values();
  }

  private List<Variable> variablesOf(Variable.Kind kind) {
    return recording.program.variables.stream().filter(it -> it.kind() == kind).toList();
  }
}
