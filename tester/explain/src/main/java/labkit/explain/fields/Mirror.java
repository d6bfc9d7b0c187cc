package labkit.explain.fields;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import labkit.simulator.fields.Shape;
import labkit.simulator.fields.Shape.Contents;
import labkit.simulator.fields.Shape.Kind;
import org.jspecify.annotations.Nullable;

/**
 * A deep copy of a field's value as it was last seen, in the form of a tree. Comparing a node with
 * its object shows what a call changed, whichever method of whichever collection it was.
 */
@SuppressWarnings("ReferenceEquality")
final class Mirror {

  private static final int MAX_DEPTH = 8;

  /** A longer byte array is an encoded snapshot or the like, so only its length is shown. */
  private static final int MAX_BYTES = 16;

  /** A call that changes more entries than this is shown as one change to the whole collection. */
  private static final int MAX_LISTED_ENTRIES = 3;

  final RecordedField field;
  final Shape shape;
  final @Nullable Object value;

  /** Null if the value is not copied, or could not be read. */
  @Nullable List<Mirror> parts;

  /** Null unless this is a map's value. */
  @Nullable Mirror key;

  private final @Nullable Mirror parent;

  /** The object to read the parts from; null if the value is not copied. */
  private final @Nullable Object source;

  private boolean isDiscarded;

  Mirror(RecordedField field, @Nullable Mirror parent, @Nullable Object value) {
    this.field = field;
    this.parent = parent;
    this.value = value;
    Mirrors mirrors = field.mirrors;
    mirrors.budget.addMirror();
    Object unwrapped = value == null ? null : mirrors.unwrap(value);
    shape = mirrors.shapeOf(unwrapped);
    source = unwrapped != null && shouldCopy(unwrapped) ? unwrapped : null;
    if (source != null) {
      Contents contents = shape.read(source);
      parts = contents == null ? null : copy(contents, 0, contents.values().length);
      if (shape.isMutable) {
        mirrors.add(source, this);
      }
    }
  }

  /** Helper objects usually point back to their server, so only the outermost one is copied. */
  private boolean shouldCopy(Object object) {
    if (shape.kind == Kind.SCALAR
        || shape.kind == Kind.OPAQUE
        || object == field.holder
        || (object instanceof byte[] bytes && bytes.length > MAX_BYTES)) {
      return false;
    }
    boolean isHelper = shape.kind == Kind.OBJECT;
    int depth = 0;
    for (Mirror outer = parent; outer != null; outer = outer.parent) {
      if (++depth == MAX_DEPTH
          || outer.value == value
          || (isHelper && outer.shape.kind == Kind.OBJECT)) {
        return false;
      }
    }
    return !isHelper || parent != null || field.includesHelper;
  }

  private List<Mirror> copy(Contents contents, int from, int to) {
    List<Mirror> copies = new ArrayList<>(to - from);
    for (int i = from; i < to; i++) {
      copies.add(copy(contents, i));
    }
    return copies;
  }

  private Mirror copy(Contents contents, int index) {
    Mirror part = new Mirror(field, this, contents.values()[index]);
    if (shape.kind == Kind.MAP) {
      part.key = new Mirror(field, this, contents.keys()[index]);
    }
    return part;
  }

  /** Stops following the value. It can still be shown. */
  void discard() {
    isDiscarded = true;
    field.mirrors.budget.removeMirror();
    if (source != null && shape.isMutable) {
      field.mirrors.onDiscarded();
    }
    if (key != null) {
      key.discard();
    }
    if (parts != null) {
      parts.forEach(Mirror::discard);
    }
  }

  boolean isDiscarded() {
    return isDiscarded;
  }

  boolean isUnreadable() {
    return source != null && parts == null;
  }

  boolean reflects(Object object) {
    return source == object && !isDiscarded;
  }

  /** Whether this mirrors the same object or an equal scalar. */
  boolean holds(@Nullable Object other) {
    return value == other || (shape.kind == Kind.SCALAR && Objects.equals(value, other));
  }

  private boolean holds(Contents contents, int index) {
    return holds(contents.values()[index]) && (key == null || key.holds(contents.keys()[index]));
  }

  /** Whether the values are interchangeable, as two equal records are. */
  boolean isEquivalentTo(Mirror other) {
    if (key != null && (other.key == null || !key.isEquivalentTo(other.key))) {
      return false;
    }
    return holds(other.value)
        || (shape == other.shape
            && !shape.isMutable
            && parts != null
            && other.parts != null
            && areEquivalent(parts, other.parts));
  }

  private static boolean areEquivalent(List<Mirror> some, List<Mirror> others) {
    boolean areSame = some.size() == others.size();
    for (int i = 0; areSame && i < some.size(); i++) {
      areSame = some.get(i).isEquivalentTo(others.get(i));
    }
    return areSame;
  }

  // ---- Catching up with the object

