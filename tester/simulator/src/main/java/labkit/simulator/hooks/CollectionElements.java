package labkit.simulator.hooks;

import java.util.HashMap;
import java.util.Map;

/**
 * The elements of a collection. Two threads may set different elements at once, or both read all;
 * only setting one races with reading all.
 */
final class CollectionElements {

  private final Map<Object, VariableState> byKey = new HashMap<>();
  private final ConcurrentAccesses writesOfOne = new ConcurrentAccesses();
  private final ConcurrentAccesses readsOfAll = new ConcurrentAccesses();

  /** The variable of an element whose key is a value: see {@link TrackedCollections#isValue}. */
  VariableState of(Object key) {
    VariableState found = byKey.get(key); // no lambda: to link one, the JVM needs hashes
    if (found == null) {
      found = new VariableState();
      byKey.put(key, found);
    }
    return found;
  }

  /** All elements are read, or one is set. */
  void access(Access.Kind kind, ThreadState thread, int site, Object owner) {
    boolean isRead = kind == Access.Kind.READ;
    if (isRead && readsOfAll.contains(thread.epoch)) {
      return;
    }
    ConcurrentAccesses same = isRead ? readsOfAll : writesOfOne;
    ConcurrentAccesses others = isRead ? writesOfOne : readsOfAll;
    Access.Kind kindOfOthers = isRead ? Access.Kind.WRITE : Access.Kind.READ;
    for (int i = 0; i < others.count(); i++) {
      if (!thread.knows(others.epoch(i))) {
        Access now = thread.access(kind, site);
        thread.detector.found(others, others.access(kindOfOthers, i), now, owner, -1);
      }
    }
    if (thread.initializing == 0 && !same.contains(thread.epoch)) {
      thread.accesses(same, site);
      same.add(thread, thread.epoch, site, thread.held.context());
    }
  }
}
