package labkit.simulator.hooks;

import static labkit.simulator.hooks.JdkMembers.field;
import static labkit.simulator.hooks.JdkMembers.get;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.Vector;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the collections whose accesses are tracked, and those whose methods hold a monitor,
 * such as {@code Collections.synchronizedList}: two calls of the latter never race. A thread that
 * iterates must hold the monitor itself.
 */
final class TrackedCollections {

  private static final Set<String> TRACKED =
      Set.of(
          ("java.util.ArrayDeque java.util.ArrayList java.util.Arrays$ArrayList java.util.BitSet"
                  + " java.util.EnumMap java.util.EnumSet java.util.HashMap java.util.HashSet"
                  + " java.util.Hashtable java.util.IdentityHashMap java.util.LinkedList"
                  + " java.util.PriorityQueue java.util.TreeMap java.util.TreeSet java.util.Vector"
                  + " java.lang.StringBuilder")
              .split(" "));

  private static final ClassValue<Boolean> IS_TRACKED =
      known(type -> {
        Class<?> next = type;
        while (next != null && !TRACKED.contains(next.getName())) {
          next = next.getSuperclass();
        }
        return next != null;
      });

  private static final ClassValue<Boolean> IS_WRAPPER =
      known(type -> type.getName().startsWith("java.util.Collections$Synchronized"));

  private static final Field ACCESS_ORDER = field(LinkedHashMap.class, "accessOrder");
  private static final Field MUTEX_OF_COLLECTION =
      field(Collections.synchronizedCollection(List.of()).getClass(), "mutex");
  private static final Field MUTEX_OF_MAP =
      field(Collections.synchronizedMap(Map.of()).getClass(), "mutex");

  private TrackedCollections() {}

  private static ClassValue<Boolean> known(Predicate<Class<?>> predicate) {
    return new ClassValue<>() {
      @Override
      protected Boolean computeValue(Class<?> type) {
        return predicate.test(type);
      }
    };
  }

  /** Whether get() changes the object: a LinkedHashMap in access order. */
  static boolean isChangedByReading(@Nullable Object object) {
    return object instanceof LinkedHashMap && Boolean.TRUE.equals(get(ACCESS_ORDER, object));
  }

  static boolean isTracked(Object object) {
    Class<?> type = object.getClass();
    return type == ArrayList.class || type == HashMap.class || IS_TRACKED.get(type);
  }

  /** Whether its class is the JDK's, so that its methods do not call the code under test. */
  static boolean isOfTheJdk(Object object) {
    return object.getClass().getClassLoader() == null;
  }

  /** Whether its hashCode() and equals() are the JDK's. All other keys count as one. */
  static boolean isValue(Object key) {
    return key instanceof String
        || key instanceof Number && isOfTheJdk(key)
        || key instanceof Character
        || key instanceof Boolean
        || key instanceof UUID
        || key instanceof Enum;
  }

  // ---- synchronized collections

  /** Whether it is made by a method such as {@code Collections.synchronizedList}. */
  static boolean isSynchronizedWrapper(Object object) {
    return IS_WRAPPER.get(object.getClass());
  }

  @SuppressWarnings("ReferenceEquality") // the collection itself, not its equal
  private static @Nullable Object monitorOf(Object object, Object base) {
    if (object instanceof Vector || object instanceof Hashtable) {
      return object;
    }
    return object == base || !isSynchronizedWrapper(object)
        ? null
        : get(object instanceof Collection ? MUTEX_OF_COLLECTION : MUTEX_OF_MAP, object);
  }

  /**
   * A thread is about to call a method of the object, which will hold its monitor.
   *
   * @param base the collection that the object is or is a view of
   * @return the monitor, to pass to {@link #leave}; null if the object does not lock itself
   */
  static @Nullable Object enter(ThreadState thread, Object object, Object base) {
    Object monitor = monitorOf(object, base);
    if (monitor != null) {
      HappensBeforeHooks.acquire(monitor);
      thread.held.add(monitor); // for a moment in which no other thread runs
    }
    return monitor;
  }

  static void leave(ThreadState thread, @Nullable Object monitor) {
    if (monitor != null) {
      thread.held.remove(monitor);
      HappensBeforeHooks.release(monitor);
    }
  }
}
