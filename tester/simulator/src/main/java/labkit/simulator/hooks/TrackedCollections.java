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
 * Identifies the collections that the race detector tracks, including internally synchronized ones
 * such as {@code Collections.synchronizedList}. Two calls to one of those never race, but a thread
 * that iterates must hold the monitor itself.
 */
final class TrackedCollections {

  private static final Set<String> TRACKED_CLASS_NAMES =
      Set.of(
          ("java.util.ArrayDeque java.util.ArrayList java.util.Arrays$ArrayList java.util.BitSet"
                  + " java.util.EnumMap java.util.EnumSet java.util.HashMap java.util.HashSet"
                  + " java.util.Hashtable java.util.IdentityHashMap java.util.LinkedList"
                  + " java.util.PriorityQueue java.util.TreeMap java.util.TreeSet java.util.Vector"
                  + " java.lang.StringBuilder")
              .split(" "));

  private static final ClassValue<Boolean> IS_TRACKED =
      cached(type -> {
        Class<?> next = type;
        while (next != null && !TRACKED_CLASS_NAMES.contains(next.getName())) {
          next = next.getSuperclass();
        }
        return next != null;
      });

  private static final ClassValue<Boolean> IS_WRAPPER =
      cached(type -> type.getName().startsWith("java.util.Collections$Synchronized"));

  private static final Field ACCESS_ORDER = field(LinkedHashMap.class, "accessOrder");
  private static final Field COLLECTION_MUTEX =
      field(Collections.synchronizedCollection(List.of()).getClass(), "mutex");
  private static final Field MAP_MUTEX =
      field(Collections.synchronizedMap(Map.of()).getClass(), "mutex");

  private TrackedCollections() {}

  private static ClassValue<Boolean> cached(Predicate<Class<?>> predicate) {
    return new ClassValue<>() {
      @Override
      protected Boolean computeValue(Class<?> type) {
        return predicate.test(type);
      }
    };
  }

  /** Whether get() modifies the object, as in an access-ordered LinkedHashMap. */
  static boolean isAccessOrdered(@Nullable Object object) {
    return object instanceof LinkedHashMap && Boolean.TRUE.equals(get(ACCESS_ORDER, object));
  }

  static boolean isTracked(Object object) {
    Class<?> type = object.getClass();
    // The two most common classes skip the lookup.
    return type == ArrayList.class || type == HashMap.class || IS_TRACKED.get(type);
  }

  /** Whether the object's class belongs to the JDK, so that no user code overrides its methods. */
  static boolean isJdkObject(Object object) {
    return object.getClass().getClassLoader() == null;
  }

  /** Whether this is a JDK value type or an enum, so its hashCode() and equals() are safe. */
  static boolean isJdkValue(Object key) {
    return key instanceof String
        || key instanceof Number && isJdkObject(key)
        || key instanceof Character
        || key instanceof Boolean
        || key instanceof UUID
        || key instanceof Enum;
  }

  // ---- Synchronized collections

  static boolean isSynchronizedWrapper(Object object) {
    return IS_WRAPPER.get(object.getClass());
  }

  @SuppressWarnings("ReferenceEquality") // asks whether they are the same collection
  private static @Nullable Object monitorOf(Object object, Object backing) {
    if (object instanceof Vector || object instanceof Hashtable) {
      return object;
    }
    return object == backing || !isSynchronizedWrapper(object)
        ? null
        : get(object instanceof Collection ? COLLECTION_MUTEX : MAP_MUTEX, object);
  }

  /**
   * Tells the race detector about the monitor that a synchronized collection is about to take.
   *
   * @param backing the collection that the object is, wraps or is a view of
   * @return the monitor to pass to {@link #exitMonitor}; null if the object is not synchronized
   */
  static @Nullable Object enterMonitor(ThreadState thread, Object object, Object backing) {
    Object monitor = monitorOf(object, backing);
    if (monitor != null) {
      HappensBeforeHooks.acquire(monitor);
      thread.heldLocks.add(monitor); // removed again before any other thread runs
    }
    return monitor;
  }

  static void exitMonitor(ThreadState thread, @Nullable Object monitor) {
    if (monitor != null) {
      thread.heldLocks.remove(monitor);
      HappensBeforeHooks.release(monitor);
    }
  }
}
