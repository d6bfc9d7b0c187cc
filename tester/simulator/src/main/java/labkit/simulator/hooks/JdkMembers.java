package labkit.simulator.hooks;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Reflection on JDK classes. A missing member means that this JDK is unsupported. */
final class JdkMembers {

  interface Reflection<T extends @Nullable Object> {
    T call() throws ReflectiveOperationException;
  }

  private JdkMembers() {}

  static <T extends @Nullable Object> T call(Reflection<T> operation) {
    try {
      return operation.call();
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the simulator does not support this JDK; use JDK 25", e);
    }
  }

  /** Loads and initializes a class. */
  static Class<?> loadClass(String name) {
    return call(() -> Class.forName(name));
  }

  static Field field(Class<?> type, String name) {
    return accessible(call(() -> type.getDeclaredField(name)));
  }

  static Method method(Class<?> type, String name, Class<?>... parameters) {
    return accessible(call(() -> type.getDeclaredMethod(name, parameters)));
  }

  static <T extends AccessibleObject> T accessible(T member) {
    member.setAccessible(true);
    return member;
  }

  static Object staticValue(Class<?> type, String name) {
    return call(() -> field(type, name).get(null));
  }

  /** Reads an accessible field. Uses no lambda: linking one would reenter the simulator hooks. */
  static @Nullable Object get(Field field, @Nullable Object object) {
    try {
      return field.get(object);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("a JDK member is unexpectedly inaccessible", e);
    }
  }

  static void set(Field field, @Nullable Object object, @Nullable Object value) {
    try {
      field.set(object, value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("a JDK member is unexpectedly inaccessible", e);
    }
  }
}
