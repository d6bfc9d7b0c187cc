package labkit.cluster.requirements;

/**
 * Something about a server at a moment when a requirement is at stake there. Many bugs show in only
 * one circumstance, or in a pair of them. A server that is between two extremes is in neither.
 */
public enum Circumstance {
  /** At most a few operations have arrived lately. */
  NO_LOAD(Aspect.LOAD),
  /** Calls keep arriving, faster than any polling interval that the assignments allow. */
  STREAM(Aspect.LOAD),
  /** Dozens of calls arrived in quick succession, and none has come since. */
  BURST(Aspect.LOAD),

  /** It last learned of a newer term from a request. */
  REQUEST(Aspect.NEWS),
  REPLY(Aspect.NEWS),
  /** It has restarted, and no server has told it of a newer term since the first message. */
  RESTART(Aspect.NEWS),

  /** Its latest time without a majority, or down, lasted for less than two seconds. */
  SHORT_OUTAGE(Aspect.OUTAGE),
  /** That time lasted for at least ten seconds. */
  LONG_OUTAGE(Aspect.OUTAGE),

  /** It missed few entries in that outage, or has had none. */
  CLOSE_BEHIND(Aspect.LAG),
  /** It missed more entries than fit in the smallest legal AppendEntries. */
  FAR_BEHIND(Aspect.LAG),
  /** Since that outage began, it has received a snapshot, or has restarted from one. */
  SNAPSHOT(Aspect.LAG),

  /** It has been elected more than once. */
  REELECTED(Aspect.TENURE),

  /** Soon afterward, a server of its group crashes or is cut off. */
  THEN_FAULT(Aspect.SEQUEL),
  /** Soon afterward, the calls stop, so that no new operation can repair a wrong state. */
  THEN_QUIET(Aspect.SEQUEL);

  /** What a circumstance is about. Only circumstances with different aspects form a pair. */
  public enum Aspect {
    LOAD,
    NEWS,
    OUTAGE,
    LAG,
    TENURE,
    SEQUEL
  }

  public final Aspect aspect;

  Circumstance(Aspect aspect) {
    this.aspect = aspect;
  }
}
