package labkit.explain.code;

import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import labkit.simulator.InspectedThread;
import labkit.simulator.Inspection;
import org.jspecify.annotations.Nullable;

/** Where one thread is in the solution, and the last few conditions that it has tested. */
final class ThreadSteps {

  static final int NO_CLIENT = -1;

  /** Enough for the condition of a wait, even if helper methods evaluate it. */
  private static final int MAX_BRANCHES = 8;

  /** A change to a cell that the thread has tested, but has not read again since. */
  record MissedChange(Step test, Value change) {
    long nanos() {
      return change.step.nanos;
    }
  }

  /** A method that only returns a field has no steps. The write is null if there was none. */
  record Getter(Variable field, @Nullable Value write, long nanos) {}

  final int number;

  /** The client whose operation it is running. */
  int client = NO_CLIENT;

  /** The client's call that it is making, or whose request it is handling. */
  Errands.@Nullable Errand errand;

  /** What its latest outermost call, such as a handler, has returned. */
  @Nullable Object result;

  /** The call of doOp() whose entry will be known once it has returned. */
  Step.@Nullable Call doOp;

  /** What the test has read through a getter since this thread's last step. */
  @Nullable Getter getter;

  /** Null while none of the solution's methods is running. */
  @Nullable Activation top;

  /** The last step that it took, even if that method has returned. */
  @Nullable Step latest;

  /** The step that sent the request which the thread is handling. */
  @Nullable Step request;

  long requestId = Step.NO_RPC;

  /** The step that built a reply which has arrived, until the thread's call returns it. */
  @Nullable Step reply;

  private final @Nullable Step[] branches = new Step[MAX_BRANCHES];
  private int branchCount;
  private @Nullable Step lastThrower;
  private @Nullable Step watched;
  private boolean hasWatchedTestFlipped;

  ThreadSteps(int number) {
    this.number = number;
  }

  /** Null if no simulated thread is running. */
  static @Nullable ThreadSteps running() {
    InspectedThread thread = Inspection.runningThreadOrNull();
    return thread == null ? null : of(thread);
  }

  static ThreadSteps of(InspectedThread thread) {
    return thread.attachment(ThreadSteps.class, ThreadSteps::new);
  }

  void onBranch(Step step) {
    branches[branchCount++ % MAX_BRANCHES] = step;
    if (watched != null && watched.site.equals(step.site)) {
      hasWatchedTestFlipped = !Objects.equals(watched.exit, step.exit);
      watched = null;
    }
  }

  /** The step at which the thread is waiting, or was preempted. */
  Optional<Step> position() {
    return Optional.ofNullable(top).map(Activation::current);
  }

  /** A catch or finally block has begun, because of an exception at this step. */
  void onCaught(Step step) {
    if (!step.site.rethrows()) {
      lastThrower = step;
    }
  }

  /** If the thread is failing, the step at which that began. */
  Optional<Step> thrower() {
    return position().map(it -> it.site.rethrows() && lastThrower != null ? lastThrower : it);
  }

  /** Its last step, if it has only just returned from the solution. */
  Optional<Step> recentReturn(long nowNanos) {
    return Optional.ofNullable(latest)
        .filter(it -> top == null && nowNanos - it.nanos <= Recording.MOMENT_NANOS);
  }

  /** What another thread has changed, of the cells that this one has tested last. */
  Optional<MissedChange> missedChange() {
    Set<@Nullable Cell> seen = new HashSet<>();
    for (int i = branchCount - 1; i >= Math.max(0, branchCount - MAX_BRANCHES); i--) {
      Step test = branches[i % MAX_BRANCHES];
      if (test == null) {
        continue;
      }
      for (Step source : test.withSources().toList()) {
        for (Value read : source.reads().filter(it -> seen.add(it.cell)).toList()) {
          Value change = Objects.requireNonNull(read.cell).lastChange().orElse(null);
          if (change != null
              && change.step.thread != number
              && change.step.number > read.seenUpTo) {
            return Optional.of(new MissedChange(test, change));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Notes how the test that has missed this change goes when the thread repeats it. */
  void watch(MissedChange change) {
    watched = change.test;
    hasWatchedTestFlipped = false;
  }

  boolean hasWatchedTestFlipped() {
    return hasWatchedTestFlipped;
  }
}
