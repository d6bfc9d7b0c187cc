package labrpc.json;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import java.lang.invoke.MethodType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import labrpc.json.RegisteredTypes.Registered;
import org.jspecify.annotations.Nullable;

/**
 * Decides which types can travel, and makes their adapters. A type is analyzed once: either it and
 * the types of its fields get adapters, or an error names the field that cannot travel.
 *
 * <p>Each instance of this class makes one such analysis; its results are kept for all.
 */
final class Shapes {

  /** The adapters of types that are no classes. {@link KnownType} has the others. */
  private static final ConcurrentMap<Type, TypeAdapter<Object>> OTHERS = new ConcurrentHashMap<>();

  private static final Gson GSON = new Gson();

  /** Types whose adapter is Gson's own. */
  private static final Set<Class<?>> LEAVES =
      Set.of(
          String.class,
          Boolean.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Character.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class);

  /** The types of the JDK that a field with a tagged value may be declared as. */
  private static final Set<Class<?>> OPEN_JDK_TYPES =
      Set.of(
          Object.class,
          Number.class,
          Comparable.class,
          CharSequence.class,
          Record.class,
          Enum.class,
          java.io.Serializable.class);

  /** The classes that are being analyzed; a class that contains itself is found here. */
  private final Map<Class<?>, ForwardAdapter> found = new HashMap<>();

  private Shapes() {}

  /** The adapter of a type; of a class whose type arguments, if it has any, are unknown. */
  static TypeAdapter<Object> of(Type type) {
    TypeAdapter<Object> known = known(type);
    if (known == null) {
      Shapes shapes = new Shapes();
      known = shapes.adapter(type, nameOf(type));
      keep(type, known);
      shapes.found.forEach((c, adapter) -> keep(c, adapter.target()));
    }
    return known;
  }

  private static @Nullable TypeAdapter<Object> known(Type type) {
    return type instanceof Class<?> c ? KnownType.of(c).adapter : OTHERS.get(type);
  }

  private static void keep(Type type, TypeAdapter<Object> adapter) {
    if (!(type instanceof Class<?> c)) {
      OTHERS.putIfAbsent(type, adapter);
    } else if (KnownType.of(c).adapter == null) {
      KnownType.of(c).adapter = adapter;
    }
  }

  static String nameOf(Type type) {
    return type instanceof Class<?> c ? c.getSimpleName() : type.getTypeName();
  }

  /** Throws if a type cannot travel, naming the place where it stands. */
  static void check(Class<?> type, String where) {
    new Shapes().adapter(type, where);
  }

  /** A value's class; of an enum constant with a body the enum. */
  static Class<?> classOf(Object value) {
    return value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
  }

  static boolean isOfTheJdk(Class<?> type) {
    String name = type.getName();
    return name.startsWith("java.") || name.startsWith("javax.") || name.startsWith("jdk.");
  }

  /** Integer for int, and so on; any other type itself. */
  @SuppressWarnings("unchecked")
  static <T> Class<T> boxed(Class<T> type) {
    return type.isPrimitive() ? (Class<T>) MethodType.methodType(type).wrap().returnType() : type;
  }

  /**
   * Returns the adapter of a type.
   *
   * @param where the field that has it, for error messages
   */
  TypeAdapter<Object> adapter(Type type, String where) {
    return switch (type) {
      case Class<?> c -> adapter(c, new Type[] {Object.class, Object.class}, where);
      case ParameterizedType p ->
          adapter((Class<?>) p.getRawType(), p.getActualTypeArguments(), where);
      case GenericArrayType a -> {
        Type component = a.getGenericComponentType();
        yield Adapters.array(erasure(component), adapter(component, where));
      }
      case WildcardType w -> adapter(w.getUpperBounds()[0], where);
      case TypeVariable<?> v -> adapter(Object.class, where);
      default -> throw cannotTravel(where, type.getTypeName(), "");
    };
  }

