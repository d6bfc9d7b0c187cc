package labkit.processes;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Keeps idle {@link Node} processes ready, so that starting a server need not wait for a JVM.
 *
 * <p>A process in use is replaced as soon as it exits. That is a good time, because its server has
 * crashed and the CPU is free until the restart. While grading, no core is free and no other test
 * follows, so a replacement starts only on demand. All nodes exit when this process does, since
 * their input closes.
 *
 * <p>Threading: any thread.
 */
public final class NodePool {

  private static final NodePool SHARED = new NodePool();

  // Guarded by this.
  private final Deque<NodeProcess> idle = new ArrayDeque<>();
  private int targetSize;
  private int inUse;

  private NodePool() {}

  public static NodePool shared() {
    return SHARED;
  }

  /** Sets the target number of processes, idle or in use. Starts or closes idle ones to meet it. */
  public synchronized void resize(int processes) {
    targetSize = processes;
    while (!idle.isEmpty() && idle.size() + inUse > targetSize) {
      idle.removeLast().close();
    }
    refill();
  }

  public synchronized NodeProcess take() {
    NodeProcess next = idle.pollFirst();
    while (next != null && !next.isAlive()) {
      next.close();
      next = idle.pollFirst();
    }
    NodeProcess process = next == null ? startProcess(List.of()) : next;
    inUse++;
    targetSize = Math.max(targetSize, inUse);
    process.onExit(this::onProcessExited);
    return process;
  }

  /** Starts a process with extra JVM flags, without adding it to the pool. */
  public static NodeProcess startProcess(List<String> flags) {
    return NodeProcess.start(NodeCommand.withFlags(flags));
  }

  private synchronized void onProcessExited() {
    inUse--;
    if (!NodeCommand.isForGrader()) {
      refill();
    }
  }

  private synchronized void refill() {
    while (idle.size() + inUse < targetSize) {
      idle.addLast(startProcess(List.of()));
    }
  }
}
