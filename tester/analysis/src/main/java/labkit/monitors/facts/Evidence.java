package labkit.monitors.facts;

import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import labkit.events.Harm;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import org.jspecify.annotations.Nullable;

/** What a monitor has found. It begins with a headline, and its methods add the rest. */
public final class Evidence {

  final ViolationKind kind;
  final String headline;
  String details = "";
  List<Integer> servers = List.of();
  int shard = Violation.NO_SHARD;

  /** When it began; -1 if that is when it was found. */
  long sinceNanos = -1;

  /**
   * What it can lead to; null if that is usual, see {@link
   * labkit.events.Violation.Certainty#usualHarm}.
   */
  @Nullable Harm harm;

  /** Whether it lasts; null if that is usual, see {@link FoundViolations}. */
  @Nullable BooleanSupplier condition;

  private Evidence(ViolationKind kind, String headline) {
    this.kind = kind;
    this.headline = headline;
  }

  /** Evidence of this kind; the values fill in its headline. */
  public static Evidence of(ViolationKind kind, @Nullable Object... values) {
    return new Evidence(kind, kind.headline(values));
  }

  Evidence copy() {
    Evidence copy = new Evidence(kind, headline);
    copy.details = details;
    copy.servers = servers;
    copy.shard = shard;
    copy.sinceNanos = sinceNanos;
    copy.harm = harm;
    copy.condition = condition;
    return copy;
  }

  public ViolationKind kind() {
    return kind;
  }

  public String headline() {
    return headline;
  }

  public String details() {
    return details;
  }

  /** Says how it is known. */
  public Evidence because(String format, @Nullable Object... values) {
    details = String.format(Locale.ROOT, format, values);
    return this;
  }

  /** Names the servers that it is about. */
  public Evidence at(Integer... ids) {
    servers = List.of(ids);
    return this;
  }

  /** Names the shard involved, so that the failure summary shows how it moved. */
  public Evidence inShard(int number) {
    shard = number;
    return this;
  }

  public Evidence since(long nanos) {
    sinceNanos = nanos;
    return this;
  }

  /**
   * It is not shown for failures with other harm: what is only slow does not explain a wrong
   * answer.
   */
  public Evidence harms(Harm what) {
    harm = what;
    return this;
  }

  /**
   * It is over as soon as the condition is false. What still lasts when a test fails explains it
   * better. The condition is asked now and then, until it is false.
   */
  public Evidence lastsWhile(BooleanSupplier isTrue) {
    condition = isTrue;
    return this;
  }
}
