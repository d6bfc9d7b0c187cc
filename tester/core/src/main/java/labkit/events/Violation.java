package labkit.events;

import java.util.Collections;
import java.util.List;

/**
 * A certain or suspected violation of an invariant.
 *
 * @param nanos when it was detected, from the start of the test
 * @param sinceNanos when it began, which is earlier if it took time to confirm
 * @param rule identifies the invariant, and so the monitor that found it
 * @param kind identifies the violation independently of its wording
 * @param headline the violation in a few words: {@code term 4 has two leaders}
 * @param evidence the supporting details, in one or more lines; empty if the headline says it all
 * @param subjects the servers and log indexes to highlight in the timeline's cluster view
 * @param shard the Lab 5 shard involved, or {@link #NO_SHARD}
 * @param harm the kind of damage that it can cause, such as wrong data or no progress
 * @param untilNanos when it ended, or {@link #ONGOING}
 * @param eventNumber the {@link RecordedEvent#number} of the event that it blames, or {@link
 *     #NO_EVENT} if it is about a period of time
 */
public record Violation(
    long nanos,
    long sinceNanos,
    Certainty certainty,
    RuleId rule,
    ViolationKind kind,
    String headline,
    String evidence,
    List<Integer> servers,
    Subject subjects,
    int shard,
    Harm harm,
    long untilNanos,
    long eventNumber) {

  public static final long ONGOING = Long.MAX_VALUE;

  public static final int NO_SHARD = -1;
  public static final long NO_EVENT = -1;

  /** Longer than any of the kit's sentences, so only a solution's huge value is ever cut. */
  private static final int MAX_LINE_LENGTH = 500;

  public enum Certainty {
    /** No correct run does this. */
    SURE("first wrong: ", "First violation"),
    /** A correct run hardly ever does this. It is only a guess, and its line says so. */
    SUSPECTED("observed: possible problem: ", "Suspected cause"),
    /**
     * Where work had stopped, or spent its time, when the test failed. It is measured, not judged.
     */
    OBSERVED("observed: ", "Observed");

    /** Starts the violation's printed line. */
    public final String prefix;

    /** Introduces it on a web page. */
    public final String heading;

    Certainty(String prefix, String heading) {
      this.prefix = prefix;
      this.heading = heading;
    }

    /** The harm to assume unless the monitor specifies one. */
    public Harm defaultHarm() {
      return this == SURE ? Harm.DATA : Harm.PROGRESS;
    }
  }

  public Violation {
    servers = List.copyOf(servers);
  }

  /** An ongoing violation of kind CUSTOM, with the default harm for its certainty. */
  public Violation(
      long nanos,
      long sinceNanos,
      Certainty certainty,
      String rule,
      String headline,
      String evidence,
      List<Integer> servers) {
    this(
        nanos,
        sinceNanos,
        certainty,
        new RuleId(rule),
        ViolationKind.CUSTOM,
        headline,
        evidence,
        servers,
        Subject.NONE,
        NO_SHARD,
        certainty.defaultHarm(),
        ONGOING,
        NO_EVENT);
  }

  public Violation withOutcome(Harm actualHarm, long endNanos) {
    return new Violation(
        nanos,
        sinceNanos,
        certainty,
        rule,
        kind,
        headline,
        evidence,
        servers,
        subjects,
        shard,
        actualHarm,
        endNanos,
        eventNumber);
  }

  /** Whether this is the same violation, ignoring its outcome (its harm and end time). */
  public boolean isSameAs(Violation other) {
    return equals(other.withOutcome(harm, untilNanos));
  }

  /** Whether this concerns the failure's key or log entry or, if it has neither, its server. */
  boolean isAbout(Subject failure) {
    if (!failure.keys().isEmpty()) {
      return !Collections.disjoint(subjects.keys(), failure.keys());
    }
    return failure.indexes().isEmpty()
        ? !Collections.disjoint(servers, failure.servers())
        : !Collections.disjoint(subjects.indexes(), failure.indexes());
  }

  public boolean isSure() {
    return certainty == Certainty.SURE;
  }

  /** Whether the violation is that a restart changed a server's state. */
  public boolean isAboutRestart() {
    return rule.equals(RuleId.KEPT_OVER_RESTARTS);
  }

  /** Whether a server sent a message that depends on state that it had not persisted. */
  public boolean isAboutPersistence() {
    return rule.equals(RuleId.SAVED_FIRST) || rule.equals(RuleId.SAVED_TERM_AND_VOTE);
  }

  public boolean isOver() {
    return untilNanos != ONGOING;
  }

  /** Whether this explains a wrong answer well enough to replace the generic hint about causes. */
  public boolean explainsWrongAnswer() {
    // SERVICE_ANSWERS checks the replies themselves against the log, so a suspicion is enough.
    return isSure() || rule.equals(RuleId.SERVICE_ANSWERS);
  }

  public String text() {
    return evidence.isEmpty()
        ? headline
        : headline + ": " + OneLine.of(evidence.lines().findFirst().orElse(""), MAX_LINE_LENGTH);
  }

  /** The lines of evidence that {@link #text} leaves out. */
  public List<String> moreEvidence() {
    return evidence.lines().skip(1).map(it -> OneLine.of(it, MAX_LINE_LENGTH)).toList();
  }

  /** The one-line report: certainty, start time, headline and evidence. */
  public String line() {
    // An account's time is when the wait began, not when anything went wrong. Its text has that.
    boolean isTimed = certainty != Certainty.OBSERVED || kind == ViolationKind.LEADER_CHALLENGED;
    return certainty.prefix + (isTimed ? LogLine.seconds(sinceNanos) + " " : "") + text();
  }

  /** Like {@link #line}, without the time and evidence. */
  public String title() {
    return certainty.prefix + headline;
  }
}
