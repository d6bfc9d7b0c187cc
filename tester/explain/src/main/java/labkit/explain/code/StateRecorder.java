package labkit.explain.code;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import labkit.events.Caller;
import labkit.explain.code.Heap.Shadow;
import labkit.explain.code.ObjectHistory.Change;
import labkit.explain.code.ObjectHistory.Part;
import labkit.simulator.fields.Shape;
import labkit.simulator.hooks.StepHooks;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link ObjectHistory}s up to date. It reads an object again after each write or call that
 * may have changed it, so it needs to know nothing about what the call does. A subclass decides
 * which objects to follow, and what to keep of their changes. It needs no lock, because only one
 * simulated thread runs at a time.
 */
abstract class StateRecorder {

  /** Enough for nested loops, and for those of other threads. */
  private static final int MAX_ITERATED_MAPS = 16;

  final Program program;
  final Previews previews;
  final Heap heap = new Heap();

  /** The number of the newest step on any thread, if steps are recorded. */
  int now;

  /** Whether the run has ended. What an experiment does afterward is not part of it. */
  boolean isOver;

  /** Kept rather than thrown, or it would pass for the solution's exception. */
  @Nullable Throwable error;

  /** An entry does not say whose it is, so its {@code setValue} may change any of these. */
  private final Deque<Shadow> iteratedMaps = new ArrayDeque<>();

  StateRecorder(Program program, Previews previews) {
    this.program = program;
    this.previews = previews;
  }

  /** The parts of the object that its history should have; null if it cannot be read now. */
  abstract Shape.@Nullable Contents read(Object object, Shape shape);

  /** The step, if steps are recorded, may have changed the object. */
  abstract void update(ObjectHistory history, @Nullable Step writer);

  /** Called before that many comparisons. */
  void spend(int comparisons) {}

  boolean isRecording() {
    return !isOver && error == null;
  }

  /** Anything that looks inside the solution's objects must run here, or it may change the run. */
  final void inspect(Runnable inspection) {
    try {
      if (isRecording()) {
        StepHooks.runUnobserved(inspection);
      }
    } catch (RuntimeException | LinkageError e) {
      error = e;
    }
  }

  /** The owner is null for a static field. */
  final Shadow shadowOf(@Nullable Object owner) {
    return heap.of(owner, Caller.TESTER); // only a Persister's depends on the server
  }

  final @Nullable Shadow findShadow(@Nullable Object owner) {
    return heap.find(owner, Caller.TESTER);
  }

  /** Null if the object has never been followed. */
  final @Nullable ObjectHistory findHistory(Object object) {
    Shape shape = program.shapes.of(object);
    for (ObjectHistory history : shadowOf(object).histories) {
      if (history.object.refersTo(object) && history.shape.equals(shape)) {
        return history;
      }
    }
    return null;
  }

  /** The history has no parts until it is {@linkplain #reread read}. */
  final ObjectHistory addHistory(Object object) {
    ObjectHistory history = new ObjectHistory(object, program.shapes.of(object));
    shadowOf(object).histories.add(history);
    return history;
  }

  final void updateAll(Shadow shadow, @Nullable Step writer) {
    for (int i = 0; i < shadow.histories.size(); i++) { // an update may add one
      update(shadow.histories.get(i), writer);
    }
  }

  /** Makes the history's current parts match its object. */
  final Change reread(ObjectHistory history, @Nullable Step writer) {
    Object object = history.object.get();
    Shape.Contents fresh = object == null ? null : read(object, history.shape);
    if (fresh == null) {
      return Change.NONE;
    }
    List<Part> known = history.current;
    int start = 0;
    int oldEnd = known.size();
    int end = fresh.values().length;
    spend(end);
    while (start < oldEnd && start < end && known.get(start).holds(fresh, start)) {
      start++;
    }
    while (start < oldEnd && start < end && known.get(oldEnd - 1).holds(fresh, end - 1)) {
      oldEnd--;
      end--;
    }
    if (start == oldEnd && start == end) {
      return Change.NONE;
    }
    List<Part> outdated = known.subList(start, oldEnd);
    List<Part> unmatched = new ArrayList<>(outdated.reversed());
    List<Part> parts = new ArrayList<>();
    List<Part> added = new ArrayList<>();
    for (int i = start; i < end; i++) {
      // A part with a key may only have moved, as it does when a hash table grows.
      Part part = fresh.keys()[i] == null ? null : removeMatch(unmatched, fresh, i);
      if (part == null) {
        part = new Part(fresh, i, writer, now);
        added.add(part);
      }
      parts.add(part);
    }
    outdated.clear();
    outdated.addAll(parts);
    unmatched.forEach(part -> part.until = now);
    return new Change(start, unmatched.reversed(), added);
  }

  private @Nullable Part removeMatch(List<Part> parts, Shape.Contents fresh, int place) {
    for (int i = parts.size() - 1; i >= 0; i--) {
      spend(1);
      if (parts.get(i).holds(fresh, place)) {
        return parts.remove(i);
      }
    }
    return null;
  }

  private void onIterated(Shadow map) {
    iteratedMaps.remove(map);
    iteratedMaps.addFirst(map);
    if (iteratedMaps.size() > MAX_ITERATED_MAPS) {
      iteratedMaps.removeLast();
    }
  }

  /** Tells the recorder which objects one call of one method changes. */
  abstract static class Frame implements StepHooks.Frame {

    private final StateRecorder state;

    /** The followed objects that the write or call in progress may change. */
    private final List<Shadow> targets = new ArrayList<>(0);

    /** The collection of which the call in progress returns a view, such as an iterator. */
    private @Nullable Shadow viewed;

    Frame(StateRecorder state) {
      this.state = state;
    }

    /** Null if steps are not recorded. */
    abstract @Nullable Step current();

    @Override
    public void write(@Nullable Object owner, @Nullable Object value, int field) {
      addIfFollowed(state.findShadow(owner));
    }

    @Override
    public void writeElement(@Nullable Object array, int index, @Nullable Object value) {
      addIfFollowed(array == null ? null : state.findShadow(array));
    }

    @Override
    public void mayChange(Object object) {
      addIfFollowed(state.findShadow(object));
    }

    @Override
    public void call(@Nullable Object[] operands, int number) {
      ForeignCall call = state.program.calls.get(number);
      for (int position : call.mutated()) {
        Object operand = position < operands.length ? operands[position] : null;
        addIfFollowed(operand == null ? null : state.findShadow(operand));
      }
      Object receiver = operands[0];
      viewed = receiver != null && call.returnsView() ? state.findShadow(receiver) : null;
      if (viewed != null && !viewed.histories.isEmpty() && call.name().equals("entrySet")) {
        state.onIterated(viewed);
      } else if (receiver instanceof Map.Entry && !call.mutated().isEmpty()) {
        state.iteratedMaps.forEach(this::addTarget);
      }
    }

    @Override
    public void returned(@Nullable Object result) {
      if (viewed != null && result != null && Heap.hasIdentity(result)) {
        state.heap.alias(result, viewed);
      }
      viewed = null;
    }

    private void addIfFollowed(@Nullable Shadow shadow) {
      if (shadow != null && !shadow.histories.isEmpty()) {
        addTarget(shadow);
      }
    }

    void addTarget(Shadow shadow) {
      targets.add(shadow);
    }

    @Override
    public void beforeYield() {
      if (!targets.isEmpty()) {
        state.inspect(() -> targets.forEach(it -> state.updateAll(it, current())));
      }
    }

    @Override
    public void changed() {
      beforeYield();
      targets.clear();
    }
  }
}
