package labkit.explain.code;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.FieldChange;
import labkit.events.FieldChange.Kind;
import labkit.events.LogLine;
import labkit.events.RecordedEvent;
import labkit.explain.code.FieldFrame.Context;
import labkit.explain.code.FieldFrame.Rpc;
import labkit.explain.code.Heap.Shadow;
import labkit.explain.code.ObjectHistory.Change;
import labkit.explain.fields.FieldSelection;
import labkit.simulator.Inspection;
import labkit.simulator.fields.FieldQuery;
import labkit.simulator.fields.FieldQuery.Selector;
import labkit.simulator.fields.FieldQuery.Stop;
import labkit.simulator.fields.RunningThread;
import labkit.simulator.fields.Shape;
import labkit.simulator.fields.SolutionOutline;
import labkit.simulator.hooks.Hooks;
import labkit.simulator.hooks.StepHooks;
import labkit.timeline.FieldHistory;
import org.apache.commons.lang3.function.Failable;
import org.jspecify.annotations.Nullable;

/**
 * Keeps every change to the fields that {@code FIELD=} selects, from a run's first event to its
 * verdict. It records no steps, so its cost depends on the fields rather than on the run's length.
 */
public final class FieldRecorder extends StateRecorder implements StepHooks.Listener {

  private static final int MAX_FRAMES_SHOWN = 4;

  /** For a value that a decoder or a static initializer set, where no hook saw the write. */
  private static final String SET_EARLIER = " (set earlier, and first seen here)";

  private static final String DIVERGED =
      "the run went differently when it was repeated to record fields; use -twice to find out why";

  /**
   * One object's field.
   *
   * @param server empty if it is static or belongs to a client
   * @param isNamed false if only {@code all} selects it
   */
  record SelectedField(FieldChange.Variable variable, Optional<Caller> server, boolean isNamed) {}

  /**
   * One lifetime of a server, or all the clients together. An object belongs to the one that
   * created it, even if a test's thread changes it later.
   */
  private static final class Scope {
    final @Nullable Object host;
    final Optional<Caller> server;
    final Map<String, Integer> instanceCounts = new HashMap<>();
    final List<Watch> watches = new ArrayList<>();
    boolean hasStopped;

    Scope(@Nullable Object host, Optional<Caller> server) {
      this.host = host;
      this.server = server;
    }
  }

  private final FieldSelection selection;
  private final @Nullable Stop stop;
  private final Budget budget = new Budget();
  private final RetainedChanges changes = new RetainedChanges();
  private final List<RecordedEvent> lifecycle = new ArrayList<>();
  private final Map<Long, Rpc> undelivered = new HashMap<>();
  private final Scope clients = new Scope(null, Optional.empty());
  private final List<Scope> servers = new ArrayList<>();
  private final Set<String> classesWithWatches = new HashSet<>();
  private final Set<String> numberedTypes = new HashSet<>();

  private @Nullable EventLog log;
  private long lastEvent;
  private long nowNanos;
  private int changeCount;
  private boolean isCatchingUp;
  private boolean hasReachedStop;
  private boolean wasSameRun;

  private FieldRecorder(Program program, FieldSelection selection, @Nullable Stop stop) {
    super(program, new Previews(program, /* maxScalars= */ 30, /* maxOthers= */ 6));
    this.selection = selection;
    this.stop = stop;
  }

  /**
   * Returns what happens to the selected fields in a run.
   *
   * @param replay repeats the run, and returns whether it went the same way as before
   */
  public static FieldHistory record(FieldQuery query, BooleanSupplier replay) {
    FieldSelection selection = new FieldSelection(query);
    FieldRecorder recorder =
        new FieldRecorder(
            new Program(selection.solution, Program.Detail.FIELDS), selection, query.stop());
    Runnable run = () -> recorder.wasSameRun = replay.getAsBoolean();
    if (!StepRecording.tryRun(recorder.program, recorder, recorder::onEvent, run)) {
      return FieldHistory.empty(List.of("your classes could not be instrumented to record fields"));
    }
    return recorder.wasSameRun ? recorder.history() : FieldHistory.empty(List.of(DIVERGED));
  }

  @Override
  public StepHooks.Frame enter(int method, @Nullable Object[] arguments) {
    return new FieldFrame(this, program.methods.get(method), arguments);
  }

  @Override
  public StepHooks.Frame current() {
    FieldFrame top = Context.running().top;
    return top == null ? StepHooks.Frame.UNRECORDED : top;
  }

  @Override
  boolean isRecording() {
    if (log == null || !log.isOn() || !Hooks.isActive() || !super.isRecording()) {
      return false;
    }
    nowNanos = log.nowNanos();
    return true;
  }

