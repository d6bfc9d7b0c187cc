package labkit.monitors.facts;

import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import labkit.events.Harm;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import org.jspecify.annotations.Nullable;

/** A monitor's description of a violation. Start with {@link #of}, then chain the details. */
public final class Evidence {

  final ViolationKind kind;
  final String headline;
  Violation.Subjects subjects;
  String details = "";
  List<Integer> servers = List.of();
  int shard = Violation.NO_SHARD;

  /** When the violation began, or -1 if it began when it was detected. */
  long sinceNanos = -1;

  /** Null selects the default for the violation's certainty. */
  @Nullable Harm harm;

  /** True while the violation lasts. Null selects the default in {@link ViolationLog}. */
  @Nullable BooleanSupplier condition;

  private Evidence(ViolationKind kind, String headline, Violation.Subjects subjects) {
    this.subjects = subjects;
    this.kind = kind;
    this.headline = headline;
  }

  /** Creates evidence whose headline is the kind's template, filled in with the values. */
  public static Evidence of(ViolationKind kind, @Nullable Object... values) {
    return new Evidence(kind, kind.headline(values), kind.subjects(values));
  }

  Evidence copy() {
    Evidence copy = new Evidence(kind, headline, subjects);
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

  /** Sets the details that support the headline. */
  public Evidence because(String format, @Nullable Object... values) {
    details = String.format(Locale.ROOT, format, values);
    return this;
  }

  /** Sets the servers involved. */
  public Evidence at(Integer... ids) {
    servers = List.of(ids);
    return this;
  }

  /** Points to log entries that the headline does not name. They rank before those that it does. */
  public Evidence atEntries(Integer... indexes) {
    List<Integer> all = Stream.concat(Stream.of(indexes), subjects.indexes().stream()).toList();
    subjects = new Violation.Subjects(subjects.servers(), all);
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

  /** Sets the failures that this can explain. Slowness is never blamed for a wrong answer. */
  public Evidence harms(Harm what) {
    harm = what;
    return this;
  }

  /**
   * Sets a condition that is polled until it is false, which ends the violation. Violations that
   * are still ongoing when a test fails are preferred as its explanation.
   */
  public Evidence lastsWhile(BooleanSupplier isTrue) {
    condition = isTrue;
    return this;
  }
}
