package labkit.explain.code;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Act;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.explain.code.Clue.Effect;
import labkit.explain.code.Dependences.Input;
import labkit.explain.code.Lead.Role;
import labkit.explain.code.Moments.Moment;
import labkit.explain.code.Moments.Point;
import labkit.timeline.CodeTrace.Origin;
import org.jspecify.annotations.Nullable;

/**
 * Goes from an {@link Act} to the execution that performed it, and collects three facts: where it
 * was done, the condition that let it happen, and where the values behind both were last written.
 * For an omission, it finds the execution that should have acted, and the test that skipped it.
 */
final class ActTracer {

  private static final int MAX_CONDITIONS_FOLLOWED = 3;
  private static final int MAX_NAMES = 4;

  /**
   * Who acted, and when.
   *
   * @param servers the actor, and then the server that it dealt with; empty if it may be any
   * @param moments those up to the act, newest first
   * @param sinceNanos from when on an omitted act was due
   * @param end the number of the first step after the act
   */
  record Scene(List<Integer> servers, List<Moment> moments, long sinceNanos, int end) {}

  private final Recording recording;
  private final Symptom symptom;
  private final Facts facts;

  /** Changes while a clue is followed on another server. */
  private Scene scene;

  private final List<Lead> leads = new ArrayList<>();
  private final List<Input> inputs = new ArrayList<>();

  /** Less direct facts, which follow the writes. */
  private final List<Lead> background = new ArrayList<>();

  private final List<String> remarks = new ArrayList<>();

  /** The step that the previous clue has led to. */
  private @Nullable Step anchor;

  ActTracer(Recording recording, Symptom symptom, Facts facts, Scene scene) {
    this.recording = recording;
    this.symptom = symptom;
    this.facts = facts;
    this.scene = scene;
  }

  /** The executions and their conditions, and then the writes behind them, newest first. */
  List<Lead> leads() {
    Map<Boolean, List<Lead>> writes =
        inputs.stream()
            .sorted(Comparator.comparingInt(it -> -it.write().step.number))
            .collect(
                Collectors.partitioningBy(
                    ActTracer::isInitialValue,
                    Collectors.mapping(this::describe, Collectors.toList())));
    return Stream.of(
            leads,
            writes.getOrDefault(false, List.of()),
            background,
            writes.getOrDefault(true, List.of()))
        .flatMap(List::stream)
        .toList();
  }

  private static boolean isInitialValue(Input input) {
    Step step = input.write().step;
    return step.site.method.isConstructor() && step.call.incarnation == 0;
  }

  /** What the executions reveal besides their lines, as sentences. */
  List<String> remarks() {
    return remarks.stream().distinct().toList();
  }

  private Lead describe(Input input) {
    Value write = input.write();
    String reader = input.reader().site.describeFrom(write.step.site);
    return facts
        .ofChange(write, Role.WROTE, ", which " + reader + " read" + calledFrom(write))
        .before(input.reader());
  }

  private static String calledFrom(Value write) {
    return write
        .step
        .directCaller()
        .filter(it -> it.site.method.packageName().equals(write.step.site.method.packageName()))
        .map(it -> "; called from " + it.site.describeFrom(write.step.site))
        .orElse("");
  }

  ActTracer trace(Act act) {
    Clue.of(act).forEach(this::follow);
    return this;
  }

