package labkit.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import labkit.RemoteThrowable;
import labkit.cluster.environment.OwnedThread;
import labkit.events.CodePosition;
import labkit.events.Event;
import labkit.simulator.NotSimulatedException;
import labkit.simulator.Simulation;
import labrpc.NetworkClosedException;
import org.jspecify.annotations.Nullable;

/**
 * The exceptions that the code under test may hide. They only explain a failure, and never make a
 * test fail.
 *
 * <p>The JDK keeps the exception of a task in its future, where nobody may look for it. And a
 * future or a catch block may hide that a call had no effect: an RPC that nobody can execute, one
 * of an interrupted thread, or what a simulation does not support.
 *
 * <p>Threading: any thread.
 */
final class HiddenExceptions {

  private static final int MOST_NOTES = 3;

  /** What becomes of a task that throws. */
  enum Task {
    ONCE("captured by its future, and is never printed unless your code asks for the result"),
    REPEATED("captured by its future, which stopped the periodic task");

    private final String fate;

    Task(String fate) {
      this.fate = fate;
    }
  }

  /** Exceptions of the same class and place are counted together; texts and threads may differ. */
  private record Kind(Class<?> thrown, String place) {}

  private record Note(String first, int count) {

    String line() {
      return "note: "
          + first
          + switch (count) {
            case 1 -> "";
            case 2 -> " (and one more time)";
            default -> " (and %d more times)".formatted(count - 1);
          };
    }
  }

  // Guarded by this.
  private final Map<Kind, Note> kinds = new LinkedHashMap<>();
  private final Set<String> rpcs = new LinkedHashSet<>();

  /** Such a call is wrong only if the caller does not know that it is interrupted. */
  private final Set<String> interrupted = new LinkedHashSet<>();

  /** Notes what the calling thread has thrown in a task of an owner. */
  void taskThrew(Throwable thrown, Task task, ThreadOwner owner) {
    Throwable cause = unwrapped(RemoteThrowable.tame(thrown));
    String place = CodePosition.firstOf(cause);
    if (!owner.isGone() && !isUsual(cause) && !place.isEmpty()) {
      String thread = new OwnedThread(Thread.currentThread(), owner).fullName();
      String what = cause.toString().lines().findFirst().orElse("");
      String text = "%s at %s in %s was %s".formatted(what, place, thread, task.fate);
      add(new Kind(cause.getClass(), place), text);
      if (task == Task.REPEATED && owner instanceof ServerInstance instance) {
        String exception = cause.getClass().getSimpleName() + " at " + place;
        instance.testRun().events().add(new Event.TaskEnded(instance.server(), exception));
      }
    }
  }

  private synchronized void add(Kind kind, String text) {
    kinds.merge(kind, new Note(text, 1), (old, _) -> new Note(old.first, old.count + 1));
  }

  /** An RPC was not executed. */
  synchronized void notSent(String method, Exception why) {
    Set<String> all = why instanceof InterruptedException ? interrupted : rpcs;
    if (all.size() < MOST_NOTES) {
      String place = CodePosition.firstOf(why);
      all.add(
          "an RPC was not executed: %s%s: %s"
              .formatted(method, place.isEmpty() ? "" : " at " + place, why.getMessage()));
    }
  }

  /**
   * A few lines about tasks, and a few about calls that are not reported yet.
   *
   * @param failure null if the test has passed: then only calls that are surely wrong count
   */
  synchronized List<String> notes(@Nullable Throwable failure) {
    List<String> notes = new ArrayList<>();
    List<String> calls = new ArrayList<>(rpcs);
    if (failure != null) {
      kinds.values().stream().limit(MOST_NOTES).map(Note::line).forEach(notes::add);
      calls.addAll(interrupted);
    }
    if (Simulation.isRunning()) {
      calls.addAll(Simulation.refusals());
    }
    String reported = failure + " " + notes;
    calls.stream()
        .filter(call -> !reported.contains(call.substring(call.lastIndexOf(": ") + 2)))
        .limit(MOST_NOTES)
        .forEach(call -> notes.add("note: " + call));
    return notes;
  }

  private static Throwable unwrapped(Throwable thrown) {
    Throwable cause = thrown;
    while ((cause instanceof CompletionException || cause instanceof ExecutionException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /** Whether it is usual when a server stops, has ended the test, or is a call without effect. */
  private static boolean isUsual(@Nullable Throwable thrown) {
    return thrown instanceof InterruptedException
        || thrown instanceof CancellationException
        || thrown instanceof NetworkClosedException
        || thrown instanceof CheckFailedError
        || thrown instanceof NotSimulatedException;
  }
}
