package labkit.simulator.fields;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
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

  /** An object's parts. Only a map's keys differ from its values. */
  public record Contents(@Nullable Object[] keys, @Nullable Object[] values) {}

  private static final Pattern SCALARS =
      Pattern.compile(
          "java\\.(lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double)"
              + "|math\\.Big\\w+|time\\.\\w+|util\\.(UUID|Optional\\w+))");
  private static final Pattern WRAPPERS =
      Pattern.compile("java\\.util\\.Collections\\$(Synchronized|Unmodifiable).*");

  public final Kind kind;
  public final String name;
  public final boolean isMutable;

  /** The parts of a {@link Kind#DATA} or {@link Kind#OBJECT}. */
  public final List<Field> fields;

  /** For a synchronized or unmodifiable wrapper, the field that holds the real collection. */
  public final Optional<Field> delegate;

  private final List<Field> locks;

  public Shape(Class<?> type, SolutionOutline solution) {
    boolean isPrecompiled = solution.isPrecompiled(elementType(type));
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

  public static @Nullable Object valueOf(Field field, Object object) {
    try {
      return field.get(object);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " was accessible before", e);
    }
  }

  public boolean isCollection() {
    return kind == Kind.SEQUENCE || kind == Kind.SET || kind == Kind.MAP;
  }

  /** Null if the object cannot be read now. */
  public @Nullable Contents read(Object object) {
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
      if (kind == Kind.MAP) {
        Map<?, ?> map = (Map<?, ?>) object;
        return new Contents(map.keySet().toArray(), map.values().toArray());
      }
      @Nullable Object[] values = partsOf(object);
      return new Contents(values, values);
    } catch (RuntimeException _) { // an invalid subList, or a view that calls the solution
      return null;
    } finally {
      held.forEach(ReentrantLock::unlock);
    }
  }

  private @Nullable Object[] partsOf(Object object) {
    if (kind == Kind.DATA || kind == Kind.OBJECT) {
      return tabulate(fields.size(), i -> valueOf(fields.get(i), object));
    }
    if (kind == Kind.BOX) {
      return tabulate(1, _ -> unbox(object));
    }
    return switch (object) {
      case Collection<?> collection -> collection.toArray();
      case BitSet bits -> bits.stream().boxed().toArray();
      case AtomicIntegerArray array -> tabulate(array.length(), array::get);
      case AtomicLongArray array -> tabulate(array.length(), array::get);
      case AtomicReferenceArray<?> array -> tabulate(array.length(), array::get);
      default -> tabulate(Array.getLength(object), i -> Array.get(object, i));
    };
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
