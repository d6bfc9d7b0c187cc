package labkit.simulator.fields;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.DoubleAccumulator;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.usercode.CodeOrigin;
import org.jspecify.annotations.Nullable;

/** How to look inside the objects of one class, without blocking or running the solution's code. */
public final class Shape {

  public enum Kind {
    /** An immutable value whose {@code toString} and {@code equals} belong to the JDK. */
    SCALAR,
    /** Shown only by its class's name. */
    OPAQUE,
    /** Holds one value, like an {@code AtomicInteger}. */
    BOX,
    SEQUENCE,
    SET,
    MAP,
    /** A record or another data class; see {@link SolutionOutline}. */
    DATA,
    /** Any other object of the solution. */
    OBJECT
  }

  /**
   * Some or all of an object's {@code size} parts. A part's key is its {@link Field}, its key in a
   * map, or the element itself in a set. Any other part's is null.
   */
  public record Contents(@Nullable Object[] keys, @Nullable Object[] values, int size) {}

  /** Finds the shapes of a solution's objects. */
  public static final class Cache {

    private final SolutionOutline solution;

    // Keyed by class name, because all Class objects have the same hash in a simulator's JVM.
    private final Map<String, Shape> shapes = new HashMap<>();

    public Cache(SolutionOutline solution) {
      this.solution = solution;
    }

    /** Null counts as a scalar. */
    public Shape of(@Nullable Object object) {
      Class<?> type = object == null ? String.class : object.getClass();
      return shapes.computeIfAbsent(type.getName(), _ -> new Shape(type, solution));
    }

    /** The collection behind any wrappers. A suspended thread may hold a wrapper's monitor. */
    public Object unwrap(Object object) {
      return of(object).delegate.map(it -> valueOf(it, object)).map(this::unwrap).orElse(object);
    }
  }

  private static final Pattern SCALARS =
      Pattern.compile(
          "java\\.(lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double)"
              + "|math\\.Big\\w+|time\\.\\w+|util\\.(UUID|Optional\\w+))");
  private static final Pattern WRAPPERS =
      Pattern.compile("java\\.util\\.Collections\\$(Synchronized|Unmodifiable).*");

  public final Kind kind;
  public final String name;
  public final boolean isMutable;

  /** Empty unless the object's parts are its fields. */
  public final List<Field> fields;

  /** For a synchronized or unmodifiable wrapper, the field that holds the real collection. */
  final Optional<Field> delegate;

  private final List<Field> locks;

  /** Treats an object, or a class if the field is static, as a box around one of its fields. */
  public Shape(Field field) {
    kind = Kind.BOX;
    name = field.getName();
    isMutable = true;
    fields = List.of(field);
    delegate = Optional.empty();
    locks = List.of();
  }

  private Shape(Class<?> type, SolutionOutline solution) {
    // Precompiled code keeps its secrets, except for the records that it hands out.
    boolean isPrecompiled =
        solution.isPrecompiled(elementType(type))
            && !(type.isRecord() && Modifier.isPublic(type.getModifiers()));
    kind = isPrecompiled ? Kind.OPAQUE : kindOf(type, solution);
    name = isPrecompiled ? "(precompiled)" : nameOf(type);
    fields =
        kind == Kind.DATA || kind == Kind.OBJECT
            ? instanceFields(type)
                .filter(it -> type.isRecord() || isOwn(it.getDeclaringClass(), solution))
                .toList()
            : List.of();
    locks =
        isCollection()
            ? instanceFields(type)
                .filter(it -> it.getType() == ReentrantLock.class && isJdk(it.getDeclaringClass()))
                .toList()
            : List.of();
    delegate =
        WRAPPERS.matcher(type.getName()).matches()
            ? instanceFields(type).filter(it -> it.getName().matches("[cm]")).findFirst()
            : Optional.empty();
    isMutable =
        isCollection() || kind == Kind.BOX
            ? type != Optional.class && !type.getName().startsWith("java.util.Immutable")
            : fields.stream().anyMatch(field -> !Modifier.isFinal(field.getModifiers()));
  }

  private static Class<?> elementType(Class<?> type) {
    return type.isArray() ? elementType(type.componentType()) : type;
  }

  private static String nameOf(Class<?> type) {
    if (type.isHidden()) {
      return "(lambda)";
    }
    return type.isArray()
        ? type.getSimpleName()
        : SolutionOutline.simpleName(SolutionOutline.internalName(type));
  }

  private static Kind kindOf(Class<?> type, SolutionOutline solution) {
    if (isAny(type, Enum.class) || SCALARS.matcher(type.getName()).matches()) {
      return Kind.SCALAR;
    }
    if (type.isArray()) {
      return Kind.SEQUENCE;
    }
    if (isJdk(type)) {
      return kindOfJdkClass(type);
    }
    if (!isOwn(type, solution)) {
      return type.isRecord() ? Kind.DATA : Kind.OPAQUE;
    }
    Class<?> base = type;
    while (isOwn(base, solution)) {
      base = Objects.requireNonNull(base.getSuperclass());
    }
    if (isJdk(base)
        && !Modifier.isAbstract(base.getModifiers())
        && kindOfJdkClass(base) != Kind.OPAQUE) {
      return kindOfJdkClass(base);
    }
    return solution.isData(SolutionOutline.internalName(type)) ? Kind.DATA : Kind.OBJECT;
  }

