package labkit.monitors.facts;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import labkit.events.Assumption;
import labkit.events.RuleId;
import labkit.events.Violation.Certainty;
import labkit.events.ViolationKind;
import org.jspecify.annotations.Nullable;

/**
 * Watches a running test for a violated invariant or suspicious behavior. A monitor implements the
 * {@link Listener}s that it needs, and reads the {@link ClusterFacts} that all monitors share.
 *
 * <p>Each report has a one-line headline, made by filling in the format string of its {@link
 * ViolationKind} with {@code headlineArgs}. A server, if given, fills the first placeholder.
 */
public abstract class Monitor {

  public record ServerTerm(int server, int term) {}

  /** The sender and the receiver of requests between two servers. */
  public record Link(int from, int to) {}

  /** Marks a monitor that must see all operations. It is off if there are several Raft groups. */
  public interface SingleGroup {}

  /** A placeholder until {@link Subscribers} injects the shared instance. */
  protected ClusterFacts facts = new ClusterFacts();

  private RuleId id = new RuleId(getClass().getSimpleName());

  private final List<Assumption> assumptions = new ArrayList<>();

  /** Switches this monitor off in a run that waives the assumption. */
  public final Monitor assuming(Assumption assumption) {
    assumptions.add(assumption);
    return this;
  }

  final boolean reliesOn(Assumption assumption) {
    return assumptions.contains(assumption);
  }

  /** Identifies the monitor in reports. Defaults to the class's simple name. */
  public final RuleId id() {
    return id;
  }

  /** Sets the ID to a constant, through which other code gives this monitor special treatment. */
  public final Monitor identifiedAs(RuleId ruleId) {
    id = ruleId;
    return this;
  }

  /** Reports something that no correct run does. Add the details to the returned evidence. */
  protected final Evidence reportViolation(Evidence evidence) {
    return facts.violationLog.add(Certainty.SURE, id, evidence);
  }

  protected final Evidence reportViolation(
      ServerFacts server, ViolationKind kind, @Nullable Object... headlineArgs) {
    return reportViolation(evidenceAbout(server, kind, headlineArgs));
  }

  /** Reports something that a correct run rarely does. */
  protected final Evidence reportSuspicion(Evidence evidence) {
    return facts.violationLog.add(Certainty.SUSPECTED, id, evidence);
  }

  protected final Evidence reportSuspicion(
      ServerFacts server, ViolationKind kind, @Nullable Object... headlineArgs) {
    return reportSuspicion(evidenceAbout(server, kind, headlineArgs));
  }

  /** Creates evidence that involves the server and names it in the headline. */
  protected static Evidence evidenceAbout(
      ServerFacts server, ViolationKind kind, @Nullable Object... headlineArgs) {
    Object[] args = Stream.concat(Stream.of(server), Arrays.stream(headlineArgs)).toArray();
    return Evidence.of(kind, args).involving(server.id);
  }
}