  /** Rereads the object's own parts, and describes each difference, starting with its path. */
  List<String> refresh() {
    if (source == null || isDiscarded) {
      return List.of();
    }
    Contents now = shape.read(source);
    List<Mirror> known = parts;
    if (now == null || known == null) {
      return refreshReadability(now);
    }
    int oldEnd = known.size();
    int newEnd = now.values().length;
    field.mirrors.budget.spend(newEnd);
    int start = 0;
    while (start < oldEnd && start < newEnd && known.get(start).holds(now, start)) {
      start++;
    }
    while (start < oldEnd && start < newEnd && known.get(oldEnd - 1).holds(now, newEnd - 1)) {
      oldEnd--;
      newEnd--;
    }
    if (start == oldEnd && start == newEnd) {
      return List.of();
    }
    List<Mirror> outdated = known.subList(start, oldEnd);
    List<String> differences =
        switch (shape.kind) {
          case SEQUENCE -> replaceRange(outdated, copy(now, start, newEnd), start);
          case SET, MAP -> replaceEntries(outdated, now, start, newEnd);
          case BOX, DATA, OBJECT, SCALAR, OPAQUE -> replaceFields(known, now);
        };
    return differences.stream().map(path()::concat).toList();
  }

  private List<String> refreshReadability(@Nullable Contents now) {
    if (now == null && parts == null) {
      return List.of();
    }
    String before = ValueText.brief(this);
    if (parts != null) {
      parts.forEach(Mirror::discard);
    }
    parts = now == null ? null : copy(now, 0, now.values().length);
    return List.of(path() + ": " + before + " -> " + ValueText.brief(this));
  }

  private static List<String> replaceRange(List<Mirror> range, List<Mirror> added, int start) {
    List<Mirror> removed = List.copyOf(range);
    removed.forEach(Mirror::discard);
    range.clear();
    range.addAll(added);
    int last = start + (removed.isEmpty() ? added : removed).size() - 1;
    String indexes = "[" + start + (last == start ? "" : ".." + last) + "]";
    return areEquivalent(removed, added)
        ? List.of()
        : List.of(indexes + ValueText.difference(removed, added));
  }

  private List<String> replaceFields(List<Mirror> known, Contents now) {
    List<String> differences = new ArrayList<>();
    for (int i = 0; i < known.size(); i++) {
      if (!known.get(i).holds(now, i)) {
        Mirror fresh = copy(now, i);
        Mirror old = known.set(i, fresh);
        old.discard();
        if (!old.isEquivalentTo(fresh)) {
          differences.add(stepTo(fresh) + ValueText.difference(List.of(old), List.of(fresh)));
        }
      }
    }
    return differences;
  }

  /** Matches entries by key, because a hash table reorders them when it grows. */
  private List<String> replaceEntries(List<Mirror> range, Contents now, int start, int end) {
    String before = ValueText.brief(this);
    List<Mirror> unmatched = new ArrayList<>(range);
    List<Mirror> current = new ArrayList<>();
    List<String> differences = new ArrayList<>();
    for (int i = start; i < end; i++) {
      Mirror old = removeByKey(unmatched, now.keys()[i]);
      Mirror entry = old != null && old.holds(now, i) ? old : copy(now, i);
      current.add(entry);
      if (old == null) {
        differences.add(subscript(entry) + ValueText.difference(List.of(), List.of(entry)));
      } else if (old != entry) {
        old.discard();
        if (!old.isEquivalentTo(entry)) {
          differences.add(subscript(entry) + ValueText.difference(List.of(old), List.of(entry)));
        }
      }
    }
    for (Mirror old : unmatched) {
      old.discard();
      differences.add(subscript(old) + ValueText.difference(List.of(old), List.of()));
    }
    range.clear();
    range.addAll(current);
    return differences.size() <= MAX_LISTED_ENTRIES
        ? differences
        : List.of(": " + before + " -> " + ValueText.brief(this));
  }

  private @Nullable Mirror removeByKey(List<Mirror> entries, @Nullable Object wanted) {
    for (int i = 0; i < entries.size(); i++) {
      field.mirrors.budget.spend(1);
      Mirror entry = entries.get(i);
      if ((entry.key == null ? entry : entry.key).holds(wanted)) {
        return entries.remove(i);
      }
    }
    return null;
  }

  /** The way from the field to this value, such as {@code [2].term}. */
  private String path() {
    return parent == null ? "" : parent.path() + parent.stepTo(this);
  }

  private String stepTo(Mirror part) {
    List<Mirror> known = Objects.requireNonNull(parts);
    return switch (shape.kind) {
      case SEQUENCE -> "[" + known.indexOf(part) + "]";
      case DATA, OBJECT -> "." + shape.fields.get(known.indexOf(part)).getName();
      case MAP -> part.key == null ? "[a key]" : subscript(part);
      case SET -> "[an element]";
      case BOX, SCALAR, OPAQUE -> "";
    };
  }

  private static String subscript(Mirror entry) {
    return entry.key == null ? "" : "[" + ValueText.brief(entry.key) + "]";
  }
}
