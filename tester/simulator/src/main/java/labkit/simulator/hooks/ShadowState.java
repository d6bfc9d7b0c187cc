package labkit.simulator.hooks;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the detector stores for an object that has no field for it: a lock, an array, a collection.
 * It does not keep the object alive: a run makes millions of arrays, iterators and futures.
 */
final class ShadowState extends WeakReference<Object> {

  /** The next entry with the same hash, for objects that have no number. */
  @Nullable ShadowState next;

  /** The first field in which the object was stored. */
  @Nullable String name;

  /**
   * The collection of which the object is a view, such as an iterator or a key set. The view keeps
   * it alive. This must not: else what a solution has dropped would stay in memory.
   */
  private @Nullable WeakReference<Object> viewed;

  /** Of a collection: which elements there are. */
  private @Nullable VariableState structure;

  private @Nullable CollectionElements elements;

  private @Nullable IndexedElements indexed;
  private @Nullable SyncObject sync;
  private @Nullable Map<Object, SyncObject> syncs;

  ShadowState(Object owner) {
    super(owner);
  }

  /** The collection of which the object is a view; null if it is none. */
  @Nullable Object viewOf() {
    return viewed == null ? null : viewed.get();
  }

  void isViewOf(Object collection) {
    viewed = new WeakReference<>(collection);
  }

  /**
   * The edge from threads that release the object to those that acquire it; null if none has
   * released it.
   */
  @Nullable SyncObject syncOrNull() {
    return sync;
  }

  SyncObject sync() {
    if (sync == null) {
      sync = new SyncObject();
    }
    return sync;
  }

  /** Of a concurrent map: an edge for each key. */
  Map<Object, SyncObject> syncs() {
    if (syncs == null) {
      syncs = new HashMap<>();
    }
    return syncs;
  }

  SyncObject syncOf(Object key) {
    SyncObject found = syncs().get(key); // no lambda: to link one, the JVM needs hashes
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

  /** The elements of an array or a list. */
  IndexedElements indexed() {
    if (indexed == null) {
      indexed = new IndexedElements();
    }
    return indexed;
  }
}
