package codec.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** Chooses the empty collection or map to fill for a declared type. */
final class Containers {

  /** For an interface type, the first of these that implements it. Ordered ones come first. */
  private static final List<Supplier<Collection<Object>>> COLLECTIONS =
      List.of(ArrayList::new, LinkedHashSet::new, TreeSet::new, ArrayDeque::new);

  private static final List<Supplier<Map<Object, Object>>> MAPS =
      List.of(LinkedHashMap::new, TreeMap::new, ConcurrentHashMap::new, ConcurrentSkipListMap::new);

  private Containers() {}

  static Supplier<Collection<Object>> collectionFactory(Class<?> type, String where) {
    List<Class<?>> interfaces = List.of(List.class, SortedSet.class, Set.class, Collection.class);
    return factory(type, publicType(type, interfaces), COLLECTIONS, where);
  }

  static Supplier<Map<Object, Object>> mapFactory(Class<?> type, String where) {
    return factory(type, publicType(type, List.of(SortedMap.class, Map.class)), MAPS, where);
  }

  /** Replaces a non-public class, such as the one behind List.of(), with its public interface. */
  private static Class<?> publicType(Class<?> type, List<Class<?>> interfaces) {
    return Modifier.isPublic(type.getModifiers())
        ? type
        : interfaces.stream()
            .filter(target -> target.isAssignableFrom(type))
            .findFirst()
            .orElse(type);
  }

  private static <C> Supplier<C> factory(
      Class<?> type, Class<?> target, List<Supplier<C>> candidates, String where) {
    try {
      return factoryOf(target.getConstructor());
    } catch (NoSuchMethodException _) {
      // The type is an interface or an abstract class, so look for an implementation below.
    }
    for (Supplier<C> candidate : candidates) {
      if (target.isInstance(candidate.get())) {
        return candidate;
      }
    }
    throw TypeAnalyzer.notSerializable(where, type.getName(), "");
  }

  @SuppressWarnings("unchecked")
  private static <C> Supplier<C> factoryOf(Constructor<?> constructor) {
    return () -> {
      try {
        return (C) constructor.newInstance();
      } catch (ReflectiveOperationException e) {
        throw new IllegalArgumentException(constructor + " failed", e);
      }
    };
  }
}
