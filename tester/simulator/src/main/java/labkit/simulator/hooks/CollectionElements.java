package labkit.simulator.hooks;

import java.util.HashMap;
import java.util.Map;

/**
 * The race detector's state for a collection's elements. Threads may concurrently write different
 * elements, or concurrently read them all, but writing one races with reading all.
 */
final class CollectionElements {

  private final Map<Object, VariableState> byKey = new HashMap<>();
  private final ConcurrentAccesses elementWrites = new ConcurrentAccesses();
  private final ConcurrentAccesses bulkReads = new ConcurrentAccesses();

  /** The variable for one element. The key must satisfy {@link TrackedCollections#isValue}. */
  VariableState of(Object key) {
    VariableState found = byKey.get(key); // linking a lambda here would reenter the hooks
    if (found == null) {
      found = new VariableState();
      byKey.put(key, found);
    }
    return found;
  }

  /** Records a read of all elements, or a write of one. */
  void access(Access.Kind kind, ThreadState thread, int site, Object owner) {
    boolean isRead = kind == Access.Kind.READ;
    if (isRead && bulkReads.contains(thread.epoch)) {
      return;
    }
    ConcurrentAccesses sameKind = isRead ? bulkReads : elementWrites;
    ConcurrentAccesses conflicting = isRead ? elementWrites : bulkReads;
    Access.Kind conflictingKind = isRead ? Access.Kind.WRITE : Access.Kind.READ;
    for (int i = 0; i < conflicting.count(); i++) {
      if (!thread.hasSeen(conflicting.epoch(i))) {
        Access now = thread.newAccess(kind, site);
        thread.detector.report(conflicting, conflicting.access(conflictingKind, i), now, owner, -1);
      }
    }
    if (thread.initializerDepth == 0 && !sameKind.contains(thread.epoch)) {
      thread.onAccess(sameKind, site);
      sameKind.add(thread, thread.epoch, site, thread.heldLocks.context());
    }
  }
}
