package mr;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import labkit.cluster.TestRun;
import labkit.cluster.environment.OldRequests;
import mr.JobTestCrashes.TaskId;
import org.jspecify.annotations.Nullable;

/**
 * The calls of the application's map and reduce: who made them, and when. Names the rules of {@link
 * JobCoordinator} that a call breaks.
 *
 * <p>Threading: guarded by this; called by {@link TestRun#callTest}.
 */
final class JobTestCalls {

  /** A coordinator waits 10 s. Less is noticed if it is more than messages can take. */
  private static final double PATIENCE_SECONDS = 9.5;

  /** What the application is called for. */
  enum Kind {
    MAP,
    REDUCE
  }

  /** A file to map, or a key to reduce. */
  record Work(Kind kind, String name) {

    @Override
    public String toString() {
      return kind == Kind.MAP ? name : "\"" + name + "\"";
    }
  }

  /** How the program of a worker has ended. */
  enum End {
    CRASHED,
    RETURNED
  }

  /** A call that has begun. All that changes is guarded by the calls. */
  static final class Call {
    final Work work;
    final int worker;
    final TaskId task;
    final double begin;

    /** When its worker made the first call for this task: a reduce task has many. */
    final double taskBegin;

    /** When it returned; infinite if it has not. */
    double end = Double.POSITIVE_INFINITY;

    /** What has become of its worker since then; null if that still runs. */
    @Nullable End ofWorker;

    private Call(Work work, int worker, TaskId task, double begin, double taskBegin) {
      this.work = work;
      this.worker = worker;
      this.task = task;
      this.begin = begin;
      this.taskBegin = taskBegin;
    }

    private boolean isContinuedBy(TaskId next) {
      return next.kind() == Kind.REDUCE && next.equals(task) && ofWorker == null;
    }

    boolean isOver() {
      return end < Double.POSITIVE_INFINITY;
    }
  }

  private final TestRun run;
  private final Set<String> files;
  private final Set<String> mapped = new HashSet<>();
  private final Map<String, Integer> values = new HashMap<>();
  private final Map<Work, List<Call>> calls = new LinkedHashMap<>();

  /** By worker: its latest call. */
  private final Map<Integer, Call> latest = new HashMap<>();

  /** The rules that were broken. */
  private final Set<String> broken = new HashSet<>();

  JobTestCalls(TestRun run, Collection<String> files) {
    this.run = run;
    this.files = new TreeSet<>(files);
  }

  private double seconds() {
    return run.events().nowNanos() / 1e9;
  }

  synchronized Call begin(int worker, TaskId task, String name) {
    Kind kind = task.kind();
    Work work = new Work(kind, name);
    double now = seconds();
    Call previous = latest.get(worker);
    double taskBegin = previous != null && previous.isContinuedBy(task) ? previous.taskBegin : now;
    Call call = new Call(work, worker, task, now, taskBegin);
    latest.put(worker, call);
    List<Call> before = calls.computeIfAbsent(work, _ -> new ArrayList<>());
    if (kind == Kind.REDUCE) {
      notMapped()
          .ifPresent(file ->
              breaks("early reduce", "S%d reduces %s before %s is mapped", worker, work, file));
    }
    before.stream()
        .filter(other -> other.worker == worker && other.ofWorker == null)
        .filter(other -> call.begin - other.taskBegin < PATIENCE_SECONDS)
        .findFirst()
        .ifPresent(_ -> breaks("twice", "S%d %s %s twice", worker, verb(call), work));
    before.stream()
        .filter(other -> other.worker != worker)
        .filter(other -> call.begin - other.taskBegin < PATIENCE_SECONDS)
        .findFirst()
        .ifPresent(other ->
            breaks(
                "too soon",
                "S%d %s %s only %.1f s after S%d has begun it: a worker has 10 s",
                worker,
                kind == Kind.MAP ? "maps" : "reduces",
                work,
                call.begin - other.taskBegin,
                other.worker));
    before.add(call);
    return call;
  }

  /** Records that a rule is broken, but only the first time. */
  private void breaks(String rule, String format, Object... values) {
    if (broken.add(rule)) {
      run.breaksRule(String.format(Locale.ROOT, format, values));
    }
  }

  synchronized void end(Call call) {
    call.end = seconds();
  }

  /** A map of a file has returned these pairs: the same as any other map of it. */
  synchronized void mapped(String file, List<KeyValue> made) {
    if (mapped.add(file)) {
      made.forEach(pair -> values.merge(pair.key(), 1, Integer::sum));
    }
  }

  /** A reduce gets so many values of a key. */
  synchronized void reduces(int worker, String key, int count) {
    int all = values.getOrDefault(key, 0);
    if (notMapped().isEmpty() && count != all) {
      breaks(
          "values",
          "S%d reduces \"%s\" with %d value(s), but the maps have made %d",
          worker,
          key,
          count,
          all);
    }
  }

  /** A worker is down. */
  synchronized void ended(int worker, End how) {
    calls.values().stream()
        .flatMap(List::stream)
        .filter(call -> call.worker == worker && call.ofWorker == null)
        .forEach(call -> call.ofWorker = how);
  }

  /** A file that nobody has mapped yet. */
  synchronized Optional<String> notMapped() {
    return files.stream().filter(file -> !mapped.contains(file)).findFirst();
  }

  /**
   * Why the job is not complete.
   *
   * @param output an output file that is not there yet
   * @param lost replies of the coordinator that no worker has got
   */
  synchronized String delay(Optional<String> output, List<OldRequests.Reply> lost) {
    return new JobTestDelay(seconds(), List.copyOf(calls.values()), notMapped(), output, lost)
        .toString();
  }

  static String verb(Call call) {
    return call.work.kind == Kind.MAP ? "maps" : "reduces";
  }
}
