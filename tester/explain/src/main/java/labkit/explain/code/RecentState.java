package labkit.explain.code;

import static labkit.explain.code.ObjectHistory.SUMMARY;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import labkit.explain.code.ObjectHistory.Change;
import labkit.explain.code.ObjectHistory.Part;
import labkit.simulator.fields.Shape;
import org.apache.commons.lang3.ArrayUtils;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the recent past of each server, clerk and shown collection for the Code view, and of the
 * objects that those refer to.
 */
final class RecentState extends StateRecorder {

  /** Ends a linked list. */
  private static final int MAX_DEPTH = 6;

  private static final int MAX_ELEMENTS = 30;

  RecentState(Program program) {
    super(program, new Previews(program, /* maxScalars= */ 7, /* maxOthers= */ 2));
  }

  /** Null if the object never changes, or the kit cannot look inside it. */
  @Nullable ObjectHistory follow(@Nullable Object object) {
    return follow(object, MAX_DEPTH);
  }

  private @Nullable ObjectHistory follow(@Nullable Object object, int depth) {
    if (object == null || depth == 0 || !(previews.canFollow(object) || isOwnFuture(object))) {
      return null;
    }
    ObjectHistory history = findHistory(object);
    if (history == null) {
      history = addHistory(object);
      update(history, null, depth);
    }
    return history;
  }

  /** A library completes its own futures unseen. */
  private boolean isOwnFuture(Object object) {
    Contents contents =
        object.getClass().equals(CompletableFuture.class) ? shadowOf(object).values : null;
    return contents != null && contents.creation != null;
  }

  @Override
  Shape.@Nullable Contents read(Object object, Shape shape) {
    if (shape.kind == Shape.Kind.OPAQUE && object instanceof Future<?> future) {
      Future.State state = future.state();
      Object outcome = state == Future.State.SUCCESS ? future.resultNow() : state;
      return new Shape.Contents(new Object[] {SUMMARY}, new Object[] {outcome}, 1);
    }
    Shape.Contents parts =
        shape.read(object, shape.isCollection() ? MAX_ELEMENTS : Integer.MAX_VALUE);
    if (parts == null || !shape.isCollection()) {
      return parts;
    }
    int size = parts.size();
    @Nullable Object[] keys =
        shape.kind == Shape.Kind.SEQUENCE
            ? IntStream.range(size - parts.values().length, size).boxed().toArray()
            : parts.keys();
    return new Shape.Contents(
        ArrayUtils.addFirst(keys, SUMMARY), ArrayUtils.addFirst(parts.values(), size), size);
  }

  @Override
  void update(ObjectHistory history, @Nullable Step writer) {
    update(history, writer, MAX_DEPTH);
  }

  private void update(ObjectHistory history, @Nullable Step writer, int depth) {
    Change change = reread(history, writer);
    for (Part part : change.added()) {
      ObjectHistory inner = follow(Previews.unwrap(part.content), depth - 1);
      part.item = inner != null ? inner : previews.ofLastingParts(part.content);
    }
    List<Part> past = history.past;
    past.addAll(change.removed());
    if (!past.isEmpty() && past.get(past.size() / 2).until < now - Recorder.MAX_STEPS) {
      past.subList(0, past.size() / 2).clear();
    }
  }
}
