package labkit.explain.code;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import labkit.events.OneLine;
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

  private static final int MAX_LISTED_VALUES = 10;
  private static final int MAX_DEPTH = 8;
  private static final int MAX_DEPTH_SHOWN = 6;
  private static final int BRIEF_LENGTH = 110;
  private static final int FULL_LENGTH = 600;

  final FieldRecorder.SelectedField field;
  private final FieldRecorder recorder;

  private final ObjectHistory history;

  /** Helpers usually point back to their server, so a helper within another is not opened. */
  private final boolean opensHelpers;

  private final List<Watch> children = new ArrayList<>(0);

  // Where the object is in the parent's. Both are null for the root.
  private final @Nullable Watch parent;
  private final @Nullable Part place;

  Watch(FieldRecorder recorder, FieldRecorder.SelectedField field, ObjectHistory history) {
    this(recorder, field, history, null, null);
  }

  private Watch(
      FieldRecorder recorder,
      FieldRecorder.SelectedField field,
      ObjectHistory history,
      @Nullable Watch parent,
      @Nullable Part place) {
    this.recorder = recorder;
    this.field = field;

    this.history = history;
    this.parent = parent;
    this.place = place;
    opensHelpers = parent == null || (parent.opensHelpers && history.shape.kind != Kind.OBJECT);
    history.watches.add(this);
    history.current.forEach(this::follow);
  }

  boolean isRoot() {
    return parent == null;
  }

  private void follow(Part part) {
    Object inner = part.content == null ? null : recorder.program.shapes.unwrap(part.content);
    if (part.content != null && inner != null && canChange(inner) && isOpen(inner)) {
      children.add(new Watch(recorder, field, recorder.follow(part.content), this, part));
    }
  }

  private boolean canChange(Object inner) {
    Shape shape = recorder.program.shapes.of(inner);
    return shape.kind != Kind.SCALAR
        && shape.kind != Kind.OPAQUE
        && (shape.isMutable || !recorder.previews.isImmutable(inner));
  }

  private boolean isOpen(Object inner) {
    int depth = 0;
    for (Watch outer = this; outer != null; outer = outer.parent) {
      if (++depth > MAX_DEPTH || outer.history.object.refersTo(inner)) {
        return false;
      }
    }
    return inner instanceof byte[] bytes
        ? bytes.length <= Previews.MAX_BYTES
        : !isHelper(inner) || mayOpenHelperIn(inner);
  }

  private boolean isHelper(@Nullable Object object) {
    return recorder.program.shapes.of(object).kind == Kind.OBJECT;
  }

  /** {@code all} lists the fields of a field's helper separately. */
  private boolean mayOpenHelperIn(@Nullable Object content) {
    return opensHelpers && !(isRoot() && !field.isNamed() && isHelper(content));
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
    if (history.shape.kind == Kind.SEQUENCE) {
      int first = change.start();
      int last = first + (removed.isEmpty() ? added : removed).size() - 1;
      return difference("[" + first + (last == first ? "" : ".." + last) + "]", removed, added);
    } else if (history.shape.isCollection()
        && Math.max(removed.size(), added.size()) > MAX_LISTED_ENTRIES) {
      return List.of(compare(formatValues(removed, ""), formatValues(added, "")));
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
    return areEquivalent(contentsOf(removed), contentsOf(added), MAX_DEPTH)
        ? List.of()
        : List.of(step + compare(formatValues(removed, step), formatValues(added, step)));
  }

  private static String compare(String before, String after) {
    if (before.isEmpty() || after.isEmpty()) {
      return before.isEmpty() ? ": added " + after : ": removed " + before;
    }
    return ": " + before + " -> " + after + (before.equals(after) ? " (a different object)" : "");
  }

  private static @Nullable Object[] contentsOf(List<Part> parts) {
    return parts.stream().map(it -> it.content).toArray();
  }

  /** Whether the values are interchangeable, as equal records are. */
  private boolean areEquivalent(@Nullable Object[] some, @Nullable Object[] others, int depth) {
    return some.length == others.length
        && IntStream.range(0, some.length).allMatch(i -> isEquivalent(some[i], others[i], depth));
  }

  private boolean isEquivalent(@Nullable Object one, @Nullable Object other, int depth) {
    Shape shape = recorder.program.shapes.of(one);
    if (one == null
        || other == null
        || depth == 0
        || shape.isMutable
        || shape.kind == Kind.OPAQUE
        || !shape.equals(recorder.program.shapes.of(other))) {
      return OutgoingCall.isIdentical(one, other);
    } else if (shape.kind == Kind.SCALAR) {
      return one.equals(other);
    }
    Shape.Contents mine = shape.read(one, Budget.MAX_VALUES);
    Shape.Contents theirs = shape.read(other, Budget.MAX_VALUES);
    return mine != null
        && theirs != null
        && areEquivalent(mine.values(), theirs.values(), depth - 1)
        && (shape.kind != Kind.MAP || areEquivalent(mine.keys(), theirs.keys(), depth - 1));
  }

  // ---- Text

  /** The whole field's value. */
  String formatField() {
    return parent != null
        ? parent.formatField()
        : format(history.current.getFirst().content, FULL_LENGTH);
  }

  /** Abridges a long list, and leaves out a map's key if that is in the path. */
  private String formatValues(List<Part> parts, String path) {
    boolean hasKeys = history.shape.kind == Kind.MAP && path.isEmpty();
    int omitted = Math.max(0, parts.size() - MAX_LISTED_VALUES);
    String text =
        parts.stream()
            .skip(omitted)
            .map(it ->
                (hasKeys ? format(it.key, BRIEF_LENGTH) + "=" : "")
                    + format(it.content, BRIEF_LENGTH))
            .collect(Collectors.joining(", "));
    return (omitted > 0 ? "(" + omitted + " more), " : "")
        + OneLine.withoutMiddle(text, BRIEF_LENGTH);
  }

  private String format(@Nullable Object content, int room) {
    Object preview =
        recorder.previews.of(content, MAX_DEPTH_SHOWN, mayOpenHelperIn(content) ? 1 : 0);
    return OneLine.withoutMiddle(Previews.format(preview), room);
  }

  /** The way from the field to this object, such as {@code [2].term}. */
  private String path() {
    if (parent == null || place == null) {
      return "";
    }
    boolean isInSet = parent.history.shape.kind == Kind.SET;
    return parent.path() + (isInSet ? "[an element]" : parent.stepTo(place));
  }

  private String stepTo(Part part) {
    return switch (history.shape.kind) {
      case SEQUENCE -> "[" + history.current.indexOf(part) + "]";
      case MAP -> "[" + format(part.key, BRIEF_LENGTH) + "]";
      case DATA, OBJECT -> part.key instanceof Field key ? "." + key.getName() : "";
      case SET, BOX, SCALAR, OPAQUE -> "";
    };
  }
}
