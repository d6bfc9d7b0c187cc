package codec.json;

import codec.json.RegisteredTypes.Registered;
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
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which types can be serialized, and builds their adapters. Analyzing a type either yields
 * adapters for it and for the types of its fields, or throws an error that names the offending
 * field.
 *
 * <p>Each instance performs one analysis. The results are cached and shared.
 */
final class TypeAnalyzer {

  /** The adapters for generic types. Adapters for plain classes are cached in {@link KnownType}. */
  private static final ConcurrentMap<Type, TypeAdapter<Object>> GENERIC_ADAPTERS =
      new ConcurrentHashMap<>();

  private static final Gson GSON = new Gson();

  /** Types that use Gson's built-in adapters. */
  private static final Set<Class<?>> SCALARS =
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

  /** The JDK types that may be the declared type of a tagged value. */
  private static final Set<Class<?>> TAGGED_JDK_TYPES =
      Set.of(
          Object.class,
          Number.class,
          Comparable.class,
          CharSequence.class,
          Record.class,
          Enum.class,
          java.io.Serializable.class);

  /** The classes seen so far in this analysis, so that recursive types do not loop forever. */
  private final Map<Class<?>, DeferredAdapter> visited = new HashMap<>();

  private TypeAnalyzer() {}

  /** Returns the adapter for a type. The elements of a raw generic type are treated as Objects. */
  static TypeAdapter<Object> adapterFor(Type type) {
    TypeAdapter<Object> cached = cached(type);
    if (cached == null) {
      TypeAnalyzer analyzer = new TypeAnalyzer();
      cached = analyzer.adapter(type, nameOf(type));
      cache(type, cached);
      analyzer.visited.forEach((c, adapter) -> cache(c, adapter.target()));
    }
    return cached;
  }

  private static @Nullable TypeAdapter<Object> cached(Type type) {
    return type instanceof Class<?> c ? KnownType.of(c).adapter : GENERIC_ADAPTERS.get(type);
  }

  private static void cache(Type type, TypeAdapter<Object> adapter) {
    if (!(type instanceof Class<?> c)) {
      GENERIC_ADAPTERS.putIfAbsent(type, adapter);
    } else if (KnownType.of(c).adapter == null) {
      KnownType.of(c).adapter = adapter;
    }
  }

  static String nameOf(Type type) {
    return type instanceof Class<?> c ? c.getSimpleName() : type.getTypeName();
  }

  /** Throws if a type cannot be serialized. The message starts with {@code where}. */
  static void check(Class<?> type, String where) {
    new TypeAnalyzer().adapter(type, where);
  }

  /** A value's class. For an enum constant with a body, this is the enum, not its subclass. */
  static Class<?> classOf(Object value) {
    return value instanceof Enum ? enumOrSelf(value.getClass()) : value.getClass();
  }

  /** The enum, given the class of a constant with a body. Any other type is returned unchanged. */
  static Class<?> enumOrSelf(Class<?> type) {
    Class<?> superclass = type.getSuperclass();
    return superclass != null && superclass.isEnum() ? superclass : type;
  }

  static boolean isJdkClass(Class<?> type) {
    String name = type.getName();
    return name.startsWith("java.") || name.startsWith("javax.") || name.startsWith("jdk.");
  }

  /** The wrapper class for a primitive type. Any other type is returned unchanged. */
  @SuppressWarnings("unchecked")
  static <T> Class<T> boxed(Class<T> type) {
    return type.isPrimitive() ? (Class<T>) MethodType.methodType(type).wrap().returnType() : type;
  }

