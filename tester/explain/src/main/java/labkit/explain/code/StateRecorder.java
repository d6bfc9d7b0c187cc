package labkit.explain.code;

import java.util.ArrayList;
import java.util.List;
import labkit.explain.code.ObjectHistory.Part;
import labkit.timeline.CodeTrace.Shape;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an {@link ObjectHistory} for each server, clerk and shown collection, and for the objects
 * that those refer to. It looks at an object again after each change, so it needs to know nothing
 * about what a call does.
 */
final class StateRecorder {
  /** Ends a linked list. */
  private static final int MAX_DEPTH = 6;

  /** The number of the newest step on any thread. */
  int now;

  private final ValueStore store;

  StateRecorder(ValueStore store) {
    this.store = store;
  }

  /** Null if the object never changes, or the kit cannot look inside it. */
  @Nullable ObjectHistory follow(@Nullable Object object, int server) {
    return follow(object, server, MAX_DEPTH);
  }

  private @Nullable ObjectHistory follow(@Nullable Object object, int server, int depth) {
    Shape shape = object == null || depth == 0 ? null : store.previews.shapeOf(object);
    if (object == null || shape == null) {
      return null;
    }
    Contents contents = store.contentsOf(object, server);
    // A library completes its own futures unseen.
    if (contents.history == null && (shape != Shape.FUTURE || contents.creation != null)) {
      contents.history = new ObjectHistory(object, shape);
      update(contents.history, null, server, depth);
    }
    return contents.history;
  }

  /** The step may have changed this object, or the collection of which it is a view. */
  void onChanged(@Nullable Object object, Step step) {
    Contents contents = store.findContents(object, step.server);
    if (contents != null && contents.history != null) {
      update(contents.history, step, step.server, MAX_DEPTH);
    }
  }

  private void update(ObjectHistory history, @Nullable Step writer, int server, int depth) {
    Object object = history.object.get();
    if (object == null) {
      return;
    }
    List<Part> unmatched = new ArrayList<>(history.current.reversed());
    List<Part> parts = new ArrayList<>();
    for (Previews.Entry entry : store.previews.entriesOf(object, history.shape)) {
      int match = unmatched.size() - 1;
      while (match >= 0 && !unmatched.get(match).holds(entry)) {
        match--;
      }
      parts.add(
          match >= 0
              ? unmatched.remove(match)
              : new Part(entry, itemOf(entry.content(), server, depth), writer, parts.size(), now));
    }
    unmatched.forEach(part -> part.until = now);
    history.current = parts;
    List<Part> past = history.past;
    past.addAll(unmatched);
    if (!past.isEmpty() && past.get(past.size() / 2).until < now - Recorder.MAX_STEPS) {
      past.subList(0, past.size() / 2).clear();
    }
  }

  private @Nullable Object itemOf(@Nullable Object content, int server, int depth) {
    ObjectHistory history = follow(Previews.unwrap(content), server, depth - 1);
    return history != null ? history : store.previews.ofLastingParts(content);
  }
}
