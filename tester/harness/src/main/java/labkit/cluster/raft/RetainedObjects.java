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

  private record Tracked(int index, WeakReference<Object> object) {}

  private final Queue<Tracked> tracked = new ConcurrentLinkedQueue<>();

  /** Starts tracking an object, such as a command, that belongs to the log entry at this index. */
  public void add(int index, Object object) {
    tracked.add(new Tracked(index, new WeakReference<>(object)));
  }

  public int size() {
    return tracked.size();
  }

  /** Runs the garbage collector, and counts the surviving objects up to this log index. */
  public int countRetainedUpTo(int index) {
    System.gc();
    return (int)
        tracked.stream().filter(it -> it.index <= index && it.object.get() != null).count();
  }
}
