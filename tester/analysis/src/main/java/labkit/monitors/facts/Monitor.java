package labkit.monitors.facts;

import java.util.Arrays;
import java.util.stream.Stream;
import labkit.events.RuleId;
import labkit.events.Violation.Certainty;
import labkit.events.ViolationKind;
import org.jspecify.annotations.Nullable;

/**
 * Checks one invariant. A monitor implements the {@link Listener}s that it needs, reads the shared
 * facts and keeps any other state to itself.
 */
public abstract class Monitor {

  public record ServerTerm(int server, int term) {}

  public record Link(int from, int to) {}

  /** Replaced by the shared facts when the monitor is added to its {@link Subscribers}. */
  protected ClusterFacts facts = new ClusterFacts();

  private RuleId id = new RuleId(getClass().getSimpleName());

  /** The class's name, unless {@link #withId} has set a constant that other code refers to. */
  public final RuleId id() {
    return id;
  }

  public final Monitor withId(RuleId constant) {
    id = constant;
    return this;
  }

  /** Whether this monitor assumes that one log holds all client operations, unlike in Lab 5. */
  public boolean requiresSingleGroup() {
    return false;
  }

  /** Reports something that no correct run does. Add the details to the returned evidence. */
  protected final Evidence reportViolation(Evidence evidence) {
    return facts.report(Certainty.SURE, id, evidence);
  }

  protected final Evidence reportViolation(
      ServerFacts server, ViolationKind kind, @Nullable Object... values) {
    return reportViolation(about(server, kind, values));
  }

  /** Reports something that a correct run rarely does. */
  protected final Evidence reportSuspicion(Evidence evidence) {
    return facts.report(Certainty.SUSPECTED, id, evidence);
  }

  protected final Evidence reportSuspicion(
      ServerFacts server, ViolationKind kind, @Nullable Object... values) {
    return reportSuspicion(about(server, kind, values));
  }

  /** Creates evidence about a server, which is also the headline's first argument. */
  protected static Evidence about(
      ServerFacts server, ViolationKind kind, @Nullable Object... values) {
    return evidenceAt(
        server, kind, Stream.concat(Stream.of(server), Arrays.stream(values)).toArray());
  }

  /** Like {@link #about}, but the caller supplies all of the headline's arguments. */
  protected static Evidence evidenceAt(
      ServerFacts server, ViolationKind kind, @Nullable Object... values) {
    return Evidence.of(kind, values).at(server.id);
  }
}
