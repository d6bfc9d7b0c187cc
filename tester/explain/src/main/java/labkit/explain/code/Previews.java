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
import labkit.simulator.fields.Shape.Kind;
import labkit.simulator.fields.SolutionOutline;
import org.apache.commons.lang3.ClassUtils;
import org.jspecify.annotations.Nullable;

/**
 * Takes small, immutable pictures of objects, without blocking or running the solution's code. A
 * scalar is its own preview. Few previews are ever formatted.
 */
final class Previews {

  static final int FULL_DEPTH = 3;

  private static final int MAX_FIELDS = 8;

  private static final int MAX_STRING_LENGTH = 60;

  /** A longer byte array is an encoded snapshot or the like, so only its length is shown. */
  static final int MAX_BYTES = 16;

  // In place of the size of an object whose parts are not pictured.
  private static final int CLOSED = -1;
  private static final int UNREADABLE = -2;

  /** Enough for a log entry's operation, its request and that one's arguments. */
  private static final int RECORD_DEPTH = 5;

  /**
   * Only the solution changes these, unlike an executor's queue or a view of another collection.
   */
  private static final Pattern PLAIN_COLLECTION =
      Pattern.compile(
          "java\\.util\\.((Array|Linked)List|Arrays\\$ArrayList|ArrayDeque|(Linked)?Hash(Map|Set)|TreeMap"
              + "|ImmutableCollections\\$(List|Set|Map)[12N]+|concurrent\\.ConcurrentHashMap)");

  /** Their state is hidden, but it matters where they came from and who has changed them. */
  private static final Pattern CONTAINER =
      Pattern.compile(
          ".*(Future|Queue|Deque|List|Map|Set|Condition|Latch|Semaphore|Channel|Persister|Exception)(Object)?");

  /**
   * What is known about a class.
   *
   * @param isPlain whether it is an array or a {@link #PLAIN_COLLECTION}
   * @param hasContract whether it implements one of a lab's interfaces
   */
  private record Layout(Shape shape, boolean isContainer, boolean isPlain, boolean hasContract) {
    boolean hasFields() {
      return shape.kind == Kind.DATA || shape.kind == Kind.OBJECT;
    }

    /** False for a lock, a thread and the like. */
    boolean isTelling() {
      return shape.kind != Kind.OPAQUE || isContainer;
    }
  }

  /** It has {@code size} parts, of which only some are pictured. A map's are keys and values. */
  private record Composite(Layout layout, int size, List<@Nullable Object> parts) {}

  private final Program program;
  private final int maxScalars;
  private final int maxOthers;

  /** By name, because all classes have the same hash in this JVM. */
  private final Map<String, Layout> layouts = new HashMap<>();

  /**
   * A collection shows up to {@code maxScalars} elements, or {@code maxOthers} if any has parts.
   */
  Previews(Program program, int maxScalars, int maxOthers) {
    this.program = program;
    this.maxScalars = maxScalars;
    this.maxOthers = maxOthers;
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
    return of(object, depth, depth);
  }

  /** Opens only so many levels of helpers, which are the solution's objects other than its data. */
  @Nullable Object of(@Nullable Object reference, int depth, int helperLevels) {
    if (reference == null || isScalar(reference)) {
      return reference instanceof String text
          ? OneLine.withoutMiddle(text, MAX_STRING_LENGTH)
          : reference;
    } else if (reference instanceof Optional<?> optional) {
      return optional.map(it -> of(it, depth, helperLevels));
    }
    Object object = program.shapes.unwrap(reference);
    Layout layout = layoutOf(object);
    Shape shape = layout.shape;
    if (shape.kind == Kind.SCALAR || shape.kind == Kind.OPAQUE) {
      return shape.kind == Kind.SCALAR ? object : new Composite(layout, CLOSED, List.of());
    }
    int innerLevels = helperLevels - (shape.kind == Kind.OBJECT ? 1 : 0);
    Shape.Contents shown =
        shape.read(object, innerLevels < 0 ? 0 : maxParts(object, layout, depth));
    if (shown != null
        && shape.isCollection()
        && !Stream.of(shown.values()).allMatch(Previews::isScalar)) {
      shown = shape.read(object, maxOthers);
    }
    if (shown == null) { // such as a stale sublist
      return new Composite(layout, UNREADABLE, List.of());
    }
    List<@Nullable Object> parts = new ArrayList<>(0);
    for (int i = 0; i < shown.values().length; i++) {
      if (shape.kind == Kind.MAP) {
        parts.add(of(shown.keys()[i], depth - 1, innerLevels));
      }
      parts.add(of(shown.values()[i], depth - 1, innerLevels));
    }
    return shape.kind == Kind.BOX && !parts.isEmpty()
        ? parts.getFirst()
        : new Composite(layout, shown.size(), parts);
  }

