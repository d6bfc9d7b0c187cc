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

  // Guarded by the class.
  private static final Deque<NodeProcess> IDLE = new ArrayDeque<>();
  private static int targetSize;
  private static int inUse;

  private NodePool() {}

  /** Sets the target number of processes, idle or in use. Starts or closes idle ones to meet it. */
  public static synchronized void resize(int processes) {
    targetSize = processes;
    while (!IDLE.isEmpty() && IDLE.size() + inUse > targetSize) {
      IDLE.removeLast().close();
    }
    refill();
  }

  public static synchronized NodeProcess take() {
    NodeProcess next = IDLE.pollFirst();
    while (next != null && !next.isAlive()) {
      next.close();
      next = IDLE.pollFirst();
    }
    NodeProcess process = next == null ? startProcess(List.of()) : next;
    inUse++;
    targetSize = Math.max(targetSize, inUse);
    process.onExit(NodePool::onProcessExited);
    return process;
  }

  /** Starts a process with extra JVM flags, without adding it to the pool. */
  public static NodeProcess startProcess(List<String> flags) {
    return NodeProcess.start(NodeCommand.withFlags(flags));
  }

  private static synchronized void onProcessExited() {
    inUse--;
    if (!NodeCommand.isForGrader()) {
      refill();
    }
  }

  private static synchronized void refill() {
    while (IDLE.size() + inUse < targetSize) {
      IDLE.addLast(startProcess(List.of()));
    }
  }
}
