package labkit.simulator.hooks;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Called by rewritten code around calls of collections that are not concurrent. A collection has
 * one variable for which elements there are, one for each element, and {@link CollectionElements}
 * for all of them together.
 */
public final class CollectionHooks {

  /** The size if it is unknown. */
  private static final int NO_SIZE = -1;

  private CollectionHooks() {}

  /** Before a call that reads all elements. */
  public static void readsAll(@Nullable Object object, int site) {
    ThreadState thread = RaceDetector.running;
    Object base = base(object);
    if (thread == null || object == null || base == null) {
      ArrayHooks.readArray(object, site);
      return;
    }
    ShadowState entry = thread.detector.objects.of(base);
    Object monitor = TrackedCollections.enter(thread, object, base);
    thread.mayYieldBefore(entry.structure());
    entry.elements().access(Access.Kind.READ, thread, site, base);
    entry.structure().read(thread, site, base, -1);
    TrackedCollections.leave(thread, monitor);
  }

  /** Before a call that asks only which elements there are, or how many. */
  public static void readsStructure(@Nullable Object object, int site) {
    use(object, null, site, Access.Kind.READ);
  }

  /** Before or after a call that adds or removes elements. */
  public static void changesStructure(@Nullable Object object, int site) {
    ThreadState thread = RaceDetector.running;
    Object base = base(object);
    if (thread != null && object != null && base != null) {
      Object monitor = TrackedCollections.enter(thread, object, base);
      thread.detector.objects.of(base).structure().write(thread, site, base, -1);
      TrackedCollections.leave(thread, monitor);
    }
  }

  /** Before a call that gets an element. */
  public static void readsElement(@Nullable Object object, @Nullable Object key, int site) {
    element(object, key, site, Access.Kind.READ);
  }

  /** Before a call that replaces an element. */
  public static void writesElement(@Nullable Object object, @Nullable Object key, int site) {
    element(object, key, site, Access.Kind.WRITE);
  }

  private static void element(
      @Nullable Object object, @Nullable Object key, int site, Access.Kind kind) {
    if (TrackedCollections.isChangedByReading(object)) {
      changesStructure(object, site);
    } else {
      use(object, key, site, kind);
    }
  }

  /** Before an entry of a map gets another value. */
  public static void writesValue(@Nullable Object entry, int site) {
    Object map = base(entry);
    if (map != null && entry instanceof Map.Entry<?, ?> one && TrackedCollections.isOfTheJdk(one)) {
      use(map, one.getKey(), site, Access.Kind.WRITE);
    }
  }

  /** Before a call that may add or remove: the number of elements. */
  public static int sizeOf(@Nullable Object object) {
    Object base = base(object);
    if (base == null || !TrackedCollections.isOfTheJdk(base)) {
      return NO_SIZE;
    }
    if (base instanceof Collection<?> collection) {
      return collection.size();
    }
    return base instanceof Map<?, ?> map ? map.size() : NO_SIZE;
  }

  /** After such a call: if the size is the same, nothing was added or removed. */
  public static void mayHaveChanged(@Nullable Object object, int sizeBefore, int site) {
    if (sizeBefore != NO_SIZE && sizeOf(object) == sizeBefore) {
      readsStructure(object, site);
    } else {
      changesStructure(object, site);
    }
  }

  /** After a put: if the size is the same, it has replaced an element. */
  public static void mayHavePut(
      @Nullable Object object, @Nullable Object key, int sizeBefore, int site) {
    if (sizeBefore != NO_SIZE && sizeOf(object) == sizeBefore) {
      writesElement(object, key, site);
    } else {
      changesStructure(object, site);
    }
  }

  /** Accesses an element, or only the structure, without changing which elements there are. */
  @SuppressWarnings("ReferenceEquality") // the collection itself, not its equal
  private static void use(
      @Nullable Object object, @Nullable Object key, int site, Access.Kind kind) {
    ThreadState thread = RaceDetector.running;
    Object base = base(object);
    if (thread != null && object != null && base != null) {
      ShadowState entry = thread.detector.objects.of(base);
      Object monitor = TrackedCollections.enter(thread, object, base);
      thread.mayYieldBefore(entry.structure());
      entry.structure().read(thread, site, base, -1);
      if (key != null && object == base) {
        useElement(thread, entry, base, key, site, kind);
      }
      TrackedCollections.leave(thread, monitor);
    }
  }

  private static void useElement(
      ThreadState thread, ShadowState entry, Object owner, Object key, int site, Access.Kind kind) {
    if (owner instanceof List<?> list
        && TrackedCollections.isOfTheJdk(list)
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

  /** The collection that the object is or is a view of; null if it is not tracked. */
  private static @Nullable Object base(@Nullable Object object) {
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

  /** The result of a call is a view of the called collection. */
  @SuppressWarnings("ReferenceEquality") // a collection may return itself
  public static void returnsView(@Nullable Object view, @Nullable Object of) {
    if (RaceDetector.running == null || view == null || of == null || view == of) {
      return;
    }
    if (MapHooks.view(view, of)) {
      return;
    }
    Object base = base(of);
    if (base != null && !TrackedCollections.isTracked(view)) {
      RaceDetector.current().objects.of(view).isViewOf(base);
    }
  }

  /** A call has returned an element: only an entry of a map is a view of the collection. */
  public static void returnsElement(@Nullable Object element, @Nullable Object from) {
    if (element instanceof Map.Entry) {
      returnsView(element, from);
    }
  }

  /**
   * Before a text is made of an object: reads it, or each element of an array, if it is a
   * collection.
   */
  public static void usedInText(@Nullable Object object, int site) {
    if (RaceDetector.running == null) {
      return;
    }
    if (object instanceof Object[] several) {
      for (Object one : several) {
        if (one != null && !one.getClass().isArray()) {
          readsAll(one, site);
        }
      }
    } else if (object != null && !object.getClass().isArray()) {
      readsAll(object, site);
    }
  }
}
