package labkit.simulator.hooks;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The race detector's state for a lock, array or collection, which cannot be given shadow fields.
 * The reference is weak, because a run creates millions of arrays, iterators and futures.
 */
final class ShadowState extends WeakReference<Object> {

  /** The next entry in this hash bucket, for objects without an ID. */
  @Nullable ShadowState next;

  /** The first field in which the object was stored. */
  @Nullable String name;

  /**
   * The backing collection, if the object is a view such as an iterator or key set. A strong
   * reference would keep collections in memory after the solution has dropped them.
   */
  private @Nullable WeakReference<Object> viewed;

  /** For a collection: the variable that represents which elements exist. */
  private @Nullable VariableState structure;

  private @Nullable CollectionElements elements;

  private @Nullable IndexedElements indexed;
  private @Nullable SyncObject sync;
  private @Nullable Map<Object, SyncObject> syncs;

  ShadowState(Object owner) {
    super(owner);
  }

  /** The backing collection; null if the object is not a view. */
  @Nullable Object viewOf() {
    return viewed == null ? null : viewed.get();
  }

  void setViewOf(Object collection) {
    viewed = new WeakReference<>(collection);
  }

  /** Null if no thread has released the object yet. */
  @Nullable SyncObject syncOrNull() {
    return sync;
  }

  SyncObject sync() {
    if (sync == null) {
      sync = new SyncObject();
    }
    return sync;
  }

  /** For a concurrent map: one sync object per key. */
  Map<Object, SyncObject> syncs() {
    if (syncs == null) {
      syncs = new HashMap<>();
    }
    return syncs;
  }

  SyncObject syncOf(Object key) {
    SyncObject found = syncs().get(key); // linking a lambda here would reenter the hooks
    if (found == null) {
      found = new SyncObject();
      syncs().put(key, found);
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
