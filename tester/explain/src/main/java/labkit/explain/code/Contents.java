package labkit.explain.code;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values that were stored in one object, and the values as which it was stored in others. */
final class Contents {

  /** A constant may be put into any number of collections. */
  private static final int MAX_CONTAINERS = 4;

  private record Insertion(int container, Value value) {}

  final int id;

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