  private TypeAdapter<Object> adapter(Class<?> type, Type[] arguments, String where) {
    if (type == byte[].class) {
      return Adapters.base64();
    }
    if (type.isArray()) {
      return Adapters.array(type.componentType(), adapter(type.componentType(), where));
    }
    if (boxed(type) == Double.class || boxed(type) == Float.class) {
      return Adapters.floating(boxed(type));
    }
    if (type.isPrimitive() || LEAVES.contains(type)) {
      return leaf(type);
    }
    if (type.isEnum()) {
      return Adapters.enumeration(type);
    }
    if (type == Optional.class) {
      return Adapters.optional(adapter(arguments[0], where));
    }
    if (isOfTheJdk(type) && Collection.class.isAssignableFrom(type)) {
      return Adapters.collection(Containers.collections(type, where), adapter(arguments[0], where));
    }
    if (isOfTheJdk(type) && Map.class.isAssignableFrom(type)) {
      TypeAdapter<Object> values = adapter(arguments[1], where);
      return arguments[0] == String.class
          ? Adapters.stringMap(Containers.maps(type, where), values)
          : Adapters.map(Containers.maps(type, where), adapter(arguments[0], where), values);
    }
    if (type == Object.class || Modifier.isAbstract(type.getModifiers())) {
      return open(type, where);
    }
    return struct(type, where);
  }

  @SuppressWarnings("unchecked")
  private static TypeAdapter<Object> leaf(Class<?> type) {
    return (TypeAdapter<Object>) GSON.getAdapter(type);
  }

  private TypeAdapter<Object> open(Class<?> declared, String where) {
    if (isOfTheJdk(declared) && !OPEN_JDK_TYPES.contains(declared)) {
      throw cannotTravel(where, declared.getName(), "");
    }
    Map<String, Registered> permitted = new LinkedHashMap<>();
    addPermitted(declared, permitted);
    return new OpenAdapter(where, declared, permitted);
  }

  private void addPermitted(Class<?> declared, Map<String, Registered> permitted) {
    if (!declared.isSealed()) {
      return;
    }
    for (Class<?> subtype : declared.getPermittedSubclasses()) {
      addPermitted(subtype, permitted);
      if (!Modifier.isAbstract(subtype.getModifiers())) {
        String tag = subtype.getSimpleName();
        Registered mine = new Registered(tag, subtype, adapter(subtype, tag));
        Registered first = permitted.putIfAbsent(tag, mine);
        if (first != null && first.type() != subtype) {
          throw new IllegalArgumentException(
              declared.getName()
                  + " permits two classes of the simple name "
                  + tag
                  + "; values are tagged by simple name only, so rename one of the classes");
        }
      }
    }
  }

  private TypeAdapter<Object> struct(Class<?> type, String where) {
    TypeAdapter<Object> known = known(type);
    if (known != null) {
      return known;
    }
    ForwardAdapter earlier = found.get(type);
    if (earlier != null) {
      return earlier;
    }
    rejectWhatIsNoData(type, where);
    ForwardAdapter forward = new ForwardAdapter();
    found.put(type, forward);
    StructAdapter struct =
        type.isRecord() ? Structs.ofRecord(type, this) : Structs.ofClass(type, where, this);
    forward.pointTo(struct);
    return struct;
  }

  private static void rejectWhatIsNoData(Class<?> type, String where) {
    if (type.isHidden() || type.isSynthetic()) {
      throw cannotTravel(where, "a lambda", "");
    }
    if (isOfTheJdk(type) || ClassLoader.class.isAssignableFrom(type)) {
      throw cannotTravel(where, type.getName(), "");
    }
    if (type.isAnonymousClass()) {
      throw cannotTravel(where, "an anonymous class", "");
    }
    boolean carriesAnOuterObject =
        type.getEnclosingClass() != null && !Modifier.isStatic(type.getModifiers());
    if (carriesAnOuterObject) {
      throw cannotTravel(where, type.getName(), " (make it a record, or static)");
    }
  }

  static IllegalArgumentException cannotTravel(String where, String what, String hint) {
    return new IllegalArgumentException(
        where
            + ": "
            + what
            + " cannot be sent in an RPC"
            + hint
            + "; send only plain data: records, strings, numbers, enums, lists and maps");
  }

  private static Class<?> erasure(Type type) {
    return switch (type) {
      case Class<?> c -> c;
      case ParameterizedType p -> (Class<?>) p.getRawType();
      case GenericArrayType a -> erasure(a.getGenericComponentType()).arrayType();
      case TypeVariable<?> v -> erasure(v.getBounds()[0]);
      default -> Object.class;
    };
  }
}
