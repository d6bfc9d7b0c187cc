package labkit.simulator.hooks;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * Called by rewritten code before and after it calls a concurrent map: a put makes an edge to later
 * gets of the same key. The map's volatile fields are not used for this: some maps have plain reads
 * and fences instead, and different keys must make no edges.
 */
public final class MapHooks {

  /** Stands among the keys of {@link ShadowState#syncs}, but is no key of a map. */
  enum NoKey {
    /** All keys, and each key whose hashCode() is the code under test's. */
    ALL,
    /** The readers of a read-write lock. */
    READERS
  }

  private MapHooks() {}

  /** The concurrent map that an object is, or is a view of; null if there is none. */
  private static @Nullable Object concurrent(@Nullable Object object) {
    if (object instanceof ConcurrentMap || object instanceof ConcurrentSkipListSet) {
      return object;
    }
    if (object instanceof ConcurrentHashMap.KeySetView<?, ?> keys) {
      return keys.getMap();
    }
    RaceDetector detector = RaceDetector.current();
    if (object == null || !detector.hasViewsOfMaps) {
      return null;
    }
    ShadowState entry = detector.objects.find(object);
    return entry != null && entry.viewOf() instanceof ConcurrentMap<?, ?> map ? map : null;
  }

  @SuppressWarnings("ReferenceEquality") // the map itself, not its equal
  private static Object keyOf(@Nullable Object object, Object map, @Nullable Object key) {
    boolean isByKey = object == map || object instanceof Set;
    return isByKey
            && map instanceof ConcurrentHashMap
            && key != null
            && TrackedCollections.isValue(key)
        ? key
        : NoKey.ALL;
  }

  /** Before a call that only reads. */
  public static void beforeMapRead(@Nullable Object object, @Nullable Object key) {
    ThreadState thread = RaceDetector.running;
    if (thread != null && thread.ignoringEdges == 0 && concurrent(object) != null) {
      thread.map = object;
      thread.mapKey = key;
      again(thread);
    }
  }

  /** Before a call that may write this key; null: any key. */
  public static void beforeMapWrite(@Nullable Object object, @Nullable Object key) {
    if (release(object, key)) {
      beforeMapRead(object, key);
    }
  }

  /** Returns whether there was anything to release: a key of a concurrent map. */
  private static boolean release(@Nullable Object object, @Nullable Object key) {
    ThreadState thread = RaceDetector.running;
    Object map = thread == null || thread.ignoringEdges > 0 ? null : concurrent(object);
    if (thread != null && map != null) {
      thread.release(thread.detector.objects.of(map).syncOf(keyOf(object, map, key)));
    }
    return map != null;
  }

  /** The call goes on: the thread may have waited, and others may have put something since. */
  static void again(ThreadState thread) {
    acquire(thread, thread.map, thread.mapKey);
  }

  /** After the call. */
  public static void afterMapCall(@Nullable Object object, @Nullable Object key) {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.map = null;
      if (thread.ignoringEdges == 0) {
        acquire(thread, object, key);
      }
    }
  }

  /** After a call that has applied a function of the caller to the present value. */
  public static void afterMapFunction(@Nullable Object object, @Nullable Object key) {
    afterMapCall(object, key);
    release(object, key);
  }

  private static void acquire(ThreadState thread, @Nullable Object object, @Nullable Object key) {
    Object map = concurrent(object);
    ShadowState entry = map == null ? null : RaceDetector.current().objects.find(map);
    if (map == null || entry == null) {
      return;
    }
    Object known = keyOf(object, map, key);
    if (known == NoKey.ALL) {
      for (SyncObject sync : entry.syncs().values()) {
        thread.acquire(sync);
      }
      return;
    }
    SyncObject ofKey = entry.syncs().get(known);
    if (ofKey != null) {
      thread.acquire(ofKey);
    }
    SyncObject ofAll = entry.syncs().get(NoKey.ALL);
    if (ofAll != null) {
      thread.acquire(ofAll);
    }
  }

  /**
   * Whether the called object is a concurrent map or a view of one; then the result is recorded as
   * a view.
   */
  static boolean view(Object view, Object of) {
    Object map = concurrent(of);
    if (map != null && concurrent(view) == null && !TrackedCollections.isValue(view)) {
      RaceDetector.current().hasViewsOfMaps = true;
      RaceDetector.current().objects.of(view).isViewOf(map);
    }
    return map != null;
  }
}
