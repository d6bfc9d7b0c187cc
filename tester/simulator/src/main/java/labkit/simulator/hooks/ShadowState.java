package labkit.simulator.hooks;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The race detector's state for a lock, array or collection. Unlike a user's class, a JDK class
 * cannot be given extra fields for it. The reference to the object is weak, because a run creates
 * millions of arrays, iterators and futures. For the same reason, each part of the state is created
 * on first use.
 */
final class ShadowState extends WeakReference<Object> {

  /** The next entry in the same bucket of {@link ShadowTable}'s hash map. */
  @Nullable ShadowState next;

  /** The name of the first field in which the object was stored, for reports. */
  @Nullable String name;

  /**
   * The backing collection of a view, such as an iterator or key set; otherwise null. A strong
   * reference would keep collections in memory after the solution has dropped them.
   */
  private @Nullable WeakReference<Object> backing;

  /** For a collection: accesses to its structure (which elements exist), as one variable. */
  private @Nullable VariableState structure;

  private @Nullable CollectionElements elements;
  private @Nullable IndexedElements indexed;
  private @Nullable SyncObject sync;
  private @Nullable Map<Object, SyncObject> syncsByKey;

  ShadowState(Object object) {
    super(object);
  }

  @Nullable Object backingCollection() {
    return backing == null ? null : backing.get();
  }

  void setBackingCollection(Object collection) {
    backing = new WeakReference<>(collection);
  }

  /** The object's vector clock as a lock; null until {@link #sync()} creates it. */
  @Nullable SyncObject syncOrNull() {
    return sync;
  }

  SyncObject sync() {
    if (sync == null) {
      sync = new SyncObject();
    }
    return sync;
  }

  /** For a concurrent map: one vector clock per key. */
  Map<Object, SyncObject> syncsByKey() {
    if (syncsByKey == null) {
      syncsByKey = new HashMap<>();
    }
    return syncsByKey;
  }

  SyncObject syncOf(Object key) {
    // Not computeIfAbsent: linking its lambda would reenter the hooks.
    SyncObject found = syncsByKey().get(key);
    if (found == null) {
      found = new SyncObject();
      syncsByKey().put(key, found);
    }
    return found;
  }

  VariableState structure() {
    if (structure == null) {
      structure = new VariableState();
    }
    return structure;
  }

  CollectionElements elements() {
    if (elements == null) {
      elements = new CollectionElements();
    }
    return elements;
  }

  /** For an array or list: its elements by index. */
  IndexedElements indexed() {
    if (indexed == null) {
      indexed = new IndexedElements();
    }
    return indexed;
  }
}
