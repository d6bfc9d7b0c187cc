package labkit.explain.code;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The values that were stored in one object, and the values as which it was stored in others. */
final class Contents {

  /** A constant may be put into any number of collections. */
  private static final int MAX_CONTAINERS = 4;

  private record Insertion(int container, Value value) {}

  /** A larger array counts as one cell. A smaller one usually has an element for each server. */
  private static final int MAX_SEPARATE_ELEMENTS = 16;

  final int id;

  /** Changes whenever a call changes any part of it. */
  final Cell whole = new Cell();

  /** By field name, index or key. */
  private final Map<Object, Cell> cells = new HashMap<>(2);

  /** The map whose keys those are, if any. Its views share these contents. */
  @Nullable Map<?, ?> map;

  /** By field name, index or key. */
  final Map<Object, Value> parts = new HashMap<>(4);

  /** Null if code outside the solution has created it. */
  @Nullable Value creation;

  /** Whether one of the solution's constructors has built it from arguments, so it is no copy. */
  boolean isConstructed;

  /** For an array or a library's object. */
  @Nullable Value lastChange;

  /** The last change of any kind since it was constructed. */
  @Nullable Value lastWrite;

  /** The last one that may have affected every key, such as {@code putAll}. */
  @Nullable Value lastBulkChange;

  private final List<Insertion> insertions = new ArrayList<>(0);

  Contents(int id) {
    this.id = id;
  }

  /** The key is null for the whole. */
  Cell cell(@Nullable Object key) {
    return key == null
            || (map == null && key instanceof Integer index && index >= MAX_SEPARATE_ELEMENTS)
        ? whole
        : cells.computeIfAbsent(key, _ -> new Cell());
  }

  /** Records a call that has changed one of a map's entries, or else any number of parts. */
  void onChanged(Value change) {
    whole.add(change);
    if (change.key != null) {
      cell(change.key).add(change);
      return;
    }
    // Asking any other map could take a lock, or call a comparator of the solution.
    Map<?, ?> survivors =
        change.isRemoval()
                && (map instanceof HashMap
                    || map instanceof ConcurrentHashMap
                    || (map instanceof TreeMap<?, ?> sorted && sorted.comparator() == null))
            ? map
            : Map.of();
    for (Object key : List.copyOf(cells.keySet())) {
      if (!survivors.containsKey(key)) {
        Objects.requireNonNull(map == null ? cells.get(key) : cells.remove(key)).add(change);
      }
    }
  }

  /** Keeps the first container, which is usually the lasting one, and the latest few. */
  void onInserted(Contents container, Value value) {
    insertions.removeIf(it -> it.container == container.id);
    if (insertions.size() == MAX_CONTAINERS) {
      insertions.remove(1);
    }
    insertions.add(new Insertion(container.id, value));
  }

  @Nullable Value insertionInto(Contents container) {
    for (Insertion insertion : insertions) {
      if (insertion.container == container.id) {
        return insertion.value;
      }
    }
    return null;
  }
}
