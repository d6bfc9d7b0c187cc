package labkit.explain.code;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.explain.code.Step.Input;
import labkit.explain.code.Step.Link;
import labkit.simulator.InspectedThread;
import labkit.simulator.Inspection;
import org.jspecify.annotations.Nullable;

/** Where one thread is in the solution, and the last few conditions that it has tested. */
final class ThreadSteps {

  static final int NO_CLIENT = -1;

  /** Enough for the condition of a wait, even if helper methods evaluate it. */
  private static final int MAX_BRANCHES = 8;

  /** How many steps a value may take from a field to the condition that tests it. */
  private static final int MAX_DISTANCE = 4;

  /** A change to a cell that the thread has tested, but has not read again since. */
  record MissedChange(Step test, Cell.Write write) {
    long nanos() {
      return write.step().nanos;
    }
  }

  final int number;

  /** The client whose operation it is running. */
  int client = NO_CLIENT;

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

  @SuppressWarnings("ReferenceEquality") // each edge exists once
  void onBranch(Step step) {
    branches[branchCount++ % MAX_BRANCHES] = step;
    if (watched != null && watched.site.equals(step.site)) {
      hasWatchedTestFlipped = watched.exit != step.exit;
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
    List<Cell> seen = new ArrayList<>();
    for (int i = branchCount - 1; i >= Math.max(0, branchCount - MAX_BRANCHES); i--) {
      Step test = branches[i % MAX_BRANCHES];
      if (test == null) {
        continue;
      }
      List<Input> reads = new ArrayList<>();
      collectReads(test, MAX_DISTANCE, new HashSet<>(), reads);
      for (Input read : reads) {
        Cell cell = read.cell();
        Cell.Write change = cell == null || seen.contains(cell) ? null : cell.latestChange;
        if (change != null && change.step().thread != number && isNewer(change, read.write())) {
          return Optional.of(new MissedChange(test, change));
        }
        if (cell != null) {
          seen.add(cell);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isNewer(Cell.Write write, Cell.@Nullable Write other) {
    return other == null || write.step().number > other.step().number;
  }

  private static void collectReads(Step step, int distance, Set<Step> visited, List<Input> reads) {
    if (distance < 0 || !visited.add(step)) {
      return;
    }
    for (Input input : step.allInputs().reversed()) {
      Step source = input.source();
      if (input.link() == Link.STATE) {
        reads.add(input);
      } else if (source != null && (input.link() == Link.LOCAL || input.link() == Link.RESULT)) {
        collectReads(source, distance - 1, visited, reads);
      }
    }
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
