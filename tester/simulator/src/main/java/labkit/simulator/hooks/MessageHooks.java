package labkit.simulator.hooks;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * Called by rewritten code before it sends a message. To encode a message is to read all of it,
 * which races if the message shares mutable state with its sender.
 */
public final class MessageHooks {

  private static final int DEEPEST = 6;

  /** The fields of a class that are read: variables of the detector, and references. */
  private static final ClassValue<Field[]> FIELDS =
      new ClassValue<>() {
        @Override
        protected Field[] computeValue(Class<?> type) {
          return fieldsOf(type);
        }
      };

  private MessageHooks() {}

  private static Field[] fieldsOf(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    if (type.getClassLoader() == null || type.isEnum()) {
      return new Field[0];
    }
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

  public static void sendsMessage(@Nullable Object message, int site) {
    if (RaceDetector.running != null && !(message instanceof byte[])) {
      read(message, site, 0);
    }
  }

  private static void read(@Nullable Object object, int site, int depth) {
    if (object == null || depth > DEEPEST || TrackedCollections.isValue(object)) {
      return;
    }
    CollectionHooks.readsAll(object, site);
    if (object instanceof List<?> list
        && list instanceof RandomAccess
        && TrackedCollections.isOfTheJdk(list)) {
      for (int i = 0; i < list.size(); i++) {
        read(list.get(i), site, depth + 1);
      }
    }
    for (Field field : FIELDS.get(object.getClass())) {
      Object value = JdkMembers.get(field, object);
      if (value instanceof VariableState variable) {
        FieldHooks.readField(variable, site);
      } else {
        read(value, site, depth + 1);
      }
    }
  }
}
