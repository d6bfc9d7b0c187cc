package codec.json;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.WeakHashMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import trace.Probe;

/**
 * Warns about a collection or map whose decoded copy will behave differently, because only its
 * elements are serialized. This is not an error, since the receiver may rebuild the original.
 *
 * <p>A naturally sorted map or set is not reported, even if its copy is insertion-ordered. Sorting
 * is the usual way to make a snapshot deterministic, and the copy iterates in the same order.
 *
 * @param where the field that holds the container
 * @param declared the field's type, which determines the class of the copy
 */
record LossCheck(String where, Class<?> declared) {

  /** Null unless java.util is open to reflection, as it is in a simulation. */
  private static final @Nullable Field ACCESS_ORDER = findAccessOrderField();

  void warnIfLossy(Object container) {
    Class<?> type = container.getClass();
    String lost = type == ArrayList.class || type == HashMap.class ? null : findLoss(container);
    if (lost != null) {
      Probe.installed()
          .warnOnce(
              "%s loses its %s when serialized; copy it into a new %s, and rebuild it after decoding"
                  .formatted(
                      where, lost, container instanceof Map ? "LinkedHashMap" : "ArrayList"));
    }
  }

  private @Nullable String findLoss(Object container) {
    Class<?> type = container.getClass();
    Comparator<?> comparator = comparatorOf(container);
    if (comparator != null && !Comparator.naturalOrder().equals(comparator)) {
      return "comparator";
    }
    if (isPriorityQueue(type) && !isPriorityQueue(declared)) {
      return "priority order";
    }
    if (customizesJdkClass(type)) {
      return "subclass's fields and methods";
    }
    if (container instanceof LinkedHashMap<?, ?> map && isAccessOrdered(map)) {
      return "access order";
    }
    if (container instanceof IdentityHashMap || container instanceof WeakHashMap) {
      return "keys' identity";
    }
    // An unbounded queue may subtract its size from Integer.MAX_VALUE.
    if (container instanceof BlockingQueue<?> queue
        && queue.remainingCapacity() < Integer.MAX_VALUE / 2) {
      return "capacity limit";
    }
    return type.getName().equals("java.util.Collections$AsLIFOQueue") ? "LIFO order" : null;
  }

  // Not a pattern switch: many virtual threads linking one at the same time can deadlock.
  private static @Nullable Comparator<?> comparatorOf(Object container) {
    if (container instanceof SortedMap<?, ?> map) {
      return map.comparator();
    }
    if (container instanceof SortedSet<?> set) {
      return set.comparator();
    }
    if (container instanceof PriorityQueue<?> queue) {
      return queue.comparator();
    }
    if (container instanceof PriorityBlockingQueue<?> queue) {
      return queue.comparator();
    }
    if (container.getClass().getNestHost() != Collections.class) {
      return null;
    }
    // A wrapper such as unmodifiableMap reveals the comparator only through its spliterator.
    Spliterator<?> elements =
        (container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container)
            .spliterator();
    return elements.hasCharacteristics(Spliterator.SORTED) ? elements.getComparator() : null;
  }

  private static boolean isPriorityQueue(Class<?> type) {
    return PriorityQueue.class.isAssignableFrom(type)
        || PriorityBlockingQueue.class.isAssignableFrom(type);
  }

  /** Whether a class adds to a concrete JDK container, as a map that evicts old entries does. */
  private static boolean customizesJdkClass(Class<?> type) {
    boolean addsMembers = false;
    Class<?> base = type;
    for (; !TypeAnalyzer.isJdkClass(base); base = base.getSuperclass()) {
      addsMembers |=
          Stream.<Member>concat(
                  Arrays.stream(base.getDeclaredFields()), Arrays.stream(base.getDeclaredMethods()))
              .anyMatch(it -> !it.isSynthetic() && !Modifier.isStatic(it.getModifiers()));
    }
    return addsMembers && base != Object.class && !Modifier.isAbstract(base.getModifiers());
  }

  /**
   * LinkedHashMap has no getter for this. Experimenting on a clone works anywhere, but it calls the
   * keys' hashCode methods, which could change a simulated schedule.
   */
  @SuppressWarnings("unchecked") // the clone is emptied first
  private static boolean isAccessOrdered(LinkedHashMap<?, ?> map) {
    if (ACCESS_ORDER != null) {
      try {
        return ACCESS_ORDER.getBoolean(map);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }
    var clone = (LinkedHashMap<String, String>) map.clone();
    clone.clear();
    clone.put("older", "");
    clone.put("newer", "");
    String _ = clone.get("older");
    return clone.sequencedKeySet().getLast().equals("older");
  }

  private static @Nullable Field findAccessOrderField() {
    try {
      Field field = LinkedHashMap.class.getDeclaredField("accessOrder");
      return field.trySetAccessible() ? field : null;
    } catch (NoSuchFieldException _) {
      return null;
    }
  }
}