  private int maxParts(Object object, Layout layout, int depth) {
    if (depth <= 0
        || (object instanceof byte[] bytes && bytes.length > Math.min(MAX_BYTES, maxScalars))) {
      return layout.shape.kind == Kind.BOX && depth == 0 ? 1 : 0;
    } else if (!layout.hasFields()) {
      return maxScalars;
    }
    // A large object inside another is usually a reference back to the server.
    int maxFields = Math.max(MAX_FIELDS, maxScalars);
    return layout.shape.fields.size() <= maxFields || depth == FULL_DEPTH ? maxFields : 0;
  }

  // ---- For a server's state

  boolean implementsContract(Object object) {
    return layoutOf(object).hasContract;
  }

  /** False if the object never changes, or its parts cannot be followed. */
  boolean canFollow(Object object) {
    if (isImmutable(object)) {
      return false;
    }
    Layout layout = layoutOf(object);
    return layout.isPlain
        || layout.hasFields()
        || object instanceof AtomicInteger
        || object instanceof AtomicLong
        || object instanceof AtomicBoolean
        || object instanceof AtomicReference;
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
    return object == null || isImmutable(unwrap(object)) || Optional.empty().equals(object)
        ? of(object, object instanceof byte[] ? 0 : RECORD_DEPTH)
        : new Composite(layoutOf(object), CLOSED, List.of());
  }

  /** False for a lock, a channel and the like. */
  static boolean isState(@Nullable Object preview) {
    return !(preview instanceof Composite(Layout layout, _, _))
        || (layout.isTelling()
            && !layout.shape.name.matches(".*(Condition(Object)?|Channel|Persister)"));
  }

  /** Whether it is a collection of which something is left out. */
  static boolean isAbridged(@Nullable Object preview) {
    return unwrap(preview) instanceof Composite(Layout layout, int size, var parts)
        && layout.shape.isCollection()
        && size > 0
        && (parts.size() < (layout.shape.kind == Kind.MAP ? 2 * size : size)
            || !isScalar(parts.getLast()));
  }

  // ---- Classes

  boolean isPlainCollection(@Nullable Object object) {
    return object instanceof Collection && layoutOf(object).isPlain;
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
    return new Layout(
        shape,
        CONTAINER.matcher(shape.name).matches(),
        shape.isCollection()
            && (type.isArray() || PLAIN_COLLECTION.matcher(type.getName()).matches()),
        !shape.fields.isEmpty()
            && !type.isRecord()
            && ClassUtils.getAllInterfaces(type).stream()
                .filter(it -> it.getClassLoader() != null)
                .anyMatch(it -> !program.contains(SolutionOutline.internalName(it))));
  }

  /**
   * False for a lock, a thread or an iterator, and for an object of which only the class is known.
   */
  static boolean isInformative(@Nullable Object preview) {
    return !(unwrap(preview) instanceof Composite(Layout layout, int size, var parts))
        || (layout.hasFields() ? size <= 0 || !parts.isEmpty() : layout.isTelling());
  }

  /** False if all that it shows is the name of a class. */
  static boolean hasContents(@Nullable Object preview) {
    return !(preview instanceof Composite it)
        || (it.size >= 0 && (it.layout.shape.isCollection() || !it.parts.isEmpty()));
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
    Shape shape = composite.layout.shape;
    List<String> texts = new ArrayList<>();
    for (Iterator<@Nullable Object> parts = composite.parts.iterator(); parts.hasNext(); ) {
      String key = shape.kind == Kind.MAP ? format(parts.next()) + "=" : "";
      String field = shape.fields.isEmpty() ? "" : shape.fields.get(texts.size()).getName() + "=";
      texts.add(key + field + format(parts.next()));
    }
    int omitted = composite.size - texts.size();
    if (composite.size < 0 || (texts.isEmpty() && !shape.isCollection())) {
      return shape.name + (composite.size == UNREADABLE ? " (unreadable)" : "");
    } else if (!shape.isCollection()) {
      return shape.name + "[" + String.join(", ", texts) + (omitted > 0 ? ", …]" : "]");
    } else if (texts.isEmpty() && shape.name.equals("byte[]")) {
      return "byte[" + composite.size + "]";
    } else if (omitted > 0) {
      texts.addFirst(texts.isEmpty() ? "size " + omitted : "(" + omitted + " more)");
    }
    return shape.kind == Kind.SEQUENCE ? texts.toString() : "{" + String.join(", ", texts) + "}";
  }
}
