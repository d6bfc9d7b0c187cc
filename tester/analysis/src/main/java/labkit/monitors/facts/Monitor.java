package labkit.monitors.facts;

import java.util.Arrays;
import java.util.stream.Stream;
import labkit.events.RuleId;
import labkit.events.Violation.Certainty;
import labkit.events.ViolationKind;
import org.jspecify.annotations.Nullable;

/**
 * Checks one invariant while a test runs. A monitor implements the {@link Listener}s that it needs,
 * reads the {@link ClusterFacts} that all monitors share, and keeps any other state to itself.
 *
 * <p>Each report has a one-line headline, made by filling in the format string of its {@link
 * ViolationKind} with {@code headlineArgs}.
 */
public abstract class Monitor {

  public record ServerTerm(int server, int term) {}

  public record Link(int from, int to) {}

  /** A placeholder until {@link Subscribers} injects the shared instance. */
  protected ClusterFacts facts = new ClusterFacts();

  private RuleId id = new RuleId(getClass().getSimpleName());

  /** Identifies the monitor in reports. Defaults to the class's simple name. */
  public final RuleId id() {
    return id;
  }

  public final Monitor identifiedAs(RuleId ruleId) {
    id = ruleId;
    return this;
  }

  /** Whether this monitor assumes that one log holds all operations. Lab 5 has a log per group. */
  public boolean requiresSingleGroup() {
    return false;
  }

  /** Reports something that no correct run does. Add the details to the returned evidence. */
  protected final Evidence reportViolation(Evidence evidence) {
    return facts.report(Certainty.SURE, id, evidence);
  }

  protected final Evidence reportViolation(
      ServerFacts server, ViolationKind kind, @Nullable Object... headlineArgs) {
    return reportViolation(evidenceNaming(server, kind, headlineArgs));
  }

  /** Reports something that a correct run rarely does. */
  protected final Evidence reportSuspicion(Evidence evidence) {
    return facts.report(Certainty.SUSPECTED, id, evidence);
  }

  protected final Evidence reportSuspicion(
      ServerFacts server, ViolationKind kind, @Nullable Object... headlineArgs) {
    return reportSuspicion(evidenceNaming(server, kind, headlineArgs));
  }

  /** Creates evidence whose headline names the server in its first placeholder. */
  protected static Evidence evidenceNaming(
      ServerFacts server, ViolationKind kind, @Nullable Object... headlineArgs) {
    return evidenceInvolving(
        server, kind, Stream.concat(Stream.of(server), Arrays.stream(headlineArgs)).toArray());
  }

  /** Creates evidence that involves the server, without adding the server to the arguments. */
  protected static Evidence evidenceInvolving(
      ServerFacts server, ViolationKind kind, @Nullable Object... headlineArgs) {
    return Evidence.of(kind, headlineArgs).involving(server.id);
  }
}