  /** Called on the thread that records the event. */
  private void onEvent(EventLog source, RecordedEvent entry) {
    log = source;
    lastEvent = entry.number();
    Context thread = Context.running();
    switch (entry.event()) {
      case Event.Sent sent -> {
        thread.lastSent = Rpc.of(sent);
        undelivered.put(sent.rpc(), thread.lastSent); // it may arrive after its caller has given up
      }
      case Event.Delivered delivered -> thread.served = undelivered.remove(delivered.rpc());
      case Event.Redelivered again -> thread.served = Rpc.of(again.copy());
      case Event.Answered _ -> {
        thread.served = null;
        thread.hasEnteredHandler = false;
      }
      case Event.Called called -> thread.client = called.client();
      case Event.Returned _ -> thread.client = Caller.TESTER;
      case Event.Started _ -> lifecycle.add(entry);
      case Event.Crashed _, Event.Exited _ -> {
        lifecycle.add(entry);
        onServerStopped(Caller.server(entry.event().laneServer().orElseThrow()));
      }
      default -> {}
    }
  }

  // ---- Finding the selected fields

  /** The owner is null for a static field, and {@code declarer} is its class's internal name. */
  void beforeAccess(@Nullable Object owner, String declarer, boolean isInConstructor) {
    if (!selection.hasFieldsOf(declarer)) {
      return;
    }
    Shadow shadow = shadowOf(owner);
    if (owner == null ? !classesWithWatches.contains(declarer) : !shadow.isSettled) {
      inspect(() -> {
        if (owner == null) {
          watchStaticFields(declarer);
        } else {
          watchFields(owner);
        }
        shadow.isSettled = !isInConstructor;
        catchUp(shadow);
      });
    }
  }

  /** A constructor that only copies its arguments has no hooks, so its caller makes the changes. */
  void onCreated(Object object) {
    if (selection.hasFieldsOf(SolutionOutline.internalName(object.getClass()))) {
      inspect(() -> {
        watchFields(object);
        updateAll(shadowOf(object), null);
      });
    }
  }

  private void watchStaticFields(String declarer) {
    classesWithWatches.add(declarer);
    Class<?> type = Failable.get(() -> Class.forName(declarer.replace('/', '.')));
    Stream<Field> statics =
        Shape.readableFields(type).filter(field -> Modifier.isStatic(field.getModifiers()));
    statics.forEach(it -> watch(type, it, clients, SolutionOutline.simpleName(declarer), 0));
  }

  private void watchFields(Object object) {
    Shadow shadow = shadowOf(object);
    Scope scope = shadow.hasWatchedFields ? null : runningScope();
    shadow.hasWatchedFields = true;
    if (scope != null && !scope.hasStopped) {
      String type = SolutionOutline.simpleName(SolutionOutline.internalName(object.getClass()));
      int instance = scope.instanceCounts.merge(type, 1, Integer::sum);
      Shape.instanceFields(object.getClass())
          .forEach(field -> watch(object, field, scope, type, instance));
    }
  }

  /** If the field is selected, starts its history with its default value, whatever it holds now. */
  private void watch(Object holder, Field field, Scope scope, String type, int instance) {
    FieldChange.Variable variable = new FieldChange.Variable(type, instance, field.getName());
    Caller owner = scope.server.orElse(Caller.client(Caller.TESTER));
    List<Selector> selectors =
        selection.selectorsOf(field).stream()
            .filter(selector -> variable.isStatic() || selector.includes(owner))
            .toList();
    if (selectors.isEmpty()) {
      return;
    }
    if (instance > 1) {
      numberedTypes.add(type);
    }
    boolean isNamed = selectors.stream().anyMatch(it -> it.field() != null || it.type() != null);

    @Nullable Object[] initial = {Array.get(Array.newInstance(field.getType(), 1), 0)};
    ObjectHistory history = new ObjectHistory(holder, new Shape(field));
    history.current.add(
        new ObjectHistory.Part(new Shape.Contents(new Object[] {field}, initial, 1), 0, null, now));
    budget.replaceValues(0, 1);
    shadowOf(variable.isStatic() ? null : holder).histories.add(history);
    scope.watches.add(new Watch(this, new SelectedField(variable, scope.server, isNamed), history));
    add(Kind.DEFAULT_VALUE, scope.watches.getLast(), "");
  }

  @SuppressWarnings("ReferenceEquality")
  private Scope runningScope() {
    RunningThread thread = Inspection.runningThread();
    if (thread.server().isEmpty()) {
      return clients;
    }
    for (Scope scope : servers.reversed()) {
      if (scope.host == thread.host()) {
        return scope;
      }
    }
    Caller server = Caller.server(thread.server().getAsInt());
    onServerStopped(server); // its previous lifetime, if any
    servers.add(new Scope(thread.host(), Optional.of(server)));
    return servers.getLast();
  }

  /** Ignores a stopped server's objects from now on, although its threads may still wind down. */
  private void onServerStopped(Caller server) {
    for (Scope scope : servers) {
      if (scope.server.equals(Optional.of(server)) && error == null) {
        scope.hasStopped = true;
        scope.watches.forEach(Watch::discard);
        scope.watches.clear();
      }
    }
  }

