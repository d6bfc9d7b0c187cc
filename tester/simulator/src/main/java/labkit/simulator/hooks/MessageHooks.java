package labkit.simulator.hooks;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The race detection hook that precedes encoding a message. Encoding reads the whole message, so it
 * races if the message shares mutable state with its sender. The reads are attributed to {@code
 * siteId}, the ID of the code location that encodes it.
 */
public final class MessageHooks {

  /** Bounds the walk through a message, which may be cyclic. */
  private static final int MAX_DEPTH = 6;

  /** A class's non-String reference fields, including hidden {@link VariableState} shadows. */
  private static final ClassValue<Field[]> FIELDS =
      new ClassValue<>() {
        @Override
        protected Field[] computeValue(Class<?> type) {
          return fieldsOf(type);
        }
      };

  private MessageHooks() {}

  private static Field[] fieldsOf(Class<?> type) {
    if (type.getClassLoader() == null || type.isEnum()) {
      return new Field[0];
    }
    List<Field> fields = new ArrayList<>();
    for (Class<?> next = type; next != null && next != Object.class; next = next.getSuperclass()) {
      for (Field field : next.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && !field.getType().isPrimitive()
            && field.getType() != String.class
            && field.trySetAccessible()) {
          fields.add(field);
        }
      }
    }
    return fields.toArray(new Field[0]);
  }

  public static void beforeEncode(@Nullable Object message, int siteId) {
    if (RaceDetector.running != null && !(message instanceof byte[])) {
      readRecursively(message, siteId, 0);
    }
  }

  private static void readRecursively(@Nullable Object object, int siteId, int depth) {
    if (object == null || depth > MAX_DEPTH || TrackedCollections.isJdkValue(object)) {
      return;
    }
    CollectionHooks.readAll(object, siteId);
    if (object instanceof List<?> list
        && list instanceof RandomAccess
        && TrackedCollections.isJdkObject(list)) {
      for (int i = 0; i < list.size(); i++) {
        readRecursively(list.get(i), siteId, depth + 1);
      }
    }
    for (Field field : FIELDS.get(object.getClass())) {
      Object value = JdkMembers.get(field, object);
      if (value instanceof VariableState variable) {
        FieldHooks.readField(variable, siteId); // reports a read of the field that it shadows
      } else {
        readRecursively(value, siteId, depth + 1);
      }
    }
  }
}