  private void follow(Clue clue) {
    switch (clue) {
      case Clue.Blamed(List<Point> otherwise) -> {
        if (!traceBlamed()) {
          latest(otherwise, this::isActor).ifPresent(this::traceOutput);
        }
      }
      case Clue.Produced(List<Point> points) ->
          latest(points, this::isActor).ifPresent(this::traceOutput);
      case Clue.PeerProduced(List<Point> points) ->
          latest(points, it -> isActor(it.peer())).ifPresent(this::traceOutput);
      case Clue.Rejected() ->
          latest(
                  List.of(Point.REJECTING_HANDLER, Point.ONE_WAY_REJECTION),
                  it ->
                      isActor(it.peer())
                          && new Standstill(scene.moments).isRejecting(it.server(), it.peer()))
              .ifPresent(this::traceOutput);
      case Clue.Wrote(Effect field) -> traceWrite(field);
      case Clue.Skipped(Effect effect) -> traceOmission(effect);
      case Clue.Tested(Effect field) -> traceTest(field);
      case Clue.Handled(List<Point> points, Effect due) -> traceReaction(points, due);
      case Clue.Ran(Clue.Contract method, Effect due) ->
          lastStep(method::beginsAt)
              .ifPresent(it -> traceReaction(Reaction.of(recording, it), method.describe(), due));
      case Clue.WroteAfter(Clue.Contract method) ->
          lastStep(method::beginsAt).ifPresent(this::traceWritesAfter);
      case Clue.Stored(Point point) ->
          moments(List.of(point), this::isActor).findFirst().ifPresent(this::traceStore);
      case Clue.Blocked() ->
          symptom
              .blockedThreads()
              .filter(it -> isActor(it.server) && it.outermostCall().handledRpc != Step.NO_RPC)
              .min(Comparator.comparingInt(it -> it.number))
              .ifPresent(it -> add(facts.of(it, Role.HANDLED, "a handler is blocked here"), it));
      case Clue.ReaderEnded() -> traceEndOfReader();
      case Clue.TookOver(Effect due) ->
          new Starts(recording, symptom)
              .waitOfFailedCall()
              .flatMap(it -> Reaction.of(recording, it.outermostCall().first).takeOver(recording))
              .ifPresent(it -> traceReaction(it, "the waiting call", due));
      case Clue.AtSender(Point point, Clue there) ->
          moments(List.of(point), this::isActor)
              .findFirst()
              .ifPresent(it -> followOn(List.of(it.peer(), it.server()), List.of(there)));
      case Clue.HeldUp(var finder) ->
          finder
              .apply(new Standstill(scene.moments), scene.servers)
              .forEach(it -> followOn(it.servers(), Clue.of(it.act())));
    }
  }

  private void followOn(List<Integer> servers, List<Clue> clues) {
    Scene own = scene;
    scene = new Scene(servers, own.moments, own.sinceNanos, own.end);
    anchor = null;
    clues.forEach(this::follow);
    scene = own;
  }

  // ---- Finding executions

  private boolean isActor(int server) {
    return scene.servers.isEmpty() || scene.servers.getFirst() == server;
  }

  /** Any replica may act for a Lab 5 group, and the violation may name the shard's next group. */
  private boolean isActor(Moment moment) {
    return switch (moment.point()) {
      case FREEZE_HANDLER, SHARD_REQUEST, SHARD_REPLY -> true;
      case MOVE_HANDLER ->
          scene.servers.stream()
              .limit(1)
              .allMatch(it -> ServerId.groupOf(it) == ServerId.groupOf(moment.server()));
      default -> isActor(moment.server());
    };
  }

  /** Newest first, starting with those that involve the other server. */
  private Stream<Moment> moments(List<Point> points, Predicate<Moment> isWanted) {
    return scene.moments.stream()
        .filter(it -> points.contains(it.point()) && isWanted.test(it))
        .sorted(
            Comparator.comparing((Moment it) -> it.remark().isEmpty())
                .thenComparing(it -> !scene.servers.containsAll(List.of(it.server(), it.peer()))));
  }

  private Optional<Moment> latest(List<Point> points, Predicate<Moment> isWanted) {
    return moments(points, isWanted).filter(it -> it.output() != null).findFirst();
  }

  private Optional<Step> lastStep(Predicate<Step> isWanted) {
    return recording.between(0, scene.end).reversed().stream()
        .filter(it -> isWanted.test(it) && isActor(it.home().server))
        .findFirst();
  }

  // ---- What was done

  /** Adds a line, the condition that let it run, and what both have read. */
  ActTracer add(Lead lead, Step step) {
    leads.add(lead);
    anchor = step;
    inputs.addAll(new Dependences(step).inputs());
    List<Step> conditions = new ArrayList<>(); // the nearest one in each method
    Dependences.conditionsOf(step)
        .filter(it -> !it.isOnSameLineAndCall(step))
        .filter(it -> conditions.stream().noneMatch(known -> known.call.equals(it.call)))
        .limit(MAX_CONDITIONS_FOLLOWED)
        .forEachOrdered(conditions::add);
    // If a line's caller has no test in its way, the call itself is what let it run.
    boolean hasOwnTest = conditions.stream().anyMatch(it -> it.call.equals(step.call));
    callerOf(step)
        .filter(caller -> conditions.stream().noneMatch(it -> it.call.equals(caller.call)))
        .map(it -> describeCall(it, step))
        .ifPresent((hasOwnTest ? background : leads)::add);
    for (Step test : conditions) {
      boolean isNearest = test.equals(conditions.getFirst());
      (isNearest ? leads : background).add(describeCondition(test, step));
      if (isNearest) {
        inputs.addAll(new Dependences(test).inputs());
      }
    }
    return this;
  }