  private static Kind kindOfJdkClass(Class<?> type) {
    if (isAny(type, Map.class)) {
      return Kind.MAP;
    }
    if (isAny(type, Set.class, BitSet.class, PriorityQueue.class, PriorityBlockingQueue.class)) {
      return Kind.SET;
    }
    if (isAny(type, Collection.class) || type.getName().matches(".*\\.Atomic\\w+Array")) {
      return Kind.SEQUENCE;
    }
    boolean isAtomic = isAny(type, Number.class, AtomicBoolean.class, AtomicReference.class);
    return isAtomic || isAny(type, Optional.class, StringBuilder.class, StringBuffer.class)
        ? Kind.BOX
        : Kind.OPAQUE;
  }

  private static boolean isAny(Class<?> type, Class<?>... supertypes) {
    return Stream.of(supertypes).anyMatch(supertype -> supertype.isAssignableFrom(type));
  }

  private static boolean isJdk(Class<?> type) {
    return CodeOrigin.of(type.getName()) == CodeOrigin.JDK;
  }

  private static boolean isOwn(Class<?> type, SolutionOutline solution) {
    return solution.contains(SolutionOutline.internalName(type));
  }

  /** The readable instance fields, starting with the inherited ones. */
  public static Stream<Field> instanceFields(@Nullable Class<?> type) {
    return type == null
        ? Stream.empty()
        : Stream.concat(
            instanceFields(type.getSuperclass()),
            readableFields(type).filter(field -> !Modifier.isStatic(field.getModifiers())));
  }

  public static Stream<Field> readableFields(Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .filter(field -> !field.isSynthetic() && field.trySetAccessible());
  }

  static @Nullable Object valueOf(Field field, Object object) {
    try {
      return field.get(object);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " was accessible before", e);
    }
  }

  public boolean isCollection() {
    return kind == Kind.SEQUENCE || kind == Kind.SET || kind == Kind.MAP;
  }

  /**
   * Reads the last {@code limit} elements of a sequence, where a log changes, or the first parts of
   * anything else. Returns null if the object cannot be read now.
   */
  public @Nullable Contents read(Object object, int limit) {
    List<ReentrantLock> held = new ArrayList<>();
    try {
      // A blocking queue locks itself, which must not make this thread wait.
      for (Field field : locks) {
        ReentrantLock lock = (ReentrantLock) Objects.requireNonNull(valueOf(field, object));
        if (!lock.tryLock()) {
          return null;
        }
        held.add(lock);
      }
      return partsOf(object, limit);
    } catch (RuntimeException _) { // an invalid subList, or a view that calls the solution
      return null;
    } finally {
      held.forEach(ReentrantLock::unlock);
    }
  }

  private Contents partsOf(Object object, int limit) {
    if (kind == Kind.DATA || kind == Kind.OBJECT || !fields.isEmpty()) {
      @Nullable Object[] keys = first(fields, limit);
      return new Contents(
          keys, tabulate(keys.length, i -> valueOf(fields.get(i), object)), fields.size());
    } else if (kind == Kind.BOX) {
      return lastOf(1, limit, _ -> unbox(object));
    }
    return switch (object) {
      case Map<?, ?> map ->
          new Contents(first(map.keySet(), limit), first(map.values(), limit), map.size());
      case BitSet bits -> partsOf(bits.stream().boxed().toList(), limit);
      case Collection<?> set when kind == Kind.SET -> {
        @Nullable Object[] elements = first(set, limit);
        yield new Contents(elements, elements, set.size());
      }
      case List<?> list when list.size() > limit -> lastOf(list.size(), limit, list::get);
      case Collection<?> sequence -> {
        @Nullable Object[] elements = sequence.toArray();
        yield lastOf(elements.length, limit, i -> elements[i]);
      }
      case AtomicIntegerArray array -> lastOf(array.length(), limit, array::get);
      case AtomicLongArray array -> lastOf(array.length(), limit, array::get);
      case AtomicReferenceArray<?> array -> lastOf(array.length(), limit, array::get);
      default -> lastOf(Array.getLength(object), limit, i -> Array.get(object, i));
    };
  }

  private static @Nullable Object[] first(Collection<?> all, int limit) {
    Iterator<?> elements = all.iterator();
    return tabulate(Math.min(all.size(), limit), _ -> elements.next());
  }

  private static Contents lastOf(int size, int limit, IntFunction<@Nullable Object> element) {
    int count = Math.min(size, limit);
    return new Contents(
        new Object[count], tabulate(count, i -> element.apply(size - count + i)), size);
  }

  private static @Nullable Object unbox(Object box) {
    return switch (box) {
      case AtomicReference<?> reference -> reference.get();
      case Optional<?> optional -> optional.orElse(null);
      case AtomicBoolean flag -> flag.get();
      case DoubleAdder _, DoubleAccumulator _ -> ((Number) box).doubleValue();
      case Number number -> number.longValue();
      default -> box.toString(); // a StringBuilder or StringBuffer
    };
  }

  private static @Nullable Object[] tabulate(int length, IntFunction<@Nullable Object> element) {
    @Nullable Object[] values = new Object[length];
    for (int i = 0; i < length; i++) {
      values[i] = element.apply(i);
    }
    return values;
  }
}
