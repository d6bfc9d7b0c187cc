package labkit.simulator.hooks;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * For race detection, a set of accesses of which none happens-before another. Each is stored as its
 * epoch (thread and logical time), its {@link AccessSite} ID and its context (thread and locks).
 */
final class ConcurrentAccesses {

  private static final int INITIAL_CAPACITY = 4;

  private long[] epochs = new long[INITIAL_CAPACITY];
  private int[] siteIds = new int[INITIAL_CAPACITY];
  private @Nullable AccessContext[] contexts = new AccessContext[INITIAL_CAPACITY];
  private int count;

  ConcurrentAccesses copy() {
    ConcurrentAccesses copy = new ConcurrentAccesses();
    copy.epochs = epochs.clone();
    copy.siteIds = siteIds.clone();
    copy.contexts = contexts.clone();
    copy.count = count;
    return copy;
  }

  boolean contains(long epoch) {
    for (int i = count - 1; i >= 0; i--) {
      if (epochs[i] == epoch) {
        return true;
      }
    }
    return false;
  }

  /** Adds an access, and drops those that happen-before it. */
  void add(ThreadState thread, long epoch, int siteId, @Nullable AccessContext context) {
    int kept = 0;
    for (int i = 0; i < count; i++) {
      if (!thread.hasSeen(epochs[i])) {
        epochs[kept] = epochs[i];
        siteIds[kept] = siteIds[i];
        contexts[kept] = contexts[i];
        kept++;
      }
    }
    if (kept == epochs.length) {
      epochs = Arrays.copyOf(epochs, 2 * kept);
      siteIds = Arrays.copyOf(siteIds, 2 * kept);
      contexts = Arrays.copyOf(contexts, 2 * kept);
    }
    Arrays.fill(contexts, Math.min(kept + 1, count), count, null);
    epochs[kept] = epoch;
    siteIds[kept] = siteId;
    contexts[kept] = context;
    count = kept + 1;
  }

  int count() {
    return count;
  }

  long epoch(int i) {
    return epochs[i];
  }

  /** The caller supplies the kind, which is the same for the whole set. */
  Access access(Access.Kind kind, int i) {
    return Access.of(kind, siteIds[i], contexts[i]);
  }
}
