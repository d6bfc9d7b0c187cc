package labkit.simulator.hooks;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Race detection hooks around calls to collections that are not thread-safe. A collection has one
 * variable for its <em>structure</em> (which elements exist), one for each element, and {@link
 * CollectionElements} for bulk reads.
 */
public final class CollectionHooks {

  private static final int NO_SIZE = -1;

  private CollectionHooks() {}

  /** Before a call that reads all elements. */
  public static void readAll(@Nullable Object object, int site) {
    ThreadState thread = RaceDetector.running;
    Object base = backingCollection(object);
    if (thread == null || object == null || base == null) {
      ArrayHooks.readArray(object, site);
      return;
    }
    ShadowState entry = thread.detector.objects.of(base);
    Object monitor = TrackedCollections.enter(thread, object, base);
    thread.maybeYieldBefore(entry.structure());
    entry.elements().access(Access.Kind.READ, thread, site, base);
    entry.structure().read(thread, site, base, -1);
    TrackedCollections.leave(thread, monitor);
  }

  /** Before a call that depends only on the structure, such as {@code size()}. */
  public static void readStructure(@Nullable Object object, int site) {
    access(object, null, site, Access.Kind.READ);
  }

  /** Before or after a call that adds or removes elements. */
  public static void writeStructure(@Nullable Object object, int site) {
    ThreadState thread = RaceDetector.running;
    Object base = backingCollection(object);
    if (thread != null && object != null && base != null) {
      Object monitor = TrackedCollections.enter(thread, object, base);
      thread.detector.objects.of(base).structure().write(thread, site, base, -1);
      TrackedCollections.leave(thread, monitor);
    }
  }

  /** Before a call that gets an element. */
  public static void readElement(@Nullable Object object, @Nullable Object key, int site) {
    getOrSetElement(object, key, site, Access.Kind.READ);
  }

  /** Before a call that replaces an element. */
  public static void writeElement(@Nullable Object object, @Nullable Object key, int site) {
    getOrSetElement(object, key, site, Access.Kind.WRITE);
  }

  private static void getOrSetElement(
      @Nullable Object object, @Nullable Object key, int site, Access.Kind kind) {
    if (TrackedCollections.isAccessOrdered(object)) {
      writeStructure(object, site);
    } else {
      access(object, key, site, kind);
    }
  }

  /** Before {@code Map.Entry.setValue}. */
  public static void writeEntryValue(@Nullable Object entry, int site) {
    Object map = backingCollection(entry);
    if (map != null
        && entry instanceof Map.Entry<?, ?> element
        && TrackedCollections.isJdkObject(element)) {
      access(map, element.getKey(), site, Access.Kind.WRITE);
    }
  }

  /** Before a call that may add or remove an element: returns the size to compare with later. */
  public static int sizeOf(@Nullable Object object) {
    Object base = backingCollection(object);
    if (base == null || !TrackedCollections.isJdkObject(base)) {
      return NO_SIZE;
    }
    if (base instanceof Collection<?> collection) {
      return collection.size();
    }
    return base instanceof Map<?, ?> map ? map.size() : NO_SIZE;
  }

  /** An unchanged size means that nothing was added or removed. */
  public static void afterAddOrRemove(@Nullable Object object, int sizeBefore, int site) {
    if (sizeBefore != NO_SIZE && sizeOf(object) == sizeBefore) {
      readStructure(object, site);
    } else {
      writeStructure(object, site);
    }
  }

  /** An unchanged size means that the put replaced a value. */
  public static void afterPut(
      @Nullable Object object, @Nullable Object key, int sizeBefore, int site) {
    if (sizeBefore != NO_SIZE && sizeOf(object) == sizeBefore) {
      writeElement(object, key, site);
    } else {
      writeStructure(object, site);
    }
  }

  /** Reads the structure, and accesses the element with the given key if there is one. */
  @SuppressWarnings("ReferenceEquality") // collections go by identity
  private static void access(
      @Nullable Object object, @Nullable Object key, int site, Access.Kind kind) {
    ThreadState thread = RaceDetector.running;
    Object base = backingCollection(object);
    if (thread != null && object != null && base != null) {
      ShadowState entry = thread.detector.objects.of(base);
      Object monitor = TrackedCollections.enter(thread, object, base);
      thread.maybeYieldBefore(entry.structure());
      entry.structure().read(thread, site, base, -1);
      if (key != null && object == base) {
        accessElement(thread, entry, base, key, site, kind);
      }
      TrackedCollections.leave(thread, monitor);
    }
  }

  private static void accessElement(
      ThreadState thread, ShadowState entry, Object owner, Object key, int site, Access.Kind kind) {
    if (owner instanceof List<?> list
        && TrackedCollections.isJdkObject(list)
        && key instanceof Integer i) {
      if (i < 0 || i >= list.size()) {
        return;
      }
      entry.indexed().element(i).access(kind, thread, site, owner, i);
    } else if (TrackedCollections.isValue(key)) {
      entry.elements().of(key).access(kind, thread, site, owner, -1);
    } else {
      return;
    }
    if (kind == Access.Kind.WRITE) {
      entry.elements().access(kind, thread, site, owner);
    }
  }

  /** The tracked collection that the object is, or is a view of; otherwise null. */
  private static @Nullable Object backingCollection(@Nullable Object object) {
    if (RaceDetector.running == null || object == null) {
      return null;
    }
    if (TrackedCollections.isTracked(object)) {
      return object;
    }
    ShadowState entry = RaceDetector.current().objects.find(object);
    Object base = entry == null ? null : entry.viewOf();
    return base != null && TrackedCollections.isTracked(base) ? base : null;
  }

  /** After a call that returns a view, such as an iterator. */
  @SuppressWarnings("ReferenceEquality") // a collection may return itself
  public static void onViewReturned(@Nullable Object view, @Nullable Object source) {
    if (RaceDetector.running == null || view == null || source == null || view == source) {
      return;
    }
    if (MapHooks.recordView(view, source)) {
      return;
    }
    Object base = backingCollection(source);
    if (base != null && !TrackedCollections.isTracked(view)) {
      RaceDetector.current().objects.of(view).setViewOf(base);
    }
  }

  /** After a call that returns an element. A map entry counts as a view of its map. */
  public static void onElementReturned(@Nullable Object element, @Nullable Object from) {
    if (element instanceof Map.Entry) {
      onViewReturned(element, from);
    }
  }

  /** Formatting a collection reads it. An array is taken to be varargs. */
  public static void beforeToString(@Nullable Object object, int site) {
    if (RaceDetector.running == null) {
      return;
    }
    if (object instanceof Object[] array) {
      for (Object element : array) {
        if (element != null && !element.getClass().isArray()) {
          readAll(element, site);
        }
      }
    } else if (object != null && !object.getClass().isArray()) {
      readAll(object, site);
    }
  }
}
