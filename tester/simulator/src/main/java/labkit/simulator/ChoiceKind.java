package labkit.simulator;

/** What a choice is about, with its usual value. */
public enum ChoiceKind {
  /** A thread that can run goes before others. Usual: behind all of them. */
  ORDER(Unit.PLACE),
  /** A thread goes before others all the time, or behind them from now on. Usual: like others. */
  PRIORITY(Unit.NOTHING),
  /** A thread is preempted. Usual: it goes on. */
  YIELD(Unit.NOTHING),
  /** The same, and it stalls for a while. */
  ABSENCE(Unit.NANOS),
  /** Which waiting thread notify wakes. Usual: the one that has waited longest. */
  WAKE(Unit.PLACE),
  /** How long a message is on its way. Usual: as long as most. */
  MESSAGE_TIME(Unit.NANOS),
  /** How long an unreliable network delays a request. Usual: its mean delay. */
  REQUEST_DELAY(Unit.MILLIS),
  /**
   * The network loses a request. Usual: it arrives, as for all kinds below that are about messages.
   */
  LOST_REQUEST(Unit.NOTHING),
  LOST_REPLY(Unit.NOTHING),
  /** Whether and for how long long reordering holds a reply back. */
  HELD_REPLY(Unit.MILLIS),
  DUPLICATE(Unit.NOTHING),
  /** How long it takes to give up on a server out of reach. Usual: the mean time. */
  UNREACHABLE(Unit.MILLIS),
  /** How long a write takes. Usual: as long as most. */
  DISK_TIME(Unit.NANOS),
  /** A write takes long. */
  SLOW_WRITE(Unit.MILLIS),
  /** All threads of a server pause. */
  PAUSE(Unit.MILLIS),
  /** How fast a server's clock goes, in percent. Usual: 100. */
  SKEW(Unit.PERCENT),
  /** A server does not hear another one. */
  ONE_WAY(Unit.MILLIS),
  /** A server crashes, in torture runs only. */
  CRASH(Unit.NOTHING);

  private enum Unit {
    NOTHING,
    PLACE,
    PERCENT,
    MILLIS,
    NANOS
  }

  private static final double NANOS_PER_MS = 1e6;

  private final Unit unit;

  ChoiceKind(Unit unit) {
    this.unit = unit;
  }

  /** The kind and what was chosen, such as {@code absence of 8.5 ms}. */
  String words(long value) {
    String name = name().toLowerCase(java.util.Locale.ROOT).replace('_', ' ');
    return switch (unit) {
      case NOTHING -> name;
      case PLACE -> name + ": place " + value;
      case PERCENT -> name + " of " + value + " %";
      case MILLIS -> name + " of " + value + " ms";
      case NANOS ->
          String.format(java.util.Locale.ROOT, "%s of %.3f ms", name, value / NANOS_PER_MS);
    };
  }
}
