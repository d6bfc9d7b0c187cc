package labkit.explain.code;

import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.events.OneLine;
import labkit.simulator.fields.Shape;
import labkit.simulator.fields.SolutionOutline;
import org.apache.commons.lang3.ClassUtils;
import org.jspecify.annotations.Nullable;

/**
 * Takes small, immutable pictures of objects, in constant time and without locking or running the
 * solution's code. A scalar is its own preview. Few previews are ever formatted.
 */
final class Previews {

  static final int FULL_DEPTH = 3;

  private static final int MAX_FIELDS = 8;
  private static final int MAX_SCALAR_ELEMENTS = 7;
  private static final int MAX_OTHER_ELEMENTS = 2;
  private static final int MAX_STRING_LENGTH = 60;

  /** Enough for a log entry's operation, its request and that one's arguments. */
  private static final int RECORD_DEPTH = 5;

  /** Reading these takes no lock, and calls no comparator or subclass. */
  private static final Pattern PLAIN_COLLECTION =
      Pattern.compile(
          "java\\.util\\.((Array|Linked)List|ArrayList\\$SubList|Arrays\\$ArrayList|ArrayDeque|(Linked)?Hash(Map|Set)|TreeMap"
              + "|ImmutableCollections\\$(SubList|(List|Set|Map)[12N]+)|concurrent\\.ConcurrentHashMap)");

  /** Their state is hidden, but it matters where they came from and who has changed them. */
  private static final Pattern CONTAINER =
      Pattern.compile(
          ".*(Future|Queue|Deque|List|Map|Set|Condition|Latch|Semaphore|Channel|Persister|Exception)(Object)?");

  private enum Form {
    OPAQUE,
    CONTAINER,
    OBJECT,
    SEQUENCE,
    MAP
  }

  /** {@code hasContract} if it implements one of a lab's interfaces. */
  private record Layout(String name, Form form, Shape shape, boolean hasContract) {

    Layout as(Form other) {
      return new Layout(name, other, shape, hasContract);
    }
  }

  /** It has {@code size} parts, of which only some are pictured. A map's are keys and values. */
  private record Composite(Layout layout, int size, List<@Nullable Object> parts) {}

  private final Program program;

  /** By name, because all classes have the same hash in this JVM. */
  private final Map<String, Layout> layouts = new HashMap<>();

  Previews(Program program) {
    this.program = program;
  }

  static boolean isScalar(@Nullable Object object) {
    return object == null
        || object instanceof Integer
        || object instanceof Long
        || object instanceof String
        || object instanceof Boolean
        || object instanceof Enum
        || object instanceof Double
        || object instanceof Float
        || object instanceof Character
        || object instanceof Byte
        || object instanceof Short
        || object instanceof UUID
        || object instanceof Duration
        || object instanceof Instant;
  }

  /** An Optional only wraps its value. */
  static @Nullable Object unwrap(@Nullable Object object) {
    return object instanceof Optional<?> optional && optional.isPresent() ? optional.get() : object;
  }

  @Nullable Object of(@Nullable Object object, int depth) {
    if (object instanceof String text) {
      return OneLine.withoutMiddle(text, MAX_STRING_LENGTH);
    } else if (object == null || isScalar(object)) {
      return object;
    }
    return switch (object) {
      case Optional<?> optional -> optional.map(it -> of(it, depth));
      case AtomicInteger number -> number.get();
      case AtomicLong number -> number.get();
      case AtomicBoolean flag -> flag.get();
      case AtomicReference<?> reference when depth > 0 -> of(reference.get(), depth - 1);
      default -> composite(object, layoutOf(object), depth);
    };
  }

