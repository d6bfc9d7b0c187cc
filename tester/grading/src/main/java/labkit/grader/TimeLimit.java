package labkit.grader;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.engine.Machine;
import labkit.engine.MachineWatch;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan.RunLimits;
import org.apache.commons.lang3.ObjectUtils;

/** The time that a hosted autograder has for grading, counted from the start of this JVM. */
public final class TimeLimit {

  /** The rest is kept for finding replay commands, if the submission is using up the time. */
  private static final double SHARE_FOR_RUNS = 0.85;

  /** At least this many runs that never end must fit in the time. */
  private static final int MIN_HUNG_RUNS = 5;

  /** Stalls are overlooked if they add up to less than one part in this many of the time. */
  private static final int STALL_TOLERANCE_DIVISOR = 20;

  private final Duration total;
  private final Machine machine;
  private final MachineWatch watch;

  public TimeLimit(Duration total, Machine machine) {
    this.total = total;
    this.machine = machine;
    watch = new MachineWatch(machine);
  }

  /**
   * Why it may not be a submission's fault that time has run out. It is at fault if the machine was
   * healthy, and its hangs or other slow failures either are all that is left or took half the
   * time.
   */
  Optional<String> findExcuse(List<PartProgress> parts, Duration failedRunTime) {
    boolean hasUsedUpTime =
        parts.stream().allMatch(part -> part.isFinished() || part.hasSlowFailures())
            || (parts.stream().anyMatch(PartProgress::hasSlowFailures)
                && failedRunTime.compareTo(total.dividedBy(2)) >= 0);
    return watch
        .findProblem(total.dividedBy(STALL_TOLERANCE_DIVISOR))
        .or(() ->
            hasUsedUpTime
                ? Optional.empty()
                : Optional.of("no failure of this submission explains it"))
        .map(
            "time ran out, and %s; submit again, and tell the course staff if it recurs"
                ::formatted);
  }

  /** An ordinary run takes a few seconds at most, even on a slow machine. */
  Duration maxRunTime() {
    return ObjectUtils.max(total.dividedBy(MIN_HUNG_RUNS), RunLimits.DEFAULT.timeout());
  }

  /** Schedules an action for when the search for replay commands is due. */
  public void beforeSearch(Runnable action) {
    machine.scheduleAtUptime(Duration.ofMillis((long) (SHARE_FOR_RUNS * total.toMillis())), action);
  }

  /** Schedules an action for when the time is up. */
  public void atEnd(Runnable action) {
    machine.scheduleAtUptime(total, action);
  }
}