  private Lead describeCondition(Step test, Step allowed) {
    return facts
        .withValues(test, Role.ALLOWED, "this test led to " + allowed.site.describeFrom(test.site))
        .before(allowed);
  }

  private static Optional<Step> callerOf(Step step) {
    return Dependences.lineage(step).stream()
        .filter(it -> !it.site.method.sourceName.equals(step.site.method.sourceName))
        .filter(it -> !it.site.method.isGenerated() && !it.site.method.isConstructor())
        .findFirst();
  }

  private Lead describeCall(Step call, Step allowed) {
    String remark = "this call led to " + allowed.site.describeFrom(call.site);
    return facts.of(call, Role.ALLOWED, remark).before(allowed);
  }

  private boolean traceBlamed() {
    Step step = symptom.blamed;
    Event event = symptom.question.blamed().map(RecordedEvent::event).orElse(null);
    if (step == null || event == null || step.number >= scene.end) {
      return false;
    }
    boolean isSure = symptom.question.violation().stream().allMatch(it -> it.isSure());
    switch (event) {
      case Event.Returned _ -> traceResult(step, "the failing call's result", "the failing call");
      case Event.Answered _, Event.Delivered _ ->
          traceResult(
              step,
              isSure && event instanceof Event.Answered ? "the wrong reply" : "the reply",
              "the handler");
      case Event.Sent _ -> traceOutput(step, Role.VIOLATED, "sent", "the request");
      case Event.Saved _ -> traceOutput(step, Role.VIOLATED, "saved", "the state");
      case Event.Applied it -> traceOutput(step, Role.VIOLATED, "delivered", "entry " + it.index());
      case Event.SnapshotApplied _ -> traceOutput(step, Role.VIOLATED, "delivered", "the snapshot");
      case ContractEvent.SubmitDone _ -> traceOutput(step, Role.VIOLATED, "returned", "the result");
      default -> {
        return false;
      }
    }
    return true;
  }

  void traceOutput(Moment moment) {
    Step step = Objects.requireNonNull(moment.output());
    moment.remark().ifPresent(remarks::add);
    switch (moment.point()) {
      case VOTE_REQUEST -> traceOutput(step, Role.ACTED, "sent", "the vote request");
      case RAFT_REQUEST, SHARD_REQUEST ->
          traceOutput(step, Role.ACTED, "sent", "the request to S" + moment.peer());
      case ONE_WAY_REPLY, ONE_WAY_REJECTION ->
          traceOutput(step, Role.ACTED, "sent", "the reply to S" + moment.peer());
      case SAVE -> traceOutput(step, Role.ACTED, "saved", "the state");
      case ENTRY, SNAPSHOT -> traceOutput(step, Role.ACTED, "delivered", moment.input());
      case SNAPSHOT_CALL -> add(facts.withValues(step, Role.ACTED, "called snapshot()"), step);
      case REFUSAL -> traceOutput(step, Role.ACTED, "returned", "the WrongLeader result");
      default -> traceOutput(step, Role.ACTED, "returned", "the reply to " + moment.input());
    }
  }

  /** For a result that no event records, such as that of getState(). */
  ActTracer traceLastCall(Step end) {
    traceOutput(end, Role.ACTED, "returned", "the result of the test's last call");
    return this;
  }

  private void traceOutput(Step end, Role role, String verb, String output) {
    List<Value> path = Dependences.pathOfOutput(end);
    Step source = path.isEmpty() ? end : path.getLast().step;
    if (source.isOnSameLineAndCall(end)) {
      add(facts.withValues(end, role, verb + " " + output), end);
    } else {
      String remark =
          "produced %s, which %s %s".formatted(output, end.site.describeFrom(source.site), verb);
      add(facts.withValues(source, Role.ACTED, remark).before(end), source);
    }
  }

