package labkit.explain.code;

import static labkit.explain.code.ObjectHistory.SUMMARY;

import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.events.OneLine;
import labkit.timeline.CodeTrace.Shape;
import labkit.usercode.ClassList;
import org.apache.commons.lang3.ClassUtils;
import org.apache.commons.lang3.function.Failable;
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
  private static final int MAX_ENTRIES = 30;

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
  private record Layout(String name, Form form, List<Field> fields, boolean hasContract) {
    Layout(String name, Form form) {
      this(name, form, List.of(), false);
    }
  }

  /** A field, an element or a mapping. */
  record Entry(@Nullable Object key, @Nullable Object content) {}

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
      default -> composite(object, layoutOf(object.getClass()), depth);
    };
  }

  private Composite composite(Object object, Layout layout, int depth) {
    List<@Nullable Object> parts = new ArrayList<>(0);
    try {
      int size =
          switch (layout.form) {
            case OPAQUE, CONTAINER -> 0;
            case OBJECT -> addFields(object, layout.fields, depth, parts);
            case SEQUENCE -> addElements(object, depth, parts);
            case MAP -> addEntries((Map<?, ?>) object, depth, parts);
          };
      return new Composite(layout, size, parts);
    } catch (IllegalAccessException | ConcurrentModificationException _) { // a stale sublist
      return new Composite(new Layout(layout.name, Form.CONTAINER), 0, List.of());
    }
  }

  private int addFields(Object object, List<Field> fields, int depth, List<@Nullable Object> parts)
      throws IllegalAccessException {
    // A large object inside another is usually a reference back to the server.
    boolean isOpened = fields.size() > MAX_FIELDS ? depth == FULL_DEPTH : depth > 0;
    for (int i = 0; isOpened && i < Math.min(MAX_FIELDS, fields.size()); i++) {
      parts.add(of(fields.get(i).get(object), depth - 1));
    }
    return fields.size();
  }

  /** The end of a list is where a log changes, so this goes backward. */
  private int addElements(Object object, int depth, List<@Nullable Object> parts) {
    int size = object instanceof Collection<?> all ? all.size() : Array.getLength(object);
    if (depth == 0 || (object instanceof byte[] && size > MAX_SCALAR_ELEMENTS)) {
      return size;
    }
    Iterator<?> backward =
        object instanceof SequencedCollection<?> ordered
            ? ordered.reversed().iterator()
            : object instanceof Collection<?> set ? set.iterator() : null;
    for (int i = size - 1; i >= 0 && hasRoom(parts, 1); i--) {
      parts.add(of(backward == null ? Array.get(object, i) : backward.next(), depth - 1));
    }
    Collections.reverse(parts);
    return size;
  }

  private int addEntries(Map<?, ?> map, int depth, List<@Nullable Object> parts) {
    if (depth > 0) {
      for (var entries = map.entrySet().iterator(); entries.hasNext() && hasRoom(parts, 2); ) {
        Map.Entry<?, ?> entry = entries.next();
        parts.add(of(entry.getKey(), depth - 1));
        parts.add(of(entry.getValue(), depth - 1));
      }
    }
    return map.size();
  }

  private static boolean hasRoom(List<@Nullable Object> parts, int partsPerElement) {
    boolean areScalars = parts.isEmpty() || isScalar(parts.getLast());
    return parts.size() / partsPerElement < (areScalars ? MAX_SCALAR_ELEMENTS : MAX_OTHER_ELEMENTS);
  }

  // ---- For a server's state

  boolean implementsContract(Object object) {
    return layoutOf(object.getClass()).hasContract;
  }

  /** Null if the object never changes, or its entries cannot be followed. */
  @Nullable Shape shapeOf(Object object) {
    if (object instanceof AtomicInteger
        || object instanceof AtomicLong
        || object instanceof AtomicBoolean
        || object instanceof AtomicReference) {
      return Shape.ATOMIC;
    } else if (object.getClass().equals(CompletableFuture.class)) {
      return Shape.FUTURE;
    } else if (isImmutable(object, RECORD_DEPTH)) {
      return null;
    }
    Layout layout = layoutOf(object.getClass());
    return switch (layout.form) {
      case OPAQUE, CONTAINER -> null;
      case OBJECT -> Shape.OBJECT;
      case MAP -> Shape.MAP;
      // A view's changes count as its list's.
      case SEQUENCE ->
          layout.name.equals("SubList") ? null : object instanceof Set ? Shape.SET : Shape.LIST;
    };
  }

  private boolean isImmutable(@Nullable Object object, int depth) {
    return isScalar(object)
        || object instanceof byte[]
        || (object instanceof Record
            && depth > 0
            && entriesOf(object, Shape.OBJECT).stream()
                .allMatch(it -> isImmutable(it.content, depth - 1)));
  }

  /** Has only the class's name if the object may change. */
  @Nullable Object ofLastingParts(@Nullable Object object) {
    if (object == null
        || isImmutable(unwrap(object), RECORD_DEPTH)
        || Optional.empty().equals(object)) {
      return of(object, object instanceof byte[] ? 0 : RECORD_DEPTH);
    }
    Layout layout = layoutOf(object.getClass());
    boolean holdsData = !layout.name.matches(".*(Condition(Object)?|Channel|Persister)");
    Form form = holdsData && layout.form != Form.OPAQUE ? Form.CONTAINER : Form.OPAQUE;
    return new Composite(new Layout(layout.name, form), 0, List.of());
  }

  /** Of a large list, only the end. */
  List<Entry> entriesOf(Object object, Shape shape) {
    List<Entry> entries = new ArrayList<>();
    switch (shape) {
      case OBJECT -> {
        for (Field field : layoutOf(object.getClass()).fields) {
          entries.add(new Entry(field.getName(), Failable.get(() -> field.get(object))));
        }
      }
      case MAP -> {
        entries.add(new Entry(SUMMARY, ((Map<?, ?>) object).size()));
        ((Map<?, ?>) object)
            .entrySet().stream()
                .limit(MAX_ENTRIES)
                .forEach(it -> entries.add(new Entry(it.getKey(), it.getValue())));
      }
      case SET -> {
        entries.add(new Entry(SUMMARY, ((Set<?>) object).size()));
        ((Set<?>) object).stream().limit(MAX_ENTRIES).forEach(it -> entries.add(new Entry(it, it)));
      }
      case LIST -> {
        Object all = object instanceof ArrayDeque<?> deque ? deque.toArray() : object;
        int size = all instanceof List<?> list ? list.size() : Array.getLength(all);
        entries.add(new Entry(SUMMARY, size));
        for (int i = Math.max(0, size - MAX_ENTRIES); i < size; i++) {
          entries.add(new Entry(i, all instanceof List<?> list ? list.get(i) : Array.get(all, i)));
        }
      }
      case ATOMIC ->
          entries.add(
              new Entry(
                  SUMMARY, object instanceof AtomicReference<?> it ? it.get() : of(object, 0)));
      case FUTURE -> {
        Future<?> future = (Future<?>) object;
        Future.State state = future.state();
        entries.add(new Entry(SUMMARY, state == Future.State.SUCCESS ? future.resultNow() : state));
      }
    }
    return entries;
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
    return object instanceof Collection && layoutOf(object.getClass()).form == Form.SEQUENCE;
  }

  boolean isComponent(@Nullable Object object, String name) {
    return object instanceof Record
        && layoutOf(object.getClass()).fields.stream().anyMatch(it -> it.getName().equals(name));
  }

  private Layout layoutOf(Class<?> type) {
    Layout known = layouts.get(type.getName());
    return known != null ? known : layouts.computeIfAbsent(type.getName(), _ -> newLayout(type));
  }

  /** Precompiled code keeps its secrets, except for the records that it hands out. */
  private Layout newLayout(Class<?> type) {
    String name = type.isHidden() ? "lambda" : type.getSimpleName();
    if (type.isArray() || PLAIN_COLLECTION.matcher(type.getName()).matches()) {
      return new Layout(name, Map.class.isAssignableFrom(type) ? Form.MAP : Form.SEQUENCE);
    }
    if (!isOpen(type)) {
      return new Layout(name, CONTAINER.matcher(name).matches() ? Form.CONTAINER : Form.OPAQUE);
    }
    List<Field> fields =
        Stream.<Class<?>>iterate(type, this::isOpen, Class::getSuperclass)
            .flatMap(it -> Stream.of(it.getDeclaredFields()))
            .filter(it ->
                !Modifier.isStatic(it.getModifiers()) && !it.isSynthetic() && it.trySetAccessible())
            .toList();
    boolean hasContract =
        !type.isRecord()
            && ClassUtils.getAllInterfaces(type).stream()
                .anyMatch(it -> it.getClassLoader() != null && !isOpen(it));
    return new Layout(name, Form.OBJECT, fields, hasContract);
  }

  private boolean isOpen(Class<?> type) {
    String name = type.getName().replace('.', '/');
    return program.contains(name)
        || (type.isRecord()
            && (Modifier.isPublic(type.getModifiers())
                || !ClassList.PRECOMPILED.read().contains(name)));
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
      case Character character -> "'" + character + "'";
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
            case OBJECT -> layout.fields.get(texts.size()).getName() + "=";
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
