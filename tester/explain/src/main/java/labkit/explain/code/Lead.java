package labkit.explain.code;

import java.util.Optional;

/**
 * A line that has a known role in a failure.
 *
 * @param fact that role in words, such as {@code on S0 at 8.163 s: the failing call waits here}
 * @param execution the one that had the role; empty if only a stack trace shows the line
 * @param link the other line that it has led to, skipped or supplied with a value
 */
public record Lead(
    StackTraceElement place,
    Role role,
    String fact,
    Optional<Execution> execution,
    Optional<Link> link) {

  public enum Role {
    /** Threw the exception that failed the test, or made the call in which a check failed. */
    THREW,
    /** Threw the exception that stopped a periodic task. */
    TASK_DIED,
    /** Took the view or iterator behind a ConcurrentModificationException. */
    TOOK_VIEW,
    /** Changed the collection while that view was in use. */
    INVALIDATED_VIEW,
    /** Sent, saved or applied what the first violation is about. */
    VIOLATED,
    /** Did what the headline describes, or produced what another line then sent or applied. */
    ACTED,
    /** A test, or else a call, that let an earlier-listed line run. */
    ALLOWED,
    /** Last wrote a field that the headline is about, or that a listed line has read. */
    WROTE,
    /** Made the first write that {@link WriteChecks} rejects. */
    MISWROTE,
    /** Part of the execution that should have done what was not done. */
    HANDLED,
    /** A test that kept a line from running which would have done it. */
    SKIPPED,
    /** Would have done it, but has never run. */
    NEVER_RAN,
    /** Changed a command that was already in the log. */
    CHANGED_COMMAND,
    /** Produced the failing call's result, on any thread. */
    COMPUTED,
    /** Returned that result, from the call itself or from the handler of its RPC. */
    RETURNED,
    /** A test by which the failing call decided what to do. */
    DECIDED,
    /** Where the failing call is blocked. */
    WAITS,
    /** Where a thread is blocked that a rerun has shown to lack a signal. */
    UNWOKEN,
    /** Tested the waiting thread's condition for the last time. */
    TESTED,
    /** Stored the entry by which the waiting call was to be found. */
    REGISTERED,
    /** Changed that condition or entry, on behalf of something else. */
    CHANGED,
    /** Signaled after the last test, but before the wait. */
    SIGNALED,
    /** Took a lock that other threads want, and kept it. */
    LOCKED,
    /** Where that lock's holder is now, or where it left the solution. */
    HOLDS_LOCK,
    /** Where an exploration held up a thread. */
    STALLED
  }

  /** {@code step} is its position in the run. */
  public record Execution(int step, int thread, long nanos) {
    private static Execution of(Step step) {
      return new Execution(step.number, step.thread, step.nanos);
    }
  }

  /** A line that was skipped has no execution. */
  public record Link(StackTraceElement place, Optional<Execution> execution) {}

  static Lead at(Step step, Role role, String fact) {
    return at(step.site.place(), Optional.of(step), role, fact);
  }

  static Lead at(StackTraceElement place, Optional<Step> step, Role role, String fact) {
    return new Lead(place, role, fact, step.map(Execution::of), Optional.empty());
  }

  Lead before(Step later) {
    return with(new Link(later.site.place(), Optional.of(Execution.of(later))));
  }

  Lead insteadOf(Site skipped) {
    return with(new Link(skipped.place(), Optional.empty()));
  }

  private Lead with(Link other) {
    return new Lead(place, role, fact, execution, Optional.of(other));
  }

  /** Whether it only supports another line, so that a report can do without it. */
  public boolean isSupporting() {
    return switch (role) {
      case ACTED, ALLOWED, WROTE, HANDLED, SKIPPED -> true;
      default -> false;
    };
  }
}