  // ---- Following their values

  /** Returns the object's history, which is up to date as long as it has a {@link Watch}. */
  ObjectHistory follow(Object reference) {
    Object object = program.shapes.unwrap(reference);
    ObjectHistory known = findHistory(object);
    ObjectHistory history = known != null ? known : addHistory(object);
    if (!shadowOf(reference).histories.contains(history)) {
      shadowOf(reference).histories.add(history);
    }
    if (history.watches.isEmpty()) {
      budget.replaceValues(0, reread(history, null).added().size());
    }
    return history;
  }

  void unfollow(ObjectHistory history, Watch watch) {
    history.watches.remove(watch);
    if (history.watches.isEmpty()) {
      budget.replaceValues(history.current.size(), 0);
      history.current.clear();
    }
  }

  @Override
  Shape.@Nullable Contents read(Object object, Shape shape) {
    budget.spend(Budget.PER_READ);
    return shape.read(object, Budget.MAX_VALUES + 1);
  }

  @Override
  void spend(int comparisons) {
    budget.spend(comparisons);
  }

  /** Records what has changed unseen, so that the next change is not blamed for it. */
  void catchUp(Shadow shadow) {
    isCatchingUp = true;
    updateAll(shadow, null);
    isCatchingUp = false;
  }

  @Override
  void update(ObjectHistory history, @Nullable Step writer) {
    Change change = history.watches.isEmpty() ? Change.NONE : reread(history, writer);
    if (change.removed().isEmpty() && change.added().isEmpty()) {
      return;
    }
    budget.replaceValues(change.removed().size(), change.added().size());
    for (Watch watch : List.copyOf(history.watches)) {
      for (String difference : watch.onChange(change)) {
        Kind kind = watch.isRoot() ? Kind.ASSIGNMENT : Kind.CONTENTS;
        add(kind, watch, difference + (isCatchingUp ? SET_EARLIER : ""));
        reach(Stop.Kind.CHANGE, changeCount);
      }
    }
  }

  private void add(Kind kind, Watch watch, String difference) {
    budget.spend(Budget.PER_CHANGE);
    Context thread = Context.running();
    Caller actor =
        Inspection.runningThread().server().stream()
            .mapToObj(Caller::server)
            .findFirst()
            .orElse(Caller.client(thread.client));
    changes.add(
        new FieldChange(
            kind,
            kind == Kind.DEFAULT_VALUE ? 0 : ++changeCount,
            lastEvent,
            nowNanos,
            watch.field.server.orElse(actor),
            watch.field.variable,
            difference,
            watch.formatField(),
            kind == Kind.DEFAULT_VALUE ? "" : describeStack().intern(),
            thread.describeRpc()));
  }

  private String describeStack() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .filter(it -> program.contains(it.getClassName().replace('.', '/')))
                .limit(MAX_FRAMES_SHOWN)
                .map(it -> methodName(it) + "(" + it.getFileName() + ":" + it.getLineNumber() + ")")
                .collect(Collectors.joining(" < ")));
  }

  private static String methodName(StackFrame frame) {
    String name = frame.getMethodName();
    if (name.equals("<init>")) {
      return "new " + SolutionOutline.simpleName(frame.getClassName().replace('.', '/'));
    }
    return name.contains("$") ? "lambda" : name; // or the bridge of a method reference
  }

  /** Makes the running thread call the debugger at its next hook, if {@code STOP=} asks for it. */
  void reach(Stop.Kind kind, long number) {
    if (!hasReachedStop && new Stop(kind, number).equals(stop)) {
      hasReachedStop = true;
      Context.running().mustStop = true;
    }
  }

  private FieldHistory history() {
    List<String> notes = new ArrayList<>();
    for (String name : program.oversizedClasses) {
      notes.add(
          "changes made by %s are missing or misplaced, because one of its methods is too large"
              .formatted(name.replace('/', '.')));
    }
    if (error != null) {
      String reason =
          error instanceof Budget.ExceededException
              ? error.getMessage() + "; name fewer fields, or one server"
              : "of an internal error in the lab kit: " + error;
      notes.add("recording stopped at " + LogLine.time(nowNanos).strip() + ", because " + reason);
    }
    changes.note().ifPresent(notes::add);
    if (stop != null && !hasReachedStop) {
      notes.add(
          switch (stop.kind()) {
            case CHANGE -> "STOP had no effect, because there is no change " + stop.number();
            case RPC ->
                "STOP had no effect, because RPC #%d was not seen to reach a handler in your code"
                    .formatted(stop.number());
          });
    }
    OptionalLong stoppedAtNanos = error == null ? OptionalLong.empty() : OptionalLong.of(nowNanos);
    return new FieldHistory(changes.inOrder(), lifecycle, numberedTypes, stoppedAtNanos, notes);
  }
}
