package labkit.monitors.facts;

import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.Harm;
import labkit.events.RecordedEvent;
import labkit.events.RuleId;
import labkit.events.Subject;
import labkit.events.Violation;
import labkit.events.Violation.Certainty;
import labkit.events.ViolationKind;
import org.jspecify.annotations.Nullable;

/**
 * A monitor's description of a violation: a one-line headline, plus supporting details. Start with
 * {@link #of}, then chain the setters.
 */
public final class Evidence {

  public final ViolationKind kind;
  public final String headline;

  /** The servers and log entries to highlight; at first, those that the headline names. */
  Subject subjects;

  String details = "";
  List<Integer> servers = List.of();
  int shard = Violation.NO_SHARD;

  /** When the violation began, or -1 if it began when it was detected. */
  long sinceNanos = -1;

  long eventNumber = Violation.NO_EVENT;
  boolean isInferred;

  /** The kind of damage. Null means wrong data, or lack of progress for a mere suspicion. */
  @Nullable Harm harm;

  /** True while the violation lasts. If null, {@link ViolationLog} decides when it has ended. */
  @Nullable BooleanSupplier condition;

  BooleanSupplier isWithdrawn = () -> false;

  /** Whether it made a difference that a restart lost the state at risk. */
  BooleanSupplier hasLossMattered = () -> true;

  private Evidence(ViolationKind kind, String headline, Subject subjects) {
    this.subjects = subjects;
    this.kind = kind;
    this.headline = headline;
  }

  /** Creates evidence whose headline is the kind's format string, filled in with the arguments. */
  public static Evidence of(ViolationKind kind, @Nullable Object... headlineArgs) {
    return new Evidence(kind, kind.headline(headlineArgs), kind.subjects(headlineArgs));
  }

  Evidence copy() {
    Evidence copy = new Evidence(kind, headline, subjects);
    copy.details = details;
    copy.servers = servers;
    copy.shard = shard;
    copy.sinceNanos = sinceNanos;
    copy.eventNumber = eventNumber;
    copy.isInferred = isInferred;
    copy.harm = harm;
    copy.condition = condition;
    copy.isWithdrawn = isWithdrawn;
    copy.hasLossMattered = hasLossMattered;
    return copy;
  }

  /** This evidence as an ongoing {@link Certainty#OBSERVED} lack of progress or of speed. */
  public Violation observedAt(long nanos) {
    return toViolation(Certainty.OBSERVED, RuleId.STAGES, nanos);
  }

  /**
   * This evidence as an ongoing violation. Calling this adds nothing to the {@link ViolationLog}.
   */
  public Violation toViolation(Certainty certainty, RuleId rule, long nanos) {
    return new Violation(
        nanos,
        sinceNanos < 0 ? nanos : sinceNanos,
        certainty,
        rule,
        kind,
        headline,
        details,
        servers,
        subjects,
        shard,
        harm == null ? certainty.defaultHarm() : harm,
        Violation.ONGOING,
        eventNumber);
  }

  public String details() {
    return details;
  }

  /** Sets the details that support the headline, replacing any earlier ones. */
  public Evidence because(String format, @Nullable Object... args) {
    details = String.format(Locale.ROOT, format, args);
    return this;
  }

  public Evidence involving(Integer... serverIds) {
    servers = List.of(serverIds);
    return this;
  }

  /** Adds log entries for the failure report to show, ahead of those that the headline names. */
  public Evidence involvingEntries(Integer... indexes) {
    List<Integer> all = Stream.concat(Stream.of(indexes), subjects.indexes().stream()).toList();
    subjects = new Subject(subjects.servers(), all, subjects.keys());
    return this;
  }

  public Evidence involvingKey(String key) {
    subjects = new Subject(subjects.servers(), subjects.indexes(), List.of(key));
    return this;
  }

  /** Says that the servers have done nothing wrong. Call this after naming entries and keys. */
  public Evidence blamingClerkOf(int client) {
    subjects = subjects.blaming(Caller.client(client));
    return this;
  }

  /** Names the shard involved, so that the failure summary shows how it moved. */
  public Evidence inShard(int number) {
    shard = number;
    return this;
  }

  /** Dates the violation at this event, rather than at the one that reveals it. */
  public Evidence blaming(RecordedEvent event) {
    eventNumber = event.number();
    return since(event.nanos());
  }

  /** Marks the headline as the likeliest explanation of what the details prove. */
  public Evidence inferred() {
    isInferred = true;
    return this;
  }

  public Evidence since(long nanos) {
    sinceNanos = nanos;
    return this;
  }

  /** Sets the kind of damage, so that slowness, say, is never blamed for a wrong answer. */
  public Evidence harms(Harm damage) {
    harm = damage;
    return this;
  }

  /**
   * Says that a crash would make the server forget its term or its vote in that term. That can
   * explain a failure only if the server goes back to the term afterward.
   */
  public Evidence risksForgetting(ServerFacts server, int term) {
    int incarnation = server.incarnation();
    hasLossMattered = () -> server.hasRevisited(term, incarnation);
    return harms(Harm.DATA_IN_CRASH);
  }

  /**
   * Sets a condition that is polled until it is false, which ends the violation. Violations that
   * are still ongoing when a test fails are preferred as its explanation.
   */
  public Evidence lastsWhile(BooleanSupplier isOngoing) {
    condition = isOngoing;
    return this;
  }

  /** Takes the report back if later events show that nothing was wrong. */
  public Evidence withdrawnIf(BooleanSupplier isRefuted) {
    isWithdrawn = isRefuted;
    return this;
  }
}
