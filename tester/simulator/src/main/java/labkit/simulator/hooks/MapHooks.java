package labkit.simulator.hooks;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * Happens-before hooks around calls to concurrent maps: a put happens-before later gets of the same
 * key, so a write <em>releases</em> its key and a read <em>acquires</em> it. {@code object} is the
 * call's receiver, which may be a map, a view of one, or neither. The map's own volatile fields are
 * ignored, because some maps use plain reads and fences, and because different keys must not
 * synchronize with each other.
 */
public final class MapHooks {

  /** Entries in {@link ShadowState#syncsByKey} that are not map keys. */
  enum SpecialKey {
    /** A wildcard that matches every key. Also used if hashing the real key would run user code. */
    ALL,
    /** Not for maps: {@link HappensBeforeHooks} keeps a read-write lock's readers here. */
    READERS
  }

  private MapHooks() {}

  /** The concurrent map that the object is, or is a view of; otherwise null. */
  private static @Nullable Object backingMap(@Nullable Object object) {
    if (object instanceof ConcurrentMap || object instanceof ConcurrentSkipListSet) {
      return object;
    }
    if (object instanceof ConcurrentHashMap.KeySetView<?, ?> keys) {
      return keys.getMap();
    }
    RaceDetector detector = RaceDetector.current();
    if (object == null || !detector.hasMapViews) {
      return null;
    }
    ShadowState shadow = detector.shadows.find(object);
    return shadow != null && shadow.backingCollection() instanceof ConcurrentMap<?, ?> map
        ? map
        : null;
  }

  /** The key to synchronize on: the call's key if hashing it runs no user code, otherwise ALL. */
  @SuppressWarnings("ReferenceEquality") // maps go by identity
  private static Object syncKeyOf(@Nullable Object object, Object map, @Nullable Object key) {
    boolean isByKey = object == map || object instanceof Set;
    return isByKey
            && map instanceof ConcurrentHashMap
            && key != null
            && TrackedCollections.isJdkValue(key)
        ? key
        : SpecialKey.ALL;
  }

  public static void beforeMapRead(@Nullable Object object, @Nullable Object key) {
    ThreadState thread = RaceDetector.running;
    if (thread != null && thread.ignoreEdgesDepth == 0 && backingMap(object) != null) {
      thread.currentMap = object;
      thread.currentMapKey = key;
      reacquire(thread);
    }
  }

  /** A write both releases and acquires its key. A null key stands for every key. */
  public static void beforeMapWrite(@Nullable Object object, @Nullable Object key) {
    if (tryRelease(object, key)) {
      beforeMapRead(object, key);
    }
  }

  /** Releases the key if the object is backed by a concurrent map, and returns whether it did. */
  private static boolean tryRelease(@Nullable Object object, @Nullable Object key) {
    ThreadState thread = RaceDetector.running;
    Object map = thread == null || thread.ignoreEdgesDepth > 0 ? null : backingMap(object);
    if (thread != null && map != null) {
      thread.release(thread.detector.shadows.getOrCreate(map).syncOf(syncKeyOf(object, map, key)));
    }
    return map != null;
  }

  /** Acquires the key again mid-call, in case another thread wrote while this one was blocked. */
  static void reacquire(ThreadState thread) {
    acquire(thread, thread.currentMap, thread.currentMapKey);
  }

  public static void afterMapCall(@Nullable Object object, @Nullable Object key) {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.currentMap = null;
      if (thread.ignoreEdgesDepth == 0) {
        acquire(thread, object, key);
      }
    }
  }

  /** After a call such as {@code compute}, whose callback's effects must be released too. */
  public static void afterMapCompute(@Nullable Object object, @Nullable Object key) {
    afterMapCall(object, key);
    tryRelease(object, key);
  }

  private static void acquire(ThreadState thread, @Nullable Object object, @Nullable Object key) {
    Object map = backingMap(object);
    ShadowState shadow = map == null ? null : RaceDetector.current().shadows.find(map);
    if (map == null || shadow == null) {
      return;
    }
    Object syncKey = syncKeyOf(object, map, key);
    if (syncKey == SpecialKey.ALL) {
      for (SyncObject sync : shadow.syncsByKey().values()) {
        thread.acquire(sync);
      }
    } else {
      thread.acquire(shadow.syncsByKey().get(syncKey));
      thread.acquire(shadow.syncsByKey().get(SpecialKey.ALL));
    }
  }

  /** Records a view of a concurrent map. Returns false if the source is not backed by one. */
  static boolean recordView(Object view, Object source) {
    Object map = backingMap(source);
    if (map != null && backingMap(view) == null && !TrackedCollections.isJdkValue(view)) {
      RaceDetector.current().hasMapViews = true;
      RaceDetector.current().shadows.getOrCreate(view).setBackingCollection(map);
    }
    return map != null;
  }
}
