package labkit.checker;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Hashes an object's contents, to tell whether that object is modified later. Its hashCode is too
 * weak for this: a map's does not change on {@code put(1, 1)}, nor a set's on {@code add(0)}.
 */
final class Fingerprint {

  /** Deeper objects contribute only their hashCode. */
  private static final int MAX_DEPTH = 16;

  /** A class's readable fields, whether it overrides hashCode, and whether it can never change. */
  private record Layout(
      List<Field> fields, boolean isRecord, boolean isValue, boolean isConstant) {}

  private static final ClassValue<Layout> LAYOUTS =
      new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
          List<Field> fields = fieldsOf(type);
          boolean isConstant =
              type.isRecord()
                  ? fields.stream().allMatch(it -> isScalar(it.getType()))
                  : isScalar(type);
          return new Layout(fields, type.isRecord(), overridesHashCode(type), isConstant);
        }
      };

  private long hash;

  private Fingerprint() {}

  /** An object that compares by identity has no contents, unless it is an array or collection. */
  static long of(Object value) {
    if (LAYOUTS.get(value.getClass()).isConstant) {
      return 0;
    }
    Fingerprint fingerprint = new Fingerprint();
    fingerprint.add(value, MAX_DEPTH);
    return fingerprint.hash;
  }

  /** Covers the values in all of an object's fields, whether or not it is a value itself. */
  static long ofFields(Object object) {
    return of(LAYOUTS.get(object.getClass()).fields.stream().map(it -> read(it, object)).toArray());
  }

  private void add(@Nullable Object value, int depth) {
    if (value == null) {
      mix(-1);
    } else if (value instanceof String || value instanceof Integer) {
      mix(value.hashCode());
    } else if (value instanceof Long number) {
      mix(number);
    } else if (value instanceof Enum<?> constant) {
      mix(constant.ordinal());
    } else if (depth == 0) {
      mix(LAYOUTS.get(value.getClass()).isValue ? value.hashCode() : 0);
    } else {
      addContents(value, depth - 1);
      mix(depth); // marks the end, so that moving an element between two lists is a change
    }
  }

  private void addContents(Object value, int depth) {
    if (value instanceof Collection<?> elements) {
      for (Object element : elements) {
        add(element, depth);
      }
    } else if (value instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        add(entry.getKey(), depth);
        add(entry.getValue(), depth);
      }
    } else if (value instanceof Optional<?> optional) {
      add(optional.orElse(null), depth);
    } else if (value instanceof CharSequence) {
      add(value.toString(), depth);
    } else if (value.getClass().isArray()) {
      for (int i = 0; i < Array.getLength(value); i++) {
        add(Array.get(value, i), depth);
      }
    } else {
      addFields(value, depth);
    }
  }

  private void addFields(Object value, int depth) {
    Layout layout = LAYOUTS.get(value.getClass());
    if (layout.isRecord) {
      for (Field field : layout.fields) {
        add(read(field, value), depth);
      }
    } else if (layout.isValue) {
      // An ordinary class may have caches and cycles, so trust its hashCode except for containers.
      mix(value.hashCode());
      for (Field field : layout.fields) {
        Object contents = read(field, value);
        if (contents instanceof Collection || contents instanceof Map) {
          add(contents, Math.min(depth, 2));
        }
      }
    }
  }

  private void mix(long value) {
    hash = (Long.rotateLeft(hash, 29) + value + 1) * 0x9E3779B97F4A7C15L;
  }

  private static List<Field> fieldsOf(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> c = type; c.getClassLoader() != null; c = c.getSuperclass()) {
      for (Field field : c.getDeclaredFields()) {
        if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
            && !field.isSynthetic()
            && field.trySetAccessible()) {
          fields.add(field);
        }
      }
    }
    return fields;
  }

  private static boolean isScalar(Class<?> type) {
    return type == String.class
        || type.isEnum()
        || MethodType.methodType(type).unwrap().returnType().isPrimitive();
  }

  private static boolean overridesHashCode(Class<?> type) {
    try {
      return type.getMethod("hashCode").getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  private static @Nullable Object read(Field field, Object object) {
    try {
      return field.get(object);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