  private Composite composite(Object object, Layout layout, int depth) {
    if (layout.form == Form.OPAQUE || layout.form == Form.CONTAINER) {
      return new Composite(layout, 0, List.of());
    }
    Shape.Contents shown = layout.shape.read(object, maxParts(object, layout, depth));
    if (shown != null
        && layout.form != Form.OBJECT
        && !Stream.of(shown.values()).allMatch(Previews::isScalar)) {
      shown = layout.shape.read(object, MAX_OTHER_ELEMENTS);
    }
    if (shown == null) { // a stale sublist
      return new Composite(layout.as(Form.CONTAINER), 0, List.of());
    }
    List<@Nullable Object> parts = new ArrayList<>(0);
    for (int i = 0; i < shown.values().length; i++) {
      if (layout.form == Form.MAP) {
        parts.add(of(shown.keys()[i], depth - 1));
      }
      parts.add(of(shown.values()[i], depth - 1));
    }
    return new Composite(layout, shown.size(), parts);
  }

  private static int maxParts(Object object, Layout layout, int depth) {
    if (depth == 0 || (object instanceof byte[] bytes && bytes.length > MAX_SCALAR_ELEMENTS)) {
      return 0;
    } else if (layout.form != Form.OBJECT) {
      return MAX_SCALAR_ELEMENTS;
    }
    // A large object inside another is usually a reference back to the server.
    return layout.shape.fields.size() <= MAX_FIELDS || depth == FULL_DEPTH ? MAX_FIELDS : 0;
  }

  // ---- For a server's state

  boolean implementsContract(Object object) {
    return layoutOf(object).hasContract;
  }

  /** False if the object never changes, or its parts cannot be followed. */
  boolean canFollow(Object object) {
    if (object instanceof AtomicInteger
        || object instanceof AtomicLong
        || object instanceof AtomicBoolean
        || object instanceof AtomicReference) {
      return true;
    } else if (isImmutable(object)) {
      return false;
    }
    Layout layout = layoutOf(object);
    // A view's changes count as its list's.
    return layout.form != Form.OPAQUE
        && layout.form != Form.CONTAINER
        && !layout.name.equals("SubList");
  }

  /** True for a scalar, an array of bytes, and a record that has nothing else in it. */
  boolean isImmutable(@Nullable Object object) {
    return isImmutable(object, RECORD_DEPTH);
  }

  private boolean isImmutable(@Nullable Object object, int depth) {
    if (!(object instanceof Record) || depth == 0) {
      return isScalar(object) || object instanceof byte[];
    }
    Shape.Contents components = program.shapes.of(object).read(object, Integer.MAX_VALUE);
    return components == null
        || Stream.of(components.values()).allMatch(it -> isImmutable(it, depth - 1));
  }

  /** Has only the class's name if the object may change. */
  @Nullable Object ofLastingParts(@Nullable Object object) {
    if (object == null || isImmutable(unwrap(object)) || Optional.empty().equals(object)) {
      return of(object, object instanceof byte[] ? 0 : RECORD_DEPTH);
    }
    Layout layout = layoutOf(object);
    boolean holdsData = !layout.name.matches(".*(Condition(Object)?|Channel|Persister)");
    Form form = holdsData && layout.form != Form.OPAQUE ? Form.CONTAINER : Form.OPAQUE;
    return new Composite(layout.as(form), 0, List.of());
  }

  /** False for a lock, a thread and the like. */
  static boolean isState(@Nullable Object preview) {
    return !(preview instanceof Composite composite) || composite.layout.form != Form.OPAQUE;
  }

  /** Whether it is a collection of which something is left out. */
  static boolean isAbridged(@Nullable Object preview) {
    return unwrap(preview) instanceof Composite(Layout layout, int size, var parts)
        && (layout.form == Form.SEQUENCE || layout.form == Form.MAP)
        && size > 0
        && (parts.size() < size || !isScalar(parts.getLast()) || size > MAX_SCALAR_ELEMENTS);
  }

  // ---- Classes

  boolean isPlainCollection(@Nullable Object object) {
    return object instanceof Collection && layoutOf(object).form == Form.SEQUENCE;
  }

  boolean isComponent(@Nullable Object object, String name) {
    return object instanceof Record
        && layoutOf(object).shape.fields.stream().anyMatch(it -> it.getName().equals(name));
  }

  private Layout layoutOf(Object object) {
    return layouts.computeIfAbsent(
        object.getClass().getName(), _ -> newLayout(object.getClass(), program.shapes.of(object)));
  }

