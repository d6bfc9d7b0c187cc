package labkit.explain.fields;

import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.FieldChange;
import labkit.events.FieldChange.Kind;
import labkit.events.FieldHistory;
import labkit.events.LogLine;
import labkit.events.RecordedEvent;
import labkit.simulator.Inspection;
import labkit.simulator.fields.FieldQuery.Stop;
import labkit.simulator.fields.RunningThread;
import labkit.simulator.fields.SolutionOutline;
import labkit.simulator.hooks.ChangeHooks;
import org.jspecify.annotations.Nullable;

/**
 * Records the changes to the selected fields in one run, from its first event to its verdict. It
 * needs no lock, because only one simulated thread runs at a time.
 */
public final class FieldRecorder implements ChangeHooks.Listener {

  private static final int MAX_FRAMES_SHOWN = 4;
  private static final int MAX_FRAMES_SEARCHED = 32;
  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  /** For a value that a decoder or a static initializer set, where no hook saw the write. */
  private static final String SET_EARLIER = " (set earlier, and first seen here)";

  private final FieldSelection selection;
  private final Budget budget = new Budget();
  private final Mirrors mirrors;
  private final RecordedObjects objects;
  private final RpcContexts rpcs = new RpcContexts();
  private final RetainedChanges changes = new RetainedChanges();
  private final List<RecordedEvent> lifecycle = new ArrayList<>();
  private final List<String> notes;

  private @Nullable EventLog log;
  private long lastEvent;
  private long nowNanos;
  private int changeCount;
  private OptionalLong stoppedAtNanos = OptionalLong.empty();
  private boolean hasReachedStop;

  /** {@code notes} says what is already known to be missing from the history. */
  public FieldRecorder(FieldSelection selection, List<String> notes) {
    this.selection = selection;

    this.notes = new ArrayList<>(notes);
    mirrors = new Mirrors(selection, budget);
    objects = new RecordedObjects(mirrors);
  }

  /** Called on the thread that records the event. */
  public void onEvent(EventLog source, RecordedEvent entry) {
    log = source;
    lastEvent = entry.number();
    Event event = entry.event();
    rpcs.onEvent(event, Inspection.runningThread());
    if (event instanceof Event.Started) {
      lifecycle.add(entry);
    } else if (event instanceof Event.Crashed || event instanceof Event.Exited) {
      lifecycle.add(entry);
      objects.onServerStopped(event.laneServer().orElseThrow());
    }
  }

  @Override
  public boolean mayTrack(Class<?> type) {
    return objects.mayInclude(type) || mirrors.mayInclude(type);
  }

  @Override
  public boolean onUse(ChangeHooks.Use use, @Nullable Object object, String method) {
    if (log == null || !log.isOn()) {
      return false;
    }
    nowNanos = log.nowNanos();
    boolean hadReachedStop = hasReachedStop;
    try {
      budget.spend(Budget.PER_HOOK);
      dispatch(use, object, method);
    } catch (Budget.ExceededException e) {
      stopRecording(e.getMessage() + "; name fewer fields, or one server");
    } catch (RuntimeException e) { // it must not reach the solution, which might swallow it
      stopRecording("of an internal error in the lab kit: " + e);
    }
    return hasReachedStop && !hadReachedStop;
  }

  private void dispatch(ChangeHooks.Use use, @Nullable Object object, String method) {
    RunningThread thread = Inspection.runningThread();
    Optional<Object> used = Optional.ofNullable(object);
    switch (use) {
      case ACCESS -> used.ifPresent(it -> onAccess(it, thread));
      case CHANGE -> used.ifPresent(it -> onChange(it, thread));
      case ENTER -> rpcs.onEnter(method, thread);
      case MESSAGE ->
          used.ifPresent(
              it -> rpcs.onMessage(it, method, thread).ifPresent(rpc -> reach(Stop.Kind.RPC, rpc)));
      case REPLY -> used.ifPresent(it -> rpcs.onReply(it, method, thread));
      case CALL_RESULT -> used.ifPresent(it -> rpcs.onCallResult((Optional<?>) it, thread));
    }
  }

