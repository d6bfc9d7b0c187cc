package labkit.explain.code;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import labkit.events.OneLine;
import labkit.simulator.fields.Shape;
import labkit.simulator.fields.Shape.Kind;
import org.jspecify.annotations.Nullable;

/**
 * A selected field, or a value inside it. It decides how deep {@code FIELD=} looks, and formats the
 * value as it is now, much as {@code toString} would.
 */
@SuppressWarnings("ReferenceEquality")
final class FieldValue {

  static final int BRIEF_LENGTH = 110;
  static final int FULL_LENGTH = 600;

  private static final int MAX_STRING_LENGTH = 48;
  private static final int MAX_DEPTH = 8;

  /** A longer byte array is an encoded snapshot or the like, so only its length is shown. */
  private static final int MAX_BYTES = 16;

  /** The room that a collection needs for its brackets and for the count of omitted elements. */
  private static final int COLLECTION_OVERHEAD = 16;

  /** Without any wrappers. For the field itself, the object or class that has it. */
  final @Nullable Object object;

  final Shape shape;
  private final Shape.Cache shapes;
  private final @Nullable FieldValue outer;

  /** Whether to look inside an object of the solution that this one holds. */
  private final boolean opensHelpers;

  /** {@code opensHelper} is false for {@code all}, which lists a helper's fields separately. */
  FieldValue(Shape.Cache shapes, Object holder, Field field, boolean opensHelper) {
    this.shapes = shapes;
    object = holder;
    shape = new Shape(field);
    outer = null;
    opensHelpers = opensHelper;
  }

  private FieldValue(FieldValue outer, @Nullable Object value) {
    this.outer = outer;
    shapes = outer.shapes;
    object = value == null ? null : shapes.unwrap(value);
    shape = shapes.of(object);
    // Helper objects usually point back to their server, so only the outermost one is opened.
    opensHelpers = shape.kind != Kind.OBJECT && (outer.outer == null || outer.opensHelpers);
  }

  FieldValue part(@Nullable Object value) {
    return new FieldValue(this, value);
  }

  /** Whether its parts are shown and followed. */
  boolean isOpen() {
    if (shape.kind == Kind.SCALAR
        || shape.kind == Kind.OPAQUE
        || (shape.kind == Kind.OBJECT && outer != null && !outer.opensHelpers)
        || (object instanceof byte[] bytes && bytes.length > MAX_BYTES)) {
      return false;
    }
    int depth = 0;
    for (FieldValue other = outer; other != null; other = other.outer) {
      if (++depth > MAX_DEPTH || other.object == object) {
        return false;
      }
    }
    return true;
  }

  private Shape.@Nullable Contents read(int limit) {
    return object != null && isOpen() ? shape.read(object, limit) : null;
  }

  /** Whether the values are interchangeable, as two equal records are. */
  boolean isEquivalentTo(FieldValue other) {
    if (object == other.object || shape != other.shape) {
      return object == other.object;
    } else if (shape.kind == Kind.SCALAR) {
      return Objects.equals(object, other.object);
    }
    Shape.Contents mine = shape.isMutable ? null : read(Budget.MAX_VALUES);
    Shape.Contents theirs = mine == null ? null : other.read(Budget.MAX_VALUES);
    return mine != null
        && theirs != null
        && areEquivalent(mine.values(), theirs.values())
        && (shape.kind != Kind.MAP || areEquivalent(mine.keys(), theirs.keys()));
  }

  /** Compares two lists of its parts. */
  boolean areEquivalent(@Nullable Object[] some, @Nullable Object[] others) {
    return some.length == others.length
        && IntStream.range(0, some.length)
            .allMatch(i -> part(some[i]).isEquivalentTo(part(others[i])));
  }

  // ---- Text

  /** One line of at most this many characters. */
  String format(int room) {
    Shape.Contents parts = read(room);
    String text = parts == null ? withoutParts() : withParts(parts, room);
    return text.length() <= room ? text : OneLine.of(text, room);
  }

  private String withoutParts() {
    if (shape.kind != Kind.SCALAR) {
      return object instanceof byte[] bytes
          ? "byte[" + bytes.length + "]"
          : shape.name + (isOpen() ? " (unreadable)" : "");
    }
    return Previews.format(
        object instanceof String text ? OneLine.withoutMiddle(text, MAX_STRING_LENGTH) : object);
  }

  private String withParts(Shape.Contents parts, int room) {
    int inner = Math.max(1, room - COLLECTION_OVERHEAD);
    return switch (shape.kind) {
      case SEQUENCE -> "[" + formatElements(parts, inner) + "]";
      case SET, MAP -> "{" + formatElements(parts, inner) + "}";
      case DATA, OBJECT -> {
        List<String> shown = new ArrayList<>();
        for (int i = 0; i < parts.values().length; i++) {
          shown.add(shape.fields.get(i).getName() + "=" + part(parts.values()[i]).format(room));
        }
        yield shape.name + (shown.isEmpty() ? "" : shown);
      }
      case BOX, SCALAR, OPAQUE -> {
        String content = part(parts.values()[0]).format(room);
        yield object instanceof Optional<?> optional
            ? optional.map(_ -> "Optional[" + content + "]").orElse("Optional.empty")
            : content;
      }
    };
  }

  /** As many of these parts as fit. The end of a list is where a log changes. */
  String formatElements(Shape.Contents parts, int room) {
    boolean isBackward = shape.kind == Kind.SEQUENCE;
    int count = parts.values().length;
    IntFunction<String> key =
        i -> shape.kind == Kind.MAP ? part(parts.keys()[i]).format(room) + "=" : "";
    List<String> shown = new ArrayList<>();
    for (int length = 0; shown.size() < count; ) {
      int i = isBackward ? count - 1 - shown.size() : shown.size();
      String text = key.apply(i) + part(parts.values()[i]).format(room);
      length += text.length() + ", ".length();
      if (!shown.isEmpty() && length > room) {
        break;
      }
      shown.add(text);
    }
    if (shown.size() < parts.size()) {
      shown.add("(" + (parts.size() - shown.size()) + " more)");
    }
    return String.join(", ", isBackward ? shown.reversed() : shown);
  }
}