  private Layout newLayout(Class<?> type, Shape shape) {
    String name = type.isHidden() ? "lambda" : type.getSimpleName();
    boolean isPlain = type.isArray() || PLAIN_COLLECTION.matcher(type.getName()).matches();
    boolean isContainer =
        CONTAINER.matcher(name).matches() || program.contains(SolutionOutline.internalName(type));
    Form closed = isContainer ? Form.CONTAINER : Form.OPAQUE;
    Form form =
        switch (shape.kind) {
          case DATA, OBJECT -> Form.OBJECT;
          case SEQUENCE, SET -> isPlain ? Form.SEQUENCE : closed;
          case MAP -> isPlain ? Form.MAP : closed;
          case SCALAR, BOX, OPAQUE -> closed;
        };
    boolean hasContract =
        form == Form.OBJECT
            && !type.isRecord()
            && ClassUtils.getAllInterfaces(type).stream()
                .filter(it -> it.getClassLoader() != null)
                .anyMatch(it -> !program.contains(SolutionOutline.internalName(it)));
    return new Layout(name, form, shape, hasContract);
  }

  /**
   * False for a lock, a thread or an iterator, and for an object of which only the class is known.
   */
  static boolean isInformative(@Nullable Object preview) {
    return !(unwrap(preview) instanceof Composite(Layout layout, int size, var parts))
        || (layout.form == Form.OBJECT
            ? size == 0 || !parts.isEmpty()
            : layout.form != Form.OPAQUE);
  }

  /** Whether both are the same scalar, or neither is one. In bytecode, a boolean is an int. */
  static boolean mayBeSame(@Nullable Object first, @Nullable Object second) {
    return isScalar(first) ? Objects.equals(widen(first), widen(second)) : !isScalar(second);
  }

  private static @Nullable Object widen(@Nullable Object scalar) {
    if (scalar instanceof Boolean flag) {
      return flag ? 1L : 0L;
    }
    return scalar instanceof Integer number ? (Object) number.longValue() : scalar;
  }

  static String format(@Nullable Object preview, ClassDesc type) {
    if (preview instanceof Integer number && type.equals(ConstantDescs.CD_boolean)) {
      return String.valueOf(number != 0);
    } else if (preview instanceof Integer number && type.equals(ConstantDescs.CD_char)) {
      return format((char) number.intValue());
    }
    return format(preview);
  }

  static String format(@Nullable Object preview) {
    return switch (preview) {
      case String text -> '"' + OneLine.of(text) + '"';
      case Character character -> "'" + OneLine.of(character.toString()) + "'";
      case Enum<?> constant -> constant.name();
      case Optional<?> optional ->
          optional.map(it -> "Optional[" + format(it) + "]").orElse("Optional.empty");
      case Composite composite -> formatParts(composite);
      case null, default -> String.valueOf(preview);
    };
  }

  private static String formatParts(Composite composite) {
    Layout layout = composite.layout;
    List<String> texts = new ArrayList<>();
    for (Iterator<@Nullable Object> parts = composite.parts.iterator(); parts.hasNext(); ) {
      String label =
          switch (layout.form) {
            case OBJECT -> layout.shape.fields.get(texts.size()).getName() + "=";
            case MAP -> format(parts.next()) + "=";
            case OPAQUE, CONTAINER, SEQUENCE -> "";
          };
      texts.add(label + format(parts.next()));
    }
    int omitted = composite.size - texts.size();
    if (layout.form != Form.SEQUENCE && layout.form != Form.MAP) {
      return texts.isEmpty()
          ? layout.name
          : layout.name + "[" + String.join(", ", texts) + (omitted > 0 ? ", …]" : "]");
    } else if (texts.isEmpty() && layout.name.equals("byte[]")) {
      return "byte[" + composite.size + "]";
    } else if (omitted > 0) {
      texts.addFirst(texts.isEmpty() ? "size " + omitted : "(" + omitted + " more)");
    }
    return layout.form == Form.MAP ? "{" + String.join(", ", texts) + "}" : texts.toString();
  }
}