  private void onAccess(Object object, RunningThread thread) {
    List<RecordedField> fields = objects.find(object);
    if (fields == null) {
      fields = objects.add(object, thread);
      fields.forEach(field -> add(Kind.DEFAULT_VALUE, field, "", List.of(), thread));
    }
    for (RecordedField field : fields) {
      field
          .refresh()
          .ifPresent(
              difference -> record(Kind.ASSIGNMENT, field, difference + SET_EARLIER, thread));
    }
  }

  private void onChange(Object object, RunningThread thread) {
    List<RecordedField> fields = objects.find(object);
    if (fields != null) {
      for (RecordedField field : fields) {
        field.refresh().ifPresent(difference -> record(Kind.ASSIGNMENT, field, difference, thread));
      }
    }
    for (Mirror mirror : mirrors.affectedBy(object, rpcs.actor(thread))) {
      mirror
          .refresh()
          .forEach(difference -> record(Kind.CONTENTS, mirror.field, difference, thread));
    }
  }

  private void record(Kind kind, RecordedField field, String difference, RunningThread thread) {
    budget.spend(Budget.PER_CHANGE);
    List<StackFrame> stack =
        STACK.walk(frames -> frames.filter(this::isInSolution).limit(MAX_FRAMES_SEARCHED).toList());
    add(kind, field, difference, stack, thread);
    reach(Stop.Kind.CHANGE, changeCount);
  }

  private void add(
      Kind kind,
      RecordedField field,
      String difference,
      List<StackFrame> stack,
      RunningThread thread) {
    FieldChange change =
        new FieldChange(
            kind,
            kind == Kind.DEFAULT_VALUE ? 0 : ++changeCount,
            lastEvent,
            nowNanos,
            field.server.orElseGet(() -> rpcs.actor(thread)),
            field.variable,
            difference,
            field.valueText(),
            describe(stack).intern(),
            rpcs.describe(thread, stack));
    changes.add(change);
  }

  private boolean isInSolution(StackFrame frame) {
    return selection.solution.contains(SolutionOutline.internalName(frame.getDeclaringClass()));
  }

  private static String describe(List<StackFrame> stack) {
    return stack.stream()
        .limit(MAX_FRAMES_SHOWN)
        .map(frame ->
            methodName(frame) + "(" + frame.getFileName() + ":" + frame.getLineNumber() + ")")
        .collect(Collectors.joining(" < "));
  }

  private static String methodName(StackFrame frame) {
    String name = frame.getMethodName();
    if (name.equals("<init>")) {
      return "new " + frame.getDeclaringClass().getSimpleName();
    }
    return name.contains("$") ? "lambda" : name; // or the bridge of a method reference
  }

  private void reach(Stop.Kind kind, long number) {
    hasReachedStop |= new Stop(kind, number).equals(selection.query.stop());
  }

  private void stopRecording(String reason) {
    ChangeHooks.setChangeListener(null);
    stoppedAtNanos = OptionalLong.of(nowNanos);
    notes.add("recording stopped at " + LogLine.time(nowNanos).strip() + ", because " + reason);
  }

  public FieldHistory history() {
    List<String> allNotes = new ArrayList<>(notes);
    changes.note().ifPresent(allNotes::add);
    Stop stop = selection.query.stop();
    if (stop != null && !hasReachedStop) {
      allNotes.add(
          switch (stop.kind()) {
            case CHANGE -> "STOP had no effect, because there is no change " + stop.number();
            case RPC ->
                "STOP had no effect, because RPC #%d was not seen to reach a handler in your code"
                    .formatted(stop.number());
          });
    }
    return new FieldHistory(
        changes.inOrder(), lifecycle, objects.numberedTypes, stoppedAtNanos, allNotes);
  }
}
