package labkit.monitors.facts;

import java.util.Arrays;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.Violation.Certainty;
import labkit.events.ViolationKind;
import org.jspecify.annotations.Nullable;

/**
 * Checks one property of a run. Monitors see an event before the {@link ClusterFacts} are updated
 * with it, unless a method's comment says otherwise.
 */
public abstract class Monitor {

  public record ServerTerm(int server, int term) {}

  public record Link(int from, int to) {}

  /** What is known so far. {@code MonitorRunner} gives all its monitors the same facts. */
  public ClusterFacts facts = new ClusterFacts();

  public void onRequestSent(RaftExchange rpc, ServerFacts from) {}

  /**
   * A message between servers that cannot be read is sent, and later delivered. It may be any: a
   * monitor that waits for a message must not miss it.
   */
  public void onUnknownMessage(ServerFacts from, ServerFacts to) {}

  /** The request has arrived. */
  public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {}

  /** The request has been answered; the exchange has the reply. */
  public void onReplySent(RaftExchange rpc, ServerFacts by) {}

  /** The reply has arrived. The facts are already updated. */
  public void onReplyReceived(RaftExchange rpc, ServerFacts at) {}

  /** A server's service applies a command. */
  public void onApplied(ServerFacts server, int index, LogCommand command) {}

  /**
   * Any event, including those above. The facts are already updated, except after SnapshotApplied
   * and Accepted. If it belongs to the request of a client, {@link ClusterFacts#request} has that.
   */
  public void onEvent(Event event) {}

  /** Whether this monitor assumes that one log holds all client operations, unlike in Lab 5. */
  public boolean requiresSingleGroup() {
    return false;
  }

  /** Reports something that no correct run does. Add the details to the returned evidence. */
  protected final Evidence reportViolation(Evidence evidence) {
    return facts.report(Certainty.SURE, this, evidence);
  }

  protected final Evidence reportViolation(
      ServerFacts server, ViolationKind kind, @Nullable Object... values) {
    return reportViolation(about(server, kind, values));
  }

  /** Reports something that a correct run rarely does. */
  protected final Evidence reportSuspicion(Evidence evidence) {
    return facts.report(Certainty.SUSPECTED, this, evidence);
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
