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

  /** A server in one of its terms. */
  public record ServerTerm(int server, int term) {}

  /** The way from one server to another. */
  public record Link(int from, int to) {}

  /** What is known so far. {@code MonitorRunner} gives all its monitors the same facts. */
  public ClusterFacts facts = new ClusterFacts();

  public void sent(RaftExchange rpc, ServerFacts from) {}

  /**
   * A message between servers that cannot be read is sent, and later delivered. It may be any: a
   * monitor that waits for a message must not miss it.
   */
  public void unread(ServerFacts from, ServerFacts to) {}

  /** The request has arrived. */
  public void delivered(RaftExchange rpc, ServerFacts to) {}

  /** The request has been answered; the exchange has the reply. */
  public void answered(RaftExchange rpc, ServerFacts by) {}

  /** The reply has arrived. The facts are already updated. */
  public void arrived(RaftExchange rpc, ServerFacts at) {}

  /** A server's service applies a command. */
  public void applied(ServerFacts server, int index, LogCommand command) {}

  /**
   * Any event, including those above. The facts are already updated, except after SnapshotApplied
   * and Accepted. If it belongs to the request of a client, {@link ClusterFacts#request} has that.
   */
  public void event(Event event) {}

  /**
   * Whether it takes the log of this group for all that clients have done. Then it is left out if
   * there are several groups.
   */
  public boolean needsOnlyGroup() {
    return false;
  }

  /** Reports what no correct run does. The caller adds the details to what it returns. */
  protected final Evidence wrong(Evidence evidence) {
    return facts.report(Certainty.SURE, this, evidence);
  }

  /** The same with a headline that begins with the server: see {@link #about}. */
  protected final Evidence wrong(
      ServerFacts server, ViolationKind kind, @Nullable Object... values) {
    return wrong(about(server, kind, values));
  }

  /** Reports in the same way what a correct run hardly ever does. */
  protected final Evidence suspicious(Evidence evidence) {
    return facts.report(Certainty.SUSPECTED, this, evidence);
  }

  protected final Evidence suspicious(
      ServerFacts server, ViolationKind kind, @Nullable Object... values) {
    return suspicious(about(server, kind, values));
  }

  /** Evidence about one server. The server is the first value of the headline. */
  protected static Evidence about(
      ServerFacts server, ViolationKind kind, @Nullable Object... values) {
    return headline(
        server, kind, Stream.concat(Stream.of(server), Arrays.stream(values)).toArray());
  }

  /** Evidence about one server, with all the values of the headline. */
  protected static Evidence headline(
      ServerFacts server, ViolationKind kind, @Nullable Object... values) {
    return Evidence.of(kind, values).at(server.id);
  }
}
