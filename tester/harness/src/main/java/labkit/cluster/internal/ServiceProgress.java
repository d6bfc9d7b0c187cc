package labkit.cluster.internal;

import java.util.Arrays;
import java.util.Optional;
import labkit.events.Event;
import org.jspecify.annotations.Nullable;
import raft.RaftPeer;

/** Tracks the last ApplyMsg that a service received, which its snapshots cover. Thread-safe. */
public final class ServiceProgress {

  private record Received(Thread thread, int index) {}

  private volatile @Nullable Received last;

  void onReceived(int index) {
    last = new Received(Thread.currentThread(), index);
  }

  /** The last message's index, or 0 before the first one. */
  public int lastIndex() {
    Received received = last;
    return received == null ? 0 : received.index;
  }

  /** The thread that received the last message, if that thread has exited. */
  Optional<Thread> exitedReceiver() {
    return Optional.ofNullable(last).map(Received::thread).filter(thread -> !thread.isAlive());
  }

  /**
   * If the thread that received the last message is in Raft's snapshot(), the snapshot should
   * reflect exactly that message, so this returns its index. Returns {@link
   * Event.Saved#NO_SNAPSHOT_INDEX} otherwise.
   */
  int snapshotIndexInProgress() {
    Received received = last;
    return received != null && isInSnapshot(received.thread)
        ? received.index
        : Event.Saved.NO_SNAPSHOT_INDEX;
  }

  private static boolean isInSnapshot(Thread thread) {
    // Another thread's stack trace offers only names, not Class or Method objects.
    return Arrays.stream(thread.getStackTrace())
        .anyMatch(
            frame -> frame.getMethodName().equals("snapshot") && isRaft(frame.getClassName()));
  }

  private static boolean isRaft(String className) {
    try {
      ClassLoader loader = ServiceProgress.class.getClassLoader();
      return RaftPeer.class.isAssignableFrom(Class.forName(className, false, loader));
    } catch (ClassNotFoundException | LinkageError _) { // defined by another class loader
      return false;
    }
  }
}
