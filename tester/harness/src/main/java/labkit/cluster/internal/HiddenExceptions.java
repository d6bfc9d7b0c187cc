package labkit.cluster.internal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ThreadOwner;
import labkit.cluster.environment.OwnedThread;
import labkit.events.CodePosition;
import labkit.events.Event;
import labkit.events.Notice;
import labkit.simulator.NotSimulatedException;
import labkit.simulator.Simulation;
import labkit.usercode.RemoteThrowable;
import labrpc.NetworkClosedException;
import org.jspecify.annotations.Nullable;

/**
 * Collects exceptions that the code under test may have swallowed. They help to explain a failure,
 * but never cause one. Thread-safe.
 *
 * <p>A future holds its task's exception until someone asks for it. A future or catch block can
 * also hide a call that had no effect: an invalid RPC, an RPC from an interrupted thread, or an
 * operation that the simulator does not support.
 */
public final class HiddenExceptions {

  private static final int MAX_NOTES = 3;

  /** Whether a task is periodic, which determines the effect of its exception. */
  public enum Task {
    ONCE("captured by its future, and is never printed unless your code asks for the result"),
    REPEATED("captured by its future, which stopped the periodic task");

    private final String fate;

    Task(String fate) {
      this.fate = fate;
    }
  }

  private record GroupingKey(Class<?> exceptionClass, String throwSite) {}

  private record Note(String firstText, int count) {

    String line() {
      return firstText
          + switch (count) {
            case 1 -> "";
            case 2 -> " (and one more time)";
            default -> " (and %d more times)".formatted(count - 1);
          };
    }
  }

  /** A call that had no effect, and the message of the exception that it threw. */
  private record FailedCall(String note, String reason) {}

  // Guarded by this.
  private final Map<GroupingKey, Note> taskFailures = new LinkedHashMap<>();
  private final Set<FailedCall> invalidRpcs = new LinkedHashSet<>();

  /** Unsent RPCs of interrupted threads. These are often harmless, as at shutdown. */
  private final Set<FailedCall> interruptedRpcs = new LinkedHashSet<>();

  public void onTaskFailed(Throwable thrown, Task task, ThreadOwner owner) {
    Throwable cause = unwrapped(RemoteThrowable.safeToPrint(thrown));
    String location = CodePosition.throwSite(cause);
    if (!owner.isGone() && !isExpected(cause) && !location.isEmpty()) {
      String thread = new OwnedThread(Thread.currentThread(), owner).fullName();
      String what = cause.toString().lines().findFirst().orElse("");
      String text = "%s in %s, on %s, was %s".formatted(what, location, thread, task.fate);
      add(new GroupingKey(cause.getClass(), location), text);
      if (task == Task.REPEATED && owner instanceof ServerInstance instance) {
        String exception = cause.getClass().getSimpleName() + " in " + location;
        instance
            .testRun()
            .events()
            .add(new Event.PeriodicTaskFailed(instance.server(), cause.getClass(), exception));
      }
    }
  }

  private synchronized void add(GroupingKey key, String text) {
    taskFailures.merge(key, new Note(text, 1), (old, _) -> new Note(old.firstText, old.count + 1));
  }

  synchronized void onRpcNotSent(String method, Exception why) {
    Set<FailedCall> unsent = why instanceof InterruptedException ? interruptedRpcs : invalidRpcs;
    if (unsent.size() < MAX_NOTES) {
      String location = CodePosition.throwSite(why);
      String reason = String.valueOf(why.getMessage());
      String note =
          "the RPC %s%s was not executed: %s"
              .formatted(method, location.isEmpty() ? "" : " in " + location, reason);
      unsent.add(new FailedCall(note, reason));
    }
  }

  /**
   * Returns a few notes about failed tasks, and about calls that the failure does not mention. If
   * the test passed ({@code failure} is null), notes only invalid and unsupported calls.
   */
  synchronized List<Notice> notes(@Nullable Throwable failure) {
    List<String> notes = new ArrayList<>();
    List<FailedCall> calls = new ArrayList<>(invalidRpcs);
    if (failure != null) {
      taskFailures.values().stream().limit(MAX_NOTES).map(Note::line).forEach(notes::add);
      calls.addAll(interruptedRpcs);
    }
    if (Simulation.isRunning()) {
      Simulation.unsupportedCalls().forEach(it -> calls.add(new FailedCall(it, it)));
    }

    String reported = failure + " " + notes;
    calls.stream()
        .filter(call -> !reported.contains(call.reason))
        .map(FailedCall::note)
        .limit(MAX_NOTES)
        .forEach(notes::add);
    return notes.stream().map(Notice::note).toList();
  }

  private static Throwable unwrapped(Throwable thrown) {
    Throwable cause = thrown;
    while ((cause instanceof CompletionException || cause instanceof ExecutionException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /** Whether the exception is normal at shutdown, or is already reported in another way. */
  private static boolean isExpected(@Nullable Throwable thrown) {
    return thrown instanceof InterruptedException
        || thrown instanceof CancellationException
        || thrown instanceof NetworkClosedException
        || thrown instanceof CheckFailedError
        || thrown instanceof NotSimulatedException;
  }
}
