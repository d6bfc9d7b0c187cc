package labkit.explain.code;

import static labkit.explain.code.FieldValue.BRIEF_LENGTH;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import labkit.explain.code.ObjectHistory.Change;
import labkit.explain.code.ObjectHistory.Part;
import labkit.simulator.fields.Shape;
import labkit.simulator.fields.Shape.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Connects an {@link ObjectHistory} to a selected field that leads to its object, for as long as it
 * does. A field's watches form a tree, whose root has the history of the field itself.
 */
final class Watch {

  /** A call that changes more entries than this is shown as one change to the whole collection. */
  private static final int MAX_LISTED_ENTRIES = 3;

  final FieldRecorder.SelectedField field;
  private final FieldRecorder recorder;
  private final FieldValue value;
  private final ObjectHistory history;
  private final List<Watch> children = new ArrayList<>(0);

  // Where the object is in the parent's. Both are null for the root.
  private final @Nullable Watch parent;
  private final @Nullable Part place;

  Watch(FieldRecorder recorder, FieldRecorder.SelectedField field, ObjectHistory history) {
    this(recorder, field, field.value(), history, null, null);
  }

  private Watch(
      FieldRecorder recorder,
      FieldRecorder.SelectedField field,
      FieldValue value,
      ObjectHistory history,
      @Nullable Watch parent,
      @Nullable Part place) {
    this.recorder = recorder;
    this.field = field;
    this.value = value;
    this.history = history;
    this.parent = parent;
    this.place = place;
    history.watches.add(this);
    history.current.forEach(this::follow);
  }

  boolean isRoot() {
    return parent == null;
  }

  private void follow(Part part) {
    FieldValue inner = value.part(part.content);
    if (part.content != null
        && inner.isOpen()
        && (inner.shape.isMutable || !recorder.previews.isImmutable(inner.object))) {
      children.add(new Watch(recorder, field, inner, recorder.follow(part.content), this, part));
    }
  }

  /** Ends the watch, and those of the objects inside. */
  void discard() {
    children.forEach(Watch::discard);
    recorder.unfollow(history, this);
  }

  /** Follows the new parts, and describes each difference, starting with its path. */
  List<String> onChange(Change change) {
    change.added().forEach(this::follow);
    if (!change.removed().isEmpty()) {
      children.stream().filter(Watch::isReplaced).forEach(Watch::discard);
      children.removeIf(Watch::isReplaced);
    }
    return describe(change).stream().map(it -> path() + it).toList();
  }

  private boolean isReplaced() {
    return place != null && !place.isCurrent();
  }

  private List<String> describe(Change change) {
    List<Part> removed = change.removed();
    List<Part> added = change.added();
    if (value.shape.kind == Kind.SEQUENCE) {
      int first = change.start();
      int last = first + (removed.isEmpty() ? added : removed).size() - 1;
      return difference("[" + first + (last == first ? "" : ".." + last) + "]", removed, added);
    } else if (value.shape.isCollection()
        && Math.max(removed.size(), added.size()) > MAX_LISTED_ENTRIES) {
      return List.of(compare(formatAll(removed), formatAll(added)));
    }
    List<Part> unmatched = new ArrayList<>(removed);
    List<String> differences = new ArrayList<>();
    for (Part part : added) {
      List<Part> old = unmatched.stream().filter(it -> Part.areSame(it.key, part.key)).toList();
      unmatched.removeAll(old);
      differences.addAll(difference(stepTo(part), old, List.of(part)));
    }
    unmatched.forEach(it -> differences.addAll(difference(stepTo(it), List.of(it), List.of())));
    return differences;
  }

  /** Such as {@code [2]: 4 -> 5}; empty if the new parts are as good as the old ones. */
  private List<String> difference(String step, List<Part> removed, List<Part> added) {
    return value.areEquivalent(contentsOf(removed).values(), contentsOf(added).values())
        ? List.of()
        : List.of(step + compare(formatValues(removed), formatValues(added)));
  }

  private static String compare(String before, String after) {
    if (before.isEmpty() || after.isEmpty()) {
      return before.isEmpty() ? ": added " + after : ": removed " + before;
    }
    return ": " + before + " -> " + after + (before.equals(after) ? " (a different object)" : "");
  }

  /** Leaves out a single part's key, which is in its path. */
  private String formatValues(List<Part> parts) {
    return parts.size() == 1
        ? value.part(parts.getFirst().content).format(BRIEF_LENGTH)
        : formatAll(parts);
  }

  private String formatAll(List<Part> parts) {
    return value.formatElements(contentsOf(parts), BRIEF_LENGTH);
  }

  private static Shape.Contents contentsOf(List<Part> parts) {
    return new Shape.Contents(
        parts.stream().map(it -> it.key).toArray(),
        parts.stream().map(it -> it.content).toArray(),
        parts.size());
  }

  /** The way from the field to this object, such as {@code [2].term}. */
  private String path() {
    if (parent == null || place == null) {
      return "";
    }
    boolean isInSet = parent.value.shape.kind == Kind.SET;
    return parent.path() + (isInSet ? "[an element]" : parent.stepTo(place));
  }

  private String stepTo(Part part) {
    return switch (value.shape.kind) {
      case SEQUENCE -> "[" + history.current.indexOf(part) + "]";
      case MAP -> "[" + value.part(part.key).format(BRIEF_LENGTH) + "]";
      case DATA, OBJECT -> part.key instanceof Field key ? "." + key.getName() : "";
      case SET, BOX, SCALAR, OPAQUE -> "";
    };
  }
}