  /**
   * Returns the adapter for a type.
   *
   * @param where the field that has this type, for error messages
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
      default -> throw notSerializable(where, type.getTypeName(), "");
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
    if (type.isPrimitive() || SCALARS.contains(type)) {
      return scalar(type);
    }
    if (enumOrSelf(type).isEnum()) {
      return Adapters.enumeration(enumOrSelf(type));
    }
    if (type == Optional.class) {
      return Adapters.optional(adapter(arguments[0], where));
    }
    if (type == EnumSet.class || type == EnumMap.class) {
      Class<?> plain = type == EnumSet.class ? Set.class : Map.class;
      return new EnumContainerAdapter(
          where, erasure(arguments[0]), container(plain, arguments, where));
    }
    if (isJdkClass(type)
        && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))) {
      return container(type, arguments, where);
    }
    if (type == Object.class || Modifier.isAbstract(type.getModifiers())) {
      return tagged(type, where);
    }
    return struct(type, where);
  }

  private TypeAdapter<Object> container(Class<?> type, Type[] arguments, String where) {
    LossCheck check = new LossCheck(where, type);
    if (Collection.class.isAssignableFrom(type)) {
      return Adapters.collection(
          Containers.collectionFactory(type, where), adapter(arguments[0], where), check);
    }
    TypeAdapter<Object> values = adapter(arguments[1], where);
    var factory = Containers.mapFactory(type, where);
    return arguments[0] == String.class
        ? Adapters.stringMap(factory, values, check)
        : Adapters.map(factory, adapter(arguments[0], where), values, check);
  }

  @SuppressWarnings("unchecked")
  private static TypeAdapter<Object> scalar(Class<?> type) {
    return (TypeAdapter<Object>) GSON.getAdapter(type);
  }

  private TypeAdapter<Object> tagged(Class<?> declared, String where) {
    if (isJdkClass(declared) && !TAGGED_JDK_TYPES.contains(declared)) {
      throw notSerializable(where, declared.getName(), "");
    }
    Map<String, Registered> permitted = new LinkedHashMap<>();
    addPermitted(declared, permitted);
    return new TaggedAdapter(where, declared, permitted);
  }

  private void addPermitted(Class<?> declared, Map<String, Registered> permitted) {
    // An enum whose constants have bodies is implicitly sealed, and may be abstract.
    if (!declared.isSealed() || declared.isEnum()) {
      return;
    }
    for (Class<?> subtype : declared.getPermittedSubclasses()) {
      addPermitted(subtype, permitted);
      if (subtype.isEnum() || !Modifier.isAbstract(subtype.getModifiers())) {
        String tag = subtype.getSimpleName();
        Registered entry = new Registered(tag, subtype, adapter(subtype, tag));
        Registered existing = permitted.putIfAbsent(tag, entry);
        if (existing != null && existing.type() != subtype) {
          throw new IllegalArgumentException(
              declared.getName()
                  + " permits two classes with the simple name "
                  + tag
                  + "; values are tagged by simple name only, so rename one of the classes");
        }
      }
    }
  }

  private TypeAdapter<Object> struct(Class<?> type, String where) {
    TypeAdapter<Object> cached = cached(type);
    if (cached != null) {
      return cached;
    }
    DeferredAdapter earlier = visited.get(type);
    if (earlier != null) {
      return earlier;
    }
    requirePlainData(type, where);
    DeferredAdapter deferred = new DeferredAdapter();
    visited.put(type, deferred);
    StructAdapter struct =
        type.isRecord() ? Structs.ofRecord(type, this) : Structs.ofClass(type, where, this);
    deferred.setTarget(struct);
    return struct;
  }

  private static void requirePlainData(Class<?> type, String where) {
    if (type.isHidden() || type.isSynthetic()) {
      throw notSerializable(where, "a lambda", "");
    }
    if (isJdkClass(type) || ClassLoader.class.isAssignableFrom(type)) {
      throw notSerializable(where, type.getName(), "");
    }
    if (type.isAnonymousClass()) {
      throw notSerializable(where, "an anonymous class", "");
    }
    boolean isInnerClass =
        type.getEnclosingClass() != null && !Modifier.isStatic(type.getModifiers());
    if (isInnerClass) {
      throw notSerializable(where, type.getName(), " (make it a record, or static)");
    }
  }

  static IllegalArgumentException notSerializable(String where, String what, String hint) {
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
      case WildcardType w -> erasure(w.getUpperBounds()[0]);
      default -> Object.class;
    };
  }
}
