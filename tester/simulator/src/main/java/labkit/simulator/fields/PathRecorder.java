package labkit.simulator.fields;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.UserCode;
import labkit.events.Caller;
import labkit.events.ThreadPosition;
import labkit.simulator.fields.CodeSites.Site;
import labkit.simulator.hooks.PathHooks;
import org.jspecify.annotations.Nullable;

/**
 * Records which fields each condition in a solution reads, and how it turns out. Together with the
 * {@link FieldRecorder}'s writes, that shows which fields keep a stage from completing.
 */
public final class PathRecorder implements PathHooks.Listener {

  /** A loop that reads without testing anything must not fill the heap. */
  private static final int MAX_READS_PER_CONDITION = 8;

  private static final int MAX_CONDITIONS = 50_000;

  private final FieldRecorder fields;
  private final CodeSites sites;
  private final Supplier<RunningThread> runningThread;
  private final List<Condition> conditions = new ArrayList<>();
  public final LoopExits exits = new LoopExits();
  public final LastActions actions = new LastActions();

  public PathRecorder(
      FieldRecorder fields, CodeSites sites, Supplier<RunningThread> runningThread) {
    this.fields = fields;
    this.sites = sites;
    this.runningThread = runningThread;
  }

  @Override
  public void onStep(PathHooks.Step step, @Nullable Object object, int number) {
    RunningThread thread = runningThread.get();
    ThreadPath path = thread.path();
    if (step == PathHooks.Step.FALL_THROUGH) {
      path.onFallThrough();
      return;
    }
    path.endTest();
    switch (step) {
      case CONDITION_LINE, FALL_THROUGH -> path.reads.clear();
      case FIELD_READ -> onFieldRead(path, object, sites.get(number).name());
      case ELEMENT_READ -> onElementRead(path, object, number);
      case BRANCH -> onBranch(path, number);
      case ENTRY -> onEntry(thread, sites.get(number));
      case RETURN -> onReturn(thread, sites.get(number));
      case WAKING_CALL -> onWakingCall(thread, number);
      case NEW_REQUEST ->
          messages().onRequestBuilt(fields.rpcs.actor(thread), sites.get(number).name());
    }
  }

  public MessageTrails messages() {
    return fields.rpcs.trails;
  }

  private void onEntry(RunningThread thread, Site site) {
    long nanos = fields.nowNanos();
    thread.path().trails.onEntry(site, nanos);
    actions.onEntry(thread, site);
    if (site.method().hasLoop()) {
      exits.onEntry(thread, site.place(), nanos);
    }
  }

  private void onReturn(RunningThread thread, Site site) {
    long nanos = fields.nowNanos();
    actions.onReturn(thread, site, nanos);
    thread.path().trails.onReturn(site);
    if (site.method().hasLoop()) {
      exits.onReturn(thread, site, nanos);
    }
  }

  private void onWakingCall(RunningThread thread, int number) {
    Site site = sites.get(number);
    WakingCall kind = WakingCall.named(site.name()).orElseThrow();
    if (kind == WakingCall.SIGNAL) {
      thread.path().trails.onSignal(site);
    } else {
      actions.onCall(thread, kind, number, site, fields.nowNanos());
    }
  }

  private void onFieldRead(ThreadPath path, @Nullable Object owner, String name) {
    for (RecordedField field : fields.fieldsOf(owner)) {
      if (field.variable.field().equals(name)) {
        Variable variable = field.variableAt(Variable.WHOLE_FIELD);
        if (path.reads.size() < MAX_READS_PER_CONDITION && !path.reads.contains(variable)) {
          path.reads.add(variable);
        }
        return;
      }
    }
  }

  private static void onElementRead(ThreadPath path, @Nullable Object array, int index) {
    for (int i = 0; i < path.reads.size(); i++) {
      Variable read = path.reads.get(i);
      if (read.index == Variable.WHOLE_FIELD && read.field.hasElement(array, index)) {
        path.reads.set(i, read.field.variableAt(index));
      }
    }
  }

  private void onBranch(ThreadPath path, int site) {
    path.trails.onBranch(sites.get(site), fields.nowNanos());
    if (path.reads.isEmpty()) {
      return;
    }
    Condition condition = conditionAt(site, List.copyOf(path.reads));
    path.reads.clear();
    path.beginTest(new ThreadPath.Test(condition, fields.nowNanos(), fields.changeCount()));
  }

