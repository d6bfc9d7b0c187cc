package labkit.explain.fields;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import labkit.events.OneLine;
import labkit.simulator.fields.Shape;
import org.jspecify.annotations.Nullable;

/** Formats mirrored values on one line of bounded length, much as {@code toString} would. */
final class ValueText {

  private static final int BRIEF_LENGTH = 110;
  private static final int FULL_LENGTH = 600;
  private static final int MAX_STRING_LENGTH = 48;

  /** The room that a collection needs for its brackets and for the count of omitted elements. */
  private static final int COLLECTION_OVERHEAD = 16;

  private ValueText() {}

  static String brief(Mirror mirror) {
    return format(mirror, BRIEF_LENGTH);
  }

  static String full(Mirror mirror) {
    return format(mirror, FULL_LENGTH);
  }

  /** Such as {@code : 1 -> 2} or {@code : added 2}. */
  static String difference(List<Mirror> removed, List<Mirror> added) {
    String before = lastElements(removed, BRIEF_LENGTH);
    String after = lastElements(added, BRIEF_LENGTH);
    if (removed.isEmpty() || added.isEmpty()) {
      return removed.isEmpty() ? ": added " + after : ": removed " + before;
    }
    return ": " + before + " -> " + after + (before.equals(after) ? " (a different object)" : "");
  }

  private static String format(Mirror mirror, int room) {
    List<Mirror> parts = mirror.parts;
    String text = parts == null ? withoutParts(mirror) : withParts(mirror, parts, room);
    return text.length() <= room ? text : OneLine.of(text, room);
  }

  private static String withoutParts(Mirror mirror) {
    if (mirror.shape.kind == Shape.Kind.SCALAR) {
      return scalar(mirror.value);
    }
    return mirror.value instanceof byte[] bytes
        ? "byte[" + bytes.length + "]"
        : mirror.shape.name + (mirror.isUnreadable() ? " (unreadable)" : "");
  }

  private static String scalar(@Nullable Object value) {
    return switch (value) {
      case String text ->
          '"' + OneLine.of(OneLine.withoutMiddle(text, MAX_STRING_LENGTH), FULL_LENGTH) + '"';
      case Character character -> "'" + OneLine.of(character.toString()) + "'";
      case Enum<?> constant -> constant.name();
      case null, default -> String.valueOf(value);
    };
  }

  private static String withParts(Mirror mirror, List<Mirror> parts, int room) {
    int inner = Math.max(1, room - COLLECTION_OVERHEAD);
    return switch (mirror.shape.kind) {
      case SEQUENCE -> "[" + lastElements(parts, inner) + "]";
      case SET, MAP -> {
        List<String> shown = asManyAsFit(parts.size(), inner, i -> entry(parts.get(i), inner));
        yield "{" + String.join(", ", shown) + "}";
      }
      case DATA, OBJECT -> {
        List<String> shown = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
          shown.add(mirror.shape.fields.get(i).getName() + "=" + format(parts.get(i), room));
        }
        yield mirror.shape.name + (shown.isEmpty() ? "" : shown);
      }
      case BOX, SCALAR, OPAQUE -> {
        String content = format(parts.getFirst(), room);
        yield mirror.value instanceof Optional<?> optional
            ? optional.map(_ -> "Optional[" + content + "]").orElse("Optional.empty")
            : content;
      }
    };
  }

  private static String entry(Mirror entry, int room) {
    return (entry.key == null ? "" : format(entry.key, room) + "=") + format(entry, room);
  }

  /** The end of a list is where a log changes. */
  private static String lastElements(List<Mirror> elements, int room) {
    int count = elements.size();
    return String.join(
        ", ", asManyAsFit(count, room, i -> format(elements.get(count - 1 - i), room)).reversed());
  }

  private static List<String> asManyAsFit(int count, int room, IntFunction<String> element) {
    List<String> shown = new ArrayList<>();
    int length = 0;
    for (int i = 0; i < count; i++) {
      String text = element.apply(i);
      length += text.length() + ", ".length();
      if (i > 0 && length > room) {
        shown.add("(" + (count - i) + " more)");
        break;
      }
      shown.add(text);
    }
    return shown;
  }
}
