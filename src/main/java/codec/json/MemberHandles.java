package codec.json;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Provides handles that call methods and constructors, and read and write fields, regardless of
 * their access modifiers.
 *
 * <p>The JVM compiles each frequently used handle separately, so this class caches one handle per
 * member for the life of the process. The cache holds no state from a run, so the simulator leaves
 * it alone when it resets static fields.
 *
 * <p>Threading: thread-safe.
 */
public final class MemberHandles {

  private record Key(Member member, MethodType type) {}

  private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

  private static final ConcurrentMap<Key, MethodHandle> CACHE = new ConcurrentHashMap<>();

  private MemberHandles() {}

  /**
   * Returns the handle for a member.
   *
   * @param type the handle's type. A constructor can take its arguments as an {@code Object[]}. For
   *     a field, a void return type selects the setter.
   * @throws IllegalArgumentException if the member cannot be made accessible
   */
  public static MethodHandle of(Member member, MethodType type) {
    Key key = new Key(member, type);
    MethodHandle handle = CACHE.get(key);
    if (handle == null) {
      handle = create(member, type);
      CACHE.put(key, handle);
    }
    return handle;
  }

  private static MethodHandle create(Member member, MethodType type) {
    try {
      ((AccessibleObject) member).setAccessible(true);
      return switch (member) {
        case Method method -> LOOKUP.unreflect(method).asType(type);
        case Field field when type.returnType() == void.class ->
            LOOKUP.unreflectSetter(field).asType(type);
        case Field field -> LOOKUP.unreflectGetter(field).asType(type);
        case Constructor<?> constructor -> ofConstructor(constructor, type);
        default -> throw new IllegalArgumentException(member + " cannot be called");
      };
    } catch (IllegalAccessException e) {
      throw new IllegalArgumentException(member + " is not accessible", e);
    }
  }

  private static MethodHandle ofConstructor(Constructor<?> constructor, MethodType type)
      throws IllegalAccessException {
    MethodHandle handle = LOOKUP.unreflectConstructor(constructor);
    boolean isSpread = type.parameterCount() == 1 && type.parameterType(0) == Object[].class;
    return (isSpread ? handle.asSpreader(Object[].class, constructor.getParameterCount()) : handle)
        .asType(type);
  }
}