  /** Starts where a reply or a call's result was computed, rather than where it was returned. */
  ActTracer traceResult(Step end, String result, String returner) {
    if (!end.outermostCall().hasReturned) {
      return this;
    }
    if (!end.site.returnsValue) {
      return end.site.isBranch()
          ? add(facts.withValues(end, Role.DECIDED, returner + " made its last test here"), end)
          : this;
    }
    List<Value> path = symptom.isClerksFault() ? List.of() : Dependences.pathOfOutput(end);
    if (path.isEmpty() || path.getLast().step.isOnSameLineAndCall(end)) {
      return add(facts.withValues(end, Role.RETURNED, returner + " returned here"), end);
    }
    Step source = path.getLast().step;
    String how =
        path.getLast().origin == Origin.COMPUTED || path.getLast().isStored
            ? "computed"
            : "obtained";
    add(facts.withValues(source, Role.COMPUTED, "%s was %s here".formatted(result, how)), source);
    // A line that passes the result on matters only for the test that let it do so.
    for (Value link : path.reversed()) {
      if (link.isStored || link.expression.kind == Expression.Kind.RETURN) {
        Dependences.conditionsOf(link.step)
            .filter(it -> it.call.equals(link.step.call) && !it.call.equals(source.call))
            .findFirst()
            .ifPresent(it -> background.add(describeCondition(it, link.step)));
      }
    }
    return this;
  }

  private void traceWrite(Effect field) {
    Predicate<Value> isWanted = it -> it.variable != null && field.isOn(it.variable);
    lastStep(it ->
            !it.site.effects.isEmpty() && field.isAt(it.site) && it.changes().anyMatch(isWanted))
        .flatMap(it -> it.changes().filter(isWanted).findFirst())
        .ifPresent(it -> add(facts.ofChange(it, Role.WROTE, calledFrom(it)), it.step));
  }

  private void traceWritesAfter(Step first) {
    inputs.stream()
        .filter(it -> it.write().step.number > first.call.last.number)
        .map(this::describe)
        .forEachOrdered(leads::add);
  }

  private void traceStore(Moment moment) {
    Reaction.on(recording, moment.thread(), moment.begin())
        .changes()
        .findFirst()
        .ifPresent(it -> leads.add(facts.ofChange(it, Role.HANDLED, " after " + moment.input())));
  }

  private void traceTest(Effect field) {
    lastStep(step ->
            step.site.isBranch()
                && step.reads().anyMatch(it -> it.variable != null && field.isOn(it.variable)))
        .ifPresent(it ->
            addTest(
                facts.withValues(it, Role.HANDLED, "tested %s here".formatted(nameIn(it, field))),
                it));
  }

  private static String nameIn(Step test, Effect field) {
    return test.reads()
        .flatMap(it -> Stream.ofNullable(it.variable))
        .filter(field::isOn)
        .findFirst()
        .orElseThrow()
        .name();
  }

  private void addTest(Lead lead, Step test) {
    leads.add(lead);
    inputs.addAll(new Dependences(test).inputs());
  }

  // ---- What was not done

  private void traceOmission(Effect effect) {
    int begin = anchor == null ? 0 : anchor.number;
    List<Step> steps =
        recording.between(begin, scene.end).stream()
            .filter(it -> isActor(it.server) && (begin > 0 || it.nanos >= scene.sinceNanos))
            .toList();
    // An earlier commit, say, does not excuse the server from the next one.
    List<Step> sinceLastTime =
        steps.reversed().stream().takeWhile(it -> !effect.isAt(it.site)).toList().reversed();
    if (!addSkip(steps, effect, "") && !(effect.isField() && addSkip(sinceLastTime, effect, ""))) {
      List<Site> sites = recording.program().sites.stream().filter(effect::isAt).toList();
      if (!sites.isEmpty() && sites.stream().allMatch(it -> it.count == 0)) {
        Site site = sites.getFirst();
        String fact =
            "this line %s, but it had not run%s"
                .formatted(effect.describeAt(site), facts.by(recording.endNanos()));
        leads.add(Lead.at(site.place(), Optional.empty(), Role.NEVER_RAN, fact));
        follow(new Clue.Ran(Clue.Contract.RAFT_START, Effect.ANY));
      }
    }
  }

  private void traceEndOfReader() {
    lastStep(it -> Effect.RECEIVE.isAt(it.site))
        .map(Step::outermostCall)
        .filter(it -> it.hasReturned)
        .map(it -> facts.of(it.last, Role.HANDLED, "the reader of the apply channel ended here"))
        .ifPresent(leads::add);
  }

  private boolean addSkip(List<Step> steps, Effect effect, String occasion) {
    Skips.Skipped skip = Skips.nearest(steps, effect::isAt).orElse(null);
    if (skip != null) {
      String remark =
          "%sthis test skipped %s, which %s"
              .formatted(
                  occasion,
                  skip.effect().describeFrom(skip.test().site),
                  effect.describeAt(skip.effect()));
      addTest(
          facts.withValues(skip.test(), Role.SKIPPED, remark).insteadOf(skip.effect()),
          skip.test());
    }
    return skip != null;
  }

