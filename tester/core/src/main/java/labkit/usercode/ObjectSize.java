package labkit.usercode;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the bytes reachable from an object. Measuring the heap instead would include the tests'
 * and the kit's own data.
 *
 * <p>Among JDK objects, it looks inside only strings, collections, maps, arrays and
 * AtomicReferences. The objects must not change during the estimate.
 */
public final class ObjectSize {

  private static final int HEADER_BYTES = 16;
  private static final int REFERENCE_BYTES = 8;

  /** A map entry plus its slot in the table. */
  private static final int MAP_ENTRY_BYTES = 40;

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Object> pending = new ArrayDeque<>();
  private long bytes;

  private ObjectSize() {}

  /** The estimate in bytes, including the static fields of the solution's classes. */
  public static long ofReachable(Object root) {
    ObjectSize size = new ObjectSize();
    size.enqueue(root);
    while (!size.pending.isEmpty()) {
      size.count(size.pending.pop());
    }
    return size.bytes;
  }

  private void enqueue(@Nullable Object object) {
    if (object != null && !isOutsideSolution(object) && seen.add(object)) {
      pending.push(object);
    }
  }

  /** Whether an object belongs to the kit or its libraries, or is a thread or a class loader. */
  private static boolean isOutsideSolution(Object object) {
    return switch (CodeOrigin.of(object.getClass().getName())) {
      case KIT, SIMULATED_KIT, LIBRARY -> true;
      case JDK -> object instanceof Thread || object instanceof ClassLoader;
      case USER -> false;
    };
  }

  private void count(Object object) {
    bytes += HEADER_BYTES;
    switch (object) {
      case String text -> bytes += text.length();
      case Map<?, ?> map ->
          map.forEach((key, value) -> {
            bytes += MAP_ENTRY_BYTES;
            enqueue(key);
            enqueue(value);
          });
      case Collection<?> collection ->
          collection.forEach(element -> {
            bytes += REFERENCE_BYTES;
            enqueue(element);
          });
      case AtomicReference<?> reference -> enqueue(reference.get());
      case Class<?> type -> countFields(type, null);
      default -> {
        Class<?> type = object.getClass();
        if (type.isArray()) {
          countArray(object, type.componentType());
        } else if (CodeOrigin.of(type.getName()) == CodeOrigin.USER) {
          countFields(type, object);
          enqueue(type);
        }
      }
    }
  }

  private void countArray(Object array, Class<?> component) {
    int length = Array.getLength(array);
    bytes += (long) length * (component == byte.class ? 1 : REFERENCE_BYTES);
    if (!component.isPrimitive()) {
      for (int i = 0; i < length; i++) {
        enqueue(Array.get(array, i));
      }
    }
  }

  /** Counts an object's instance fields, or the class's static fields if the object is null. */
  private void countFields(Class<?> type, @Nullable Object object) {
    if (CodeOrigin.of(type.getName()) != CodeOrigin.USER) {
      return;
    }
    for (Field field : type.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers()) == (object == null)) {
        bytes += REFERENCE_BYTES;
        if (!field.getType().isPrimitive()) {
          enqueue(valueOf(field, object));
        }
      }
    }
    Class<?> parent = type.getSuperclass();
    if (parent != null) {
      countFields(parent, object);
    }
  }

  private static @Nullable Object valueOf(Field field, @Nullable Object object) {
    try {
      field.setAccessible(true);
      return field.get(object);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot access a field of a solution class", e);
    }
  }
}
