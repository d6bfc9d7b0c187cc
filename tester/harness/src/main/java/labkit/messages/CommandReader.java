package labkit.messages;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import labkit.events.OneLine;
import org.apache.commons.lang3.Validate;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads commands and results of every type that Codec accepts, by reflection. It never calls a
 * method of the code under test, which could block on a lock or change a simulated run.
 */
public final class CommandReader {

  /** What stands in for the text of an unreadable command. */
  public static final String UNREADABLE = "an unreadable object";

  /** A container that overrides one of these cannot be read without running the solution's code. */
  private static final Set<String> TRAVERSAL_METHODS =
      Set.of("iterator", "listIterator", "toArray", "entrySet", "size");

  /** A command that nests deeper counts as unreadable, because it may contain a cycle. */
  private static final int MAX_DEPTH = 255;

  /** Not a hash map, because in a simulation every class has the same hash code. */
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          List<Field> fields = FieldUtils.getAllFieldsList(type);
          fields.removeIf(it ->
              it.isSynthetic()
                  || (it.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) != 0);
          fields.forEach(field -> field.setAccessible(true));
          return fields;
        }
      };

  private enum Shape {
    SCALAR,
    SEQUENCE,
    SET,
    MAP_ENTRY,
    STRUCT
  }

  private record Node(Shape shape, @Nullable Object source, List<Node> children) {
    Class<?> type() {
      return Objects.requireNonNull(source).getClass();
    }
  }

  /** A value, and the type that its field or container declares for it. */
  private record Part(@Nullable Object value, Type declared) {}

  private CommandReader() {}

  /**
   * A text that is the same for equal commands, even across processes, and for a leader's command
   * and the copies that its followers decode. It is empty if the command is unreadable.
   */
  public static Optional<String> text(@Nullable Object command) {
    return read(command).map(CommandReader::format);
  }

  /** One line for a report. */
  public static String describe(@Nullable Object value) {
    return OneLine.of(text(value).orElse(UNREADABLE));
  }

  /** The command as in an RPC, where an object is wrapped in a field named after its class. */
  public static JsonElement json(@Nullable Object command) {
    return read(command).map(CommandReader::toJson).orElse(new JsonPrimitive("?"));
  }

  /** Tests whether the command holds that very object, rather than an equal one. */
  public static Predicate<@Nullable Object> partsOf(@Nullable Object command) {
    Optional<Node> root = read(command);
    return part -> root.isPresent() && holds(root.get(), part);
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean holds(Node node, @Nullable Object part) {
    for (Node child : node.children) {
      if (holds(child, part)) {
        return true;
      }
    }
    return node.source == part;
  }

  private static Optional<Node> read(@Nullable Object command) {
    try {
      return Optional.of(read(new Part(command, Object.class), MAX_DEPTH));
    } catch (IllegalAccessException | RuntimeException _) {
      return Optional.empty();
    }
  }

  private static Node read(Part whole, int depthLeft) throws IllegalAccessException {
    Validate.isTrue(depthLeft > 0);
    if (whole.value == null || isScalar(whole.value)) {
      return new Node(Shape.SCALAR, whole.value, List.of());
    }
    List<Part> parts = new ArrayList<>();
    Shape shape = split(whole.value, whole.declared, parts);
    List<Node> children = new ArrayList<>(parts.size());
    for (Part part : parts) {
      children.add(read(part, depthLeft - 1));
    }
    return new Node(shape, whole.value, children);
  }

  private static boolean isScalar(Object value) {
    return value instanceof String
        || (value instanceof Number && isJdkClass(value.getClass()))
        || value instanceof Enum<?>
        || value instanceof Boolean
        || value instanceof byte[]
        || value instanceof Character
        || value instanceof UUID;
  }

  /** Adds the object's elements or fields to {@code parts}. */
  private static Shape split(Object object, Type declared, List<Part> parts)
      throws IllegalAccessException {
    Class<?> type = object.getClass();

    if (type.isArray()) {
      Type element = componentOf(declared, type);
      for (int i = 0; i < Array.getLength(object); i++) {
        parts.add(new Part(Array.get(object, i), element));
      }
      return Shape.SEQUENCE;
    }
    if (object instanceof Collection<?> || object instanceof Map<?, ?>) {
      return splitContainer(object, declared, parts);
    }
    if (!isJdkClass(type)) {
      for (Field field : FIELDS.get(type)) {
        parts.add(new Part(field.get(object), field.getGenericType()));
      }
      return Shape.STRUCT;
    }
    return switch (object) {
      case Map.Entry<?, ?> entry -> {
        parts.add(new Part(entry.getKey(), argumentOf(declared, 0)));
        parts.add(new Part(entry.getValue(), argumentOf(declared, 1)));
        yield Shape.MAP_ENTRY;
      }
      case Optional<?> optional -> {
        optional.ifPresent(it -> parts.add(new Part(it, argumentOf(declared, 0))));
        yield Shape.SEQUENCE;
      }
      default -> throw new IllegalArgumentException("Codec does not accept " + type);
    };
  }

  /** Codec copies only the elements, even if the container's class is the solution's own. */
  private static Shape splitContainer(Object container, Type declared, List<Part> parts) {
    for (Class<?> type = container.getClass(); !isJdkClass(type); type = type.getSuperclass()) {
      for (Method method : type.getDeclaredMethods()) {
        Validate.isTrue(!TRAVERSAL_METHODS.contains(method.getName()));
      }
    }
    if (container instanceof Map<?, ?> map) {
      // An entry has the same type arguments as its map.
      Arrays.stream(map.entrySet().toArray()).forEach(it -> parts.add(new Part(it, declared)));
      return Shape.SET;
    }
    Type element = argumentOf(declared, 0);
    Arrays.stream(((Collection<?>) container).toArray())
        .forEach(it -> parts.add(new Part(it, element)));
    return isOrdered(declared, container) ? Shape.SEQUENCE : Shape.SET;
  }

  private static String format(Node node) {
    StringBuilder text = new StringBuilder();
    append(node, text);
    return text.toString();
  }

  private static void append(Node node, StringBuilder text) {
    switch (node.shape) {
      case SCALAR -> text.append(formatScalar(node.source));
      case SEQUENCE -> text.append(node.children.stream().map(CommandReader::format).toList());
      case SET -> text.append(node.children.stream().map(CommandReader::format).sorted().toList());
      case MAP_ENTRY -> {
        append(node.children.getFirst(), text);
        append(node.children.getLast(), text.append('='));
      }
      case STRUCT -> {
        List<Field> fields = FIELDS.get(node.type());
        text.append(node.type().getSimpleName()).append('[');
        for (int i = 0; i < fields.size(); i++) {
          text.append(i == 0 ? "" : ", ").append(fields.get(i).getName()).append('=');
          append(node.children.get(i), text);
        }
        text.append(']');
      }
    }
  }

  private static String formatScalar(@Nullable Object value) {
    return switch (value) {
      case Enum<?> constant -> constant.name();
      case byte[] bytes -> Arrays.toString(bytes);
      case null, default -> String.valueOf(value);
    };
  }

  private static JsonElement toJson(Node node) {
    if (node.shape == Shape.SCALAR) {
      return switch (node.source) {
        case null -> JsonNull.INSTANCE;
        case Number number -> new JsonPrimitive(number);
        case Boolean flag -> new JsonPrimitive(flag);
        default -> new JsonPrimitive(formatScalar(node.source));
      };
    }
    JsonArray parts = new JsonArray();
    node.children.forEach(child -> parts.add(toJson(child)));
    if (node.source instanceof Optional<?>) {
      return parts.isEmpty() ? JsonNull.INSTANCE : parts.get(0);
    }
    if (node.shape != Shape.STRUCT) {
      return parts;
    }
    JsonObject fields = new JsonObject();
    Iterator<JsonElement> values = parts.iterator();
    FIELDS.get(node.type()).forEach(field -> fields.add(field.getName(), values.next()));
    JsonObject wrapper = new JsonObject();
    wrapper.add(node.type().getSimpleName(), fields);
    return wrapper;
  }

  private static boolean isJdkClass(Class<?> type) {
    return type.getName().startsWith("java.");
  }

  // ---- Declared types, which determine the classes of the copy that Codec makes

  /**
   * Whether the order of a collection is part of its value. A field of type Collection may hold a
   * set on the leader and a list on the followers, so there it is not.
   */
  private static boolean isOrdered(Type declared, Object collection) {
    Type raw = declared instanceof ParameterizedType generic ? generic.getRawType() : declared;
    Class<?> type =
        raw instanceof Class<?> known && Collection.class.isAssignableFrom(known)
            ? known
            : collection.getClass();
    return List.class.isAssignableFrom(type) || Deque.class.isAssignableFrom(type);
  }

  /** A type argument's upper bound; Object if there is no such argument. */
  private static Type argumentOf(Type declared, int position) {
    if (!(declared instanceof ParameterizedType generic)) {
      return Object.class;
    }
    Type[] arguments = generic.getActualTypeArguments();
    Type argument = position < arguments.length ? arguments[position] : Object.class;
    return argument instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0] : argument;
  }

  private static Type componentOf(Type declared, Class<?> arrayClass) {
    return switch (declared) {
      case GenericArrayType array -> array.getGenericComponentType();
      case Class<?> type when type.isArray() -> type.componentType();
      default -> arrayClass.componentType();
    };
  }
}
