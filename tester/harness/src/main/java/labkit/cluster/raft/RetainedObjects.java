package labkit.cluster.raft;

import java.lang.ref.WeakReference;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Counts how many objects are still in memory, without keeping them there.
 *
 * <p>Threading: any thread.
 */
public final class RetainedObjects {

  private record Seen(int index, WeakReference<Object> object) {}

  private final Queue<Seen> all = new ConcurrentLinkedQueue<>();

  /** Starts tracking the object at a log index. */
  public void add(int index, Object object) {
    all.add(new Seen(index, new WeakReference<>(object)));
  }

  public int size() {
    return all.size();
  }

  /** How many of the objects up to an index are still in memory. */
  public int countRetainedUpTo(int index) {
    System.gc();
    return (int)
        all.stream().filter(seen -> seen.index <= index && seen.object.get() != null).count();
  }
}
