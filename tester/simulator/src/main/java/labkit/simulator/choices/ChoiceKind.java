package labkit.simulator.choices;

import java.util.Locale;

/**
 * The kinds of random decisions ({@link Choices}) in a run. Each value is drawn from the seed, but
 * minimizing a failure may reset it to its default. For a fault, that means it does not happen.
 */
public enum ChoiceKind {
  /** A runnable thread jumps the run queue. Default: it joins the back. */
  ORDER(Unit.POSITION),
  /** A thread gets a random priority, or is demoted. Default: equal priority. */
  PRIORITY(Unit.NONE),
  /** A thread is preempted and rejoins the run queue at once. */
  YIELD(Unit.NONE),
  /** A thread is preempted and stays out of the run queue for a while (a stall). */
  ABSENCE(Unit.NANOS),
  /**
   * Which waiting thread {@code notify} wakes. Default: the one that has waited longest. Under
   * {@code @SimulatedTest}, also whether a wait ends for no reason; see {@link #SPURIOUS}.
   */
  WAKE(Unit.POSITION),
  /** A message's latency. Default: the run's typical latency. */
  MESSAGE_TIME(Unit.NANOS),
  /** How long an unreliable network delays a request. Default: the mean delay. */
  REQUEST_DELAY(Unit.MILLIS),
  LOST_REQUEST(Unit.NONE),
  LOST_REPLY(Unit.NONE),
  /** A reply's random extra delay, in tests that reorder replies. */
  HELD_REPLY(Unit.MILLIS),
  DUPLICATE(Unit.NONE),
  /** How long a call to an unreachable server takes to fail. Default: the mean. */
  UNREACHABLE(Unit.MILLIS),
  /** How long a disk write takes. Default: the mean. */
  DISK_TIME(Unit.NANOS),
  /** How much longer than its {@link #DISK_TIME} an unusually slow write takes. */
  SLOW_WRITE(Unit.MILLIS),
  /** All of a server's threads pause. */
  PAUSE(Unit.MILLIS),
  /** The rate of a server's clock, in percent. Default: 100. */
  SKEW(Unit.PERCENT),
  /** A one-way partition between two servers. */
  ONE_WAY(Unit.MILLIS),
  /** A server crashes. Used only in torture tests. */
  CRASH(Unit.NONE);

  private enum Unit {
    NONE,
    POSITION,
    PERCENT,
    MILLIS,
    NANOS
  }

  /** The value of a {@link #WAKE} choice that is a spurious wakeup. */
  public static final int SPURIOUS = -1;

  private static final double NANOS_PER_MS = 1e6;

  private final Unit unit;

  ChoiceKind(Unit unit) {
    this.unit = unit;
  }

  /** Describes a chosen value, such as {@code absence of 8.5 ms}. */
  String describe(long value) {
    String name = name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return switch (unit) {
      case NONE -> name;
      case POSITION -> name + ": place " + value;
      case PERCENT -> name + " of " + value + " %";
      case MILLIS -> name + " of " + value + " ms";
      case NANOS -> String.format(Locale.ROOT, "%s of %.3f ms", name, value / NANOS_PER_MS);
    };
  }
}
