package labkit.processes;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Keeps processes ready, so that the start of a server need not wait for a JVM.
 *
 * <p>{@link #prepare} sets how many processes there are, in use or ready, and each that ends is
 * replaced. That is a good moment: a server has crashed, it will come back later, and until then
 * the cores have time. The processes end when this process ends, because their input ends then.
 *
 * <p>Threading: any thread.
 */
public final class NodePool {

  private static final NodePool SHARED = new NodePool();

  // Guarded by this.
  private final Deque<NodeProcess> ready = new ArrayDeque<>();
  private int wanted;
  private int taken;

  private NodePool() {}

  public static NodePool shared() {
    return SHARED;
  }

  /** Sets how many processes there are from now on, and starts those that are missing. */
  public synchronized void prepare(int processes) {
    wanted = processes;
    while (!ready.isEmpty() && ready.size() + taken > wanted) {
      ready.removeLast().close();
    }
    refill();
  }

  /** Returns a process that is ready, or else starts one. */
  public synchronized NodeProcess take() {
    NodeProcess next = ready.pollFirst();
    while (next != null && !next.isAlive()) {
      next.close();
      next = ready.pollFirst();
    }
    NodeProcess process = next == null ? start(List.of()) : next;
    taken++;
    wanted = Math.max(wanted, taken);
    process.onEnd(this::replace);
    return process;
  }

  /** Starts a process whose JVM gets these flags as well. */
  public static NodeProcess start(List<String> flags) {
    return NodeProcess.start(NodeCommand.with(flags));
  }

  private synchronized void replace() {
    taken--;
    refill();
  }

  private synchronized void refill() {
    while (ready.size() + taken < wanted) {
      ready.addLast(start(List.of()));
    }
  }
}
