package labkit.simulator.hooks;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * The race detector's state for a lock, array or collection. Unlike a user's class, a JDK class
 * cannot be given extra fields for it. The reference to the object is weak, because a run creates
 * millions of arrays, iterators and futures. For the same reason, each part of the state is created
 * on first use.
 */
final class ShadowState extends WeakReference<Object> {

  /** The vector clocks that an object may have besides that of its lock. */
  enum Role {
    /** Released by the readers of a read-write lock. */
    READERS,
    /** Released by writes to any of the object's volatile fields; see {@link HandleHooks}. */
    VOLATILE_WRITES,
    HANDLE_WRITES
  }

  private static final int ROLE_COUNT = Role.values().length;

  /** See {@link StepHooks#tagOf}. */
  @Nullable Object tag;

  /** The next entry in the same bucket of {@link ShadowTable}'s hash map. */
  @Nullable ShadowState next;

  /** The name of the first field in which the object was stored, for reports. */
  @Nullable String name;

  /**
   * The backing collection of a view, such as an iterator or key set; otherwise null. A strong
   * reference would keep collections in memory after the solution has dropped them.
   */
  private @Nullable WeakReference<Object> backing;

  /** For a view of a synchronized collection: the monitor that its methods take. */
  private @Nullable WeakReference<Object> monitor;

  /** Whether this view of a map shows only its keys, and so is unaffected by a new value. */
  boolean isKeyView;

  /** For a concurrent map that creates edges, and for its traversers; otherwise null. */
  @Nullable KeyClocks keyClocks;

  /** A collection's structure (which elements exist), or the whole state of another object. */
  private @Nullable VariableState structure;

  private @Nullable CollectionElements elements;
  private @Nullable IndexedElements indexed;
  private @Nullable SyncObject sync;
  private @Nullable SyncObject @Nullable [] syncsByRole;

  ShadowState(Object object) {
    super(object);
  }

  @Nullable Object backingCollection() {
    return backing == null ? null : backing.get();
  }

  void setBackingCollection(Object collection) {
    backing = new WeakReference<>(collection);
  }

  @Nullable Object monitor() {
    return monitor == null ? null : monitor.get();
  }

  void setMonitor(Object object) {
    monitor = new WeakReference<>(object);
  }

  /** The object's vector clock as a lock; null until {@link #sync()} creates it. */
  @Nullable SyncObject syncOrNull() {
    return sync;
  }

  @Nullable SyncObject syncOrNull(Role role) {
    return syncsByRole == null ? null : syncsByRole[role.ordinal()];
  }

  SyncObject sync() {
    if (sync == null) {
      sync = new SyncObject();
    }
    return sync;
  }

  SyncObject sync(Role role) {
    if (syncsByRole == null) {
      syncsByRole = new SyncObject[ROLE_COUNT];
    }
    SyncObject found = syncsByRole[role.ordinal()];
    if (found == null) {
      found = new SyncObject();
      syncsByRole[role.ordinal()] = found;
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
