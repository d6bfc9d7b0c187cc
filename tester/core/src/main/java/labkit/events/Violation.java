package labkit.events;

import java.util.List;
import java.util.Locale;

/**
 * A property that must hold in every run was violated, or seems to have been.
 *
 * @param nanos when it was found, from the start of the test
 * @param sinceNanos when it began: earlier if it took a while to be sure
 * @param rule the monitor that found it
 * @param kind identifies the violation independently of its wording
 * @param headline the violation in a few words: {@code term 4 has two leaders}
 * @param evidence how the violation is known; empty if the headline says it all
 * @param servers the servers involved
 * @param subjects what else the cluster view should highlight
 * @param shard the Lab 5 shard involved, or {@link #NO_SHARD}
 * @param harm what it can lead to
 * @param untilNanos when it was over; {@link #STILL} if it lasts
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
    Subjects subjects,
    int shard,
    Harm harm,
    long untilNanos) {

  /** {@link #untilNanos} of a violation that is not over. */
  public static final long STILL = Long.MAX_VALUE;

  /** {@link #shard} of a violation that is not about one shard. */
  public static final int NO_SHARD = -1;

  /** The servers and log indexes that a violation mentions, most important first. */
  public record Subjects(List<Integer> servers, List<Integer> indexes) {}

  public enum Certainty {
    /** No correct run does this. */
    SURE("first wrong: "),
    /** A correct run hardly ever does this. */
    SUSPECTED("suspicious: ");

    /** How the line of such a violation begins. */
    public final String words;

    Certainty(String words) {
      this.words = words;
    }

    /** What most violations of this certainty can lead to. */
    public Harm usualHarm() {
      return this == SURE ? Harm.DATA : Harm.PROGRESS;
    }
  }

  private static final double NANOS_PER_SECOND = 1e9;

  public Violation {
    servers = List.copyOf(servers);
  }

  /** An ongoing violation with a custom headline and the usual harm for its certainty. */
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
        new Subjects(List.of(), List.of()),
        NO_SHARD,
        certainty.usualHarm(),
        STILL);
  }

  /** The same, with the harm that it has done and the time when it was over. */
  public Violation until(Harm done, long overNanos) {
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
        done,
        overNanos);
  }

  /** Whether it is the same violation, perhaps at another time of the run. */
  public boolean isSameAs(Violation other) {
    return equals(other.until(harm, untilNanos));
  }

  public boolean isSure() {
    return certainty == Certainty.SURE;
  }

  /** Whether it is a difference between a server before and after a restart. */
  public boolean isOfRestart() {
    return rule.equals(RuleId.KEPT_OVER_RESTARTS);
  }

  /** Whether a server has sent what depends on something that it has not saved. */
  public boolean isOfPersistence() {
    return rule.equals(RuleId.SAVED_FIRST) || rule.equals(RuleId.SAVED_TERM_AND_VOTE);
  }

  public boolean isOver() {
    return untilNanos != STILL;
  }

  /** Whether it says so much of a wrong answer that a guess at its cause would only mislead. */
  public boolean isOfAnswers() {
    return isSure() || rule.equals(RuleId.SERVICE_ANSWERS);
  }

  public String text() {
    return evidence.isEmpty() ? headline : headline + ": " + OneLine.of(evidence);
  }

  /** The line printed first below a failure. */
  public String line() {
    return String.format(
        Locale.ROOT, "%s%.6f s %s", certainty.words, sinceNanos / NANOS_PER_SECOND, text());
  }

  /** The headline without time and evidence. */
  public String title() {
    return certainty.words + headline;
  }
}
