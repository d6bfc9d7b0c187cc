package labkit.events;

import java.util.List;
import java.util.Optional;
import labkit.usercode.UserCode;

/**
 * Where a thread is in a solution's code, and what it is doing there.
 *
 * @param server the server that owns the thread, or {@link Caller#TESTER}
 * @param place the innermost method and line that the user has source for, and its caller; empty if
 *     all of the thread's code is precompiled
 * @param innermostMethod the place without its file, line and callers
 * @param holdsWantedLock whether it holds a lock, while another thread is waiting for one
 */
public record ThreadPosition(
    int server,
    Activity activity,
    String place,
    String innermostMethod,
    boolean isInRaft,
    boolean isInService,
    boolean holdsWantedLock) {

  /** Any of the callers may have taken the lock, or made the call that should not block. */
  public static final int MAX_FRAMES_OF_HOLDER = 6;

  /** Those that say most about a hang come first. */
  public enum Activity {
    LEAKED_LOCK("holds a lock, but is no longer in the solution's code"),
    EXITED("has exited"),
    LOCKING("waits for a lock"),
    WAITING("waits with no timeout"),
    RUNNING("is running"),
    CALLING("waits for the reply to an RPC"),
    SENDING("waits for the service to receive a message"),
    TIMED_WAITING("waits with a timeout"),
    SLEEPING("sleeps"),
    RECEIVING("waits for a message from Raft");

    private final String text;

    Activity(String text) {
      this.text = text;
    }
  }

  /** Empty if none of a solution's code is on the stack. */
  public static Optional<ThreadPosition> of(
      int server, Activity activity, StackTraceElement[] stack, boolean holdsWantedLock) {
    List<StackTraceElement> frames = UserCode.solutionFrames(stack);
    List<StackTraceElement> editable =
        frames.stream().filter(frame -> UserCode.jarOf(frame.getClassName()).isEmpty()).toList();
    return Optional.of(
            new ThreadPosition(
                server,
                activity,
                UserCode.describeCalls(editable, holdsWantedLock ? MAX_FRAMES_OF_HOLDER : 2),
                editable.stream().findFirst().map(UserCode::methodName).orElse(""),
                frames.stream().anyMatch(UserCode::isRaftFrame),
                !frames.stream().allMatch(UserCode::isRaftFrame),
                holdsWantedLock))
        .filter(_ -> !frames.isEmpty());
  }

  /** The thread that used to receive Raft's messages, and has ended. */
  public static ThreadPosition ofExitedReceiver(int server) {
    return new ThreadPosition(server, Activity.EXITED, "", "", false, true, false);
  }

  /** A thread has returned from the solution without releasing a lock that this server needs. */
  public static ThreadPosition ofLeakedLock(int server) {
    return new ThreadPosition(server, Activity.LEAKED_LOCK, "", "", true, true, true);
  }

  /** Whether a report may point to it. Nobody can change precompiled code. */
  public boolean isEditable() {
    return !place.isEmpty() || activity == Activity.EXITED || activity == Activity.LEAKED_LOCK;
  }

  /** Whether it waits for another thread, other than for a lock, an RPC or the ApplyChannel. */
  public boolean isWaitingForResult() {
    return activity == Activity.WAITING || activity == Activity.TIMED_WAITING;
  }

  public boolean isInLockConflict() {
    return holdsWantedLock || activity == Activity.LOCKING;
  }

  /** Such as {@code a thread of S1 holds a lock and sleeps in Rsm.submit (Rsm.java:136)}. */
  public String describe(long count) {
    String owner = server == Caller.TESTER ? "a client's thread" : "a thread of S" + server;
    if (activity == Activity.LEAKED_LOCK) {
      return "a thread that has called S%d %s".formatted(server, activity.text);
    }
    if (activity == Activity.EXITED) {
      return "the thread of S%d that was receiving from Raft %s".formatted(server, activity.text);
    }
    return "%s%s %s in %s%s"
        .formatted(
            owner,
            holdsWantedLock ? " holds a lock and" : "",
            activity.text,
            place,
            count > 1 ? " (and %d more)".formatted(count - 1) : "");
  }
}