  /** The recording may end before the newest input has had its effect. */
  private void traceReaction(List<Point> points, Effect due) {
    List<Moment> all = moments(points, this::isActor).toList();
    Point first =
        points.stream()
            .filter(it -> all.stream().anyMatch(m -> m.point() == it))
            .findFirst()
            .orElse(null);
    Predicate<Moment> isOver =
        it -> it.point().isHandler() || it.nanos() < recording.endNanos() - Recording.MOMENT_NANOS;
    all.stream()
        .filter(it -> it.point() == first || it.point() == Point.SNAPSHOT)
        .filter(isOver)
        .findFirst()
        .ifPresent(it -> {
          Reaction whole = Reaction.on(recording, it.thread(), it.begin());
          Optional<Reaction> handler =
              whole.isHandedOver() || !it.point().isHandler()
                  ? whole.innermostHandler(recording)
                  : Optional.empty();
          traceReaction(handler.orElse(whole), it.input(), due);
          if (handler.isPresent()
              && whole.steps().stream().noneMatch(step -> due.isAt(step.site))) {
            addSkip(whole.steps(), due, "for " + it.input() + ", ");
          }
        });
  }

  /** Shows the test that skipped what was due, or else the last decision and the last change. */
  private void traceReaction(Reaction reaction, String input, Effect due) {
    List<Step> steps = reaction.steps();
    if (steps.isEmpty()) {
      return;
    }
    String occasion = "for " + input + ", ";
    boolean isDone = steps.stream().anyMatch(it -> due.isAt(it.site));
    // A helper that skips the effect may only be one of several ways to it.
    if (!isDone
        && addSkip(steps, due, occasion)
        && leads.getLast().place().getMethodName().equals(steps.getFirst().site.method.name)) {
      return;
    }
    // A constructor, a reader thread and snapshot() all call into other layers.
    String layer = steps.getFirst().site.method.packageName();
    Predicate<Step> isOwn = it -> it.site.method.packageName().equals(layer);
    // What a helper tests and changes is usually bookkeeping.
    Predicate<Step> isInHandler = it -> it.call.equals(steps.getFirst().call);
    List<Value> changes = reaction.changes().filter(it -> isOwn.test(it.step)).toList();
    Optional<Value> change =
        Stream.<Predicate<Step>>of(it -> due.isAt(it.site), isInHandler, isOwn)
            .flatMap(isWanted -> changes.reversed().stream().filter(it -> isWanted.test(it.step)))
            .findFirst();
    Optional<Step> test =
        Stream.of(isInHandler, isOwn)
            .flatMap(it -> steps.reversed().stream().filter(it))
            .filter(Dependences::isDecision)
            .findFirst();
    if (change.isPresent() && due.isAt(change.get().step.site)) {
      add(facts.ofChange(change.get(), Role.HANDLED, " for " + input), change.get().step);
      return;
    }
    Step last =
        steps.reversed().stream()
            .filter(it -> it.call.equals(steps.getFirst().call) && !it.site.isEmpty())
            .findFirst()
            .orElse(steps.getFirst());
    if (test.isPresent()) {
      addTest(
          facts.withValues(test.get(), Role.HANDLED, occasion + "it made this test"), test.get());
    }
    change.ifPresent(it ->
        leads.add(
            facts.ofChange(it, Role.HANDLED, " for " + input + otherNames(reaction, changes, it))));
    if (reaction.changes().findAny().isEmpty() && test.isEmpty()) {
      leads.add(facts.of(last, Role.HANDLED, occasion + "it got this far, and changed no field"));
    } else if (change.stream().noneMatch(it -> it.step.call.equals(last.call))
        && test.stream().noneMatch(it -> it.call.equals(last.call))) {
      leads.add(facts.of(last, Role.HANDLED, occasion + "it got this far"));
    }
  }

  private static String otherNames(Reaction reaction, List<Value> changes, Value shown) {
    List<String> names =
        changes.stream()
            .flatMap(it -> Stream.ofNullable(it.variable))
            .filter(it -> !it.equals(shown.variable))
            .map(Variable::name)
            .distinct()
            .toList();
    if (names.size() > MAX_NAMES
        || (names.isEmpty() && reaction.changes().count() > changes.size())) {
      return "";
    }
    return names.isEmpty()
        ? ", and changed no other field"
        : ", and also changed " + String.join(", ", names);
  }
}
