package labkit.monitors.facts;

import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import labkit.events.Harm;
import org.jspecify.annotations.Nullable;

/** What a monitor has found. It begins with a headline, and its methods add the rest. */
public final class Evidence {

  final String headline;
  String details = "";
  List<Integer> servers = List.of();

  /** When it began; -1 if that is when it was found. */
  long sinceNanos = -1;

  /**
   * What it can lead to; null if that is usual, see {@link
   * labkit.events.Violation.Certainty#usualHarm}.
   */
  @Nullable Harm harm;

  /** Whether it lasts; null if that is usual, see {@link FoundViolations}. */
  @Nullable BooleanSupplier condition;

  private Evidence(String headline) {
    this.headline = headline;
  }

  public static Evidence of(String format, @Nullable Object... values) {
    return new Evidence(String.format(Locale.ROOT, format, values));
  }

  Evidence copy() {
    Evidence copy = new Evidence(headline);
    copy.details = details;
    copy.servers = servers;
    copy.sinceNanos = sinceNanos;
    copy.harm = harm;
    copy.condition = condition;
    return copy;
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