  private Condition conditionAt(int site, List<Variable> variables) {
    List<Condition> known = variables.getFirst().conditions;
    for (Condition condition : known) {
      if (condition.site == site) {
        condition.variables = variables;
        return condition;
      }
    }
    if (conditions.size() == MAX_CONDITIONS) { // most belong to short-lived objects
      conditions.sort(Comparator.comparingLong(it -> it.lastTestNanos));
      conditions.subList(0, MAX_CONDITIONS / 2).clear();
    }
    known.add(new Condition(site, sites.get(site).place(), variables));
    conditions.add(known.getLast());
    return known.getLast();
  }

  // ---- Findings

  /**
   * Describes each flag that a stage's code has kept testing, and that has stayed set while the
   * stage was stuck. The one that was set closest to that time comes first.
   */
  public Stream<String> describeRaisedFlags(Predicate<ThreadPosition> stage, long sinceNanos) {
    return testedSince(stage, sinceNanos)
        .filter(it -> it.variables.getLast().isRaisedFlag())
        .filter(it ->
            it.variables.getLast().lastWriteElsewhere().isPresent()
                || it.lastOtherwiseNanos != Condition.NEVER)
        .filter(it -> isUnchanged(it.variables.getLast(), sinceNanos))
        .sorted(Comparator.comparingLong(it -> distance(it, sinceNanos)))
        .flatMap(it ->
            describe(it, List.of(it.variables.getLast()))
                .map(line -> line + describeReset(it.variables.getLast())));
  }

  private static String describeReset(Variable flag) {
    return flag.lastWriteElsewhere()
        .map(it -> "; it was last cleared " + it.whenAndWhere())
        .orElse("; it has never been cleared");
  }

  /**
   * Describes the conditions in a stage's code that have gone only one way since it stopped. Those
   * in a main loop come first, and among them the one that last went the other way closest to that
   * time.
   */
  public Stream<String> describeClosedConditions(Predicate<ThreadPosition> stage, long sinceNanos) {
    return testedSince(stage, sinceNanos)
        .filter(it -> it.lastOtherwiseNanos < settledNanos(sinceNanos))
        .filter(it -> it.isInMainLoop || it.lastOtherwiseNanos != Condition.NEVER)
        .sorted(
            Comparator.comparing((Condition it) -> !it.isInMainLoop)
                .thenComparing(it -> it.lastOtherwiseNanos == Condition.NEVER)
                .thenComparingLong(it -> distance(it, sinceNanos)))
        .flatMap(it ->
            describe(
                it,
                it.variables.stream()
                    .filter(variable -> !variable.isRaisedFlag()) // those have their own line
                    .filter(variable ->
                        variable.lastWrite().isPresent() && isUnchanged(variable, sinceNanos))
                    .toList()));
  }

  private Stream<Condition> testedSince(Predicate<ThreadPosition> stage, long sinceNanos) {
    return conditions.stream()
        .filter(
            it -> it.lastTestNanos >= sinceNanos && !it.variables.getFirst().field.isDiscarded())
        .filter(it -> isPartOf(stage, it.variables.getFirst().field.server, it.place));
  }

  static boolean isPartOf(
      Predicate<ThreadPosition> stage, Optional<Caller> server, StackTraceElement... frames) {
    return ThreadPosition.of(
            server.map(Caller::number).orElse(Caller.TESTER),
            ThreadPosition.Activity.RUNNING,
            frames,
            /* holdsWantedLock= */ false)
        .filter(stage)
        .isPresent();
  }

  /** Work that was under way when a stage stopped may still change fields until this time. */
  private long settledNanos(long sinceNanos) {
    return sinceNanos + (fields.nowNanos() - sinceNanos) / 2;
  }

  private boolean isUnchanged(Variable variable, long sinceNanos) {
    return variable.lastWrite().map(Write::nanos).orElse(0L) < settledNanos(sinceNanos);
  }

  /** How far from a moment the condition last changed its outcome, or else one of its inputs. */
  private static long distance(Condition condition, long nanos) {
    if (condition.lastOtherwiseNanos != Condition.NEVER) {
      return Math.abs(condition.lastOtherwiseNanos - nanos);
    }
    return condition.variables.stream()
        .flatMap(variable -> variable.lastWrite().stream())
        .mapToLong(write -> Math.abs(write.nanos() - nanos))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  static Stream<String> describe(Condition condition, List<Variable> variables) {
    String location = UserCode.describeMethod(condition.place);
    return variables.stream()
        .filter(it -> !it.isConstant())
        .map(it -> "%s tests %s, which %s".formatted(location, it.name(), it.describeValue()));
  }
}
