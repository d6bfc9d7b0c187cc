package labkit.monitors.facts;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import labkit.events.Assumption;
import labkit.events.Event;
import labkit.events.RuleId;
import labkit.events.Violation.Certainty;
import labkit.events.ViolationKind;
import org.jspecify.annotations.Nullable;

/**
 * Watches a running test for a violated invariant or suspicious behavior. A monitor overrides the
 * callbacks that it needs, and reads the {@link ClusterFacts} that all monitors share. Unless noted
 * otherwise, a callback runs before the facts reflect its event.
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

  /** A placeholder until {@link FactsUpdater} injects the shared instance. */
  protected ClusterFacts facts = new ClusterFacts();

  private final List<Assumption> assumptions = new ArrayList<>();
  private final List<MessagePart> partsRead = new ArrayList<>();

  /** Switches this monitor off in a run that waives any of the assumptions. */
  public final Monitor assuming(Assumption... required) {
    assumptions.addAll(List.of(required));
    return this;
  }

  /**
   * Keeps this monitor's findings out of reports unless the kit can read these parts. The findings
   * still trigger targeted fault injection, which a correct solution survives.
   */
  public final Monitor reading(MessagePart... parts) {
    partsRead.addAll(List.of(parts));
    return this;
  }

  final boolean isBlind() {
    return !partsRead.stream().allMatch(facts::canRead);
  }

  final boolean reliesOn(Assumption assumption) {
    return assumptions.contains(assumption);
  }

  /** Identifies the monitor in reports. */
  public final RuleId id() {
    return new RuleId(getClass().getSimpleName());
  }

  // ---- RPCs between servers

  /** If a leader sent the request, its {@link Leadership} already reflects it. */
  public void onRequestSent(RaftExchange rpc, ServerFacts from) {}

  /** Also gets a RequestVote that may be a pre-vote. No other callback for RPCs gets either. */
  public void onPreVoteSent(RaftExchange rpc, ServerFacts from) {}

  public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {}

  public void onReplySent(RaftExchange rpc, ServerFacts receiver) {}

  /** A reply reaches the request's sender. The facts already reflect it. */
  public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {}

  // ---- RPCs from clients. The request already reflects the event.

  public void onClientRequestSent(ClientExchange request) {}

  public void onClientRequestDelivered(ClientExchange request) {}

  public void onClientReplySent(ClientExchange request) {}

  public void onClientReplyReceived(ClientExchange request) {}

  // ---- Other events

  public void onApplied(ServerFacts server, int index, LogCommand command) {}

  /** A server has persisted its state. The facts already reflect it. */
  public void onSaved(ServerFacts server, Event.Saved saved) {}

  /**
   * Called for every event, after the other callbacks. The facts already reflect the event, unless
   * it is an {@link Event.SnapshotApplied} or an {@link Event.Accepted}.
   */
  public void onEvent(Event event) {}

  // ---- Reporting

  /** Reports a violation that no ordering of events could excuse. Add details to the result. */
  protected final Evidence reportViolation(Evidence evidence) {
    return facts.violationLog.add(Certainty.SURE, id(), evidence);
  }

  protected final Evidence reportViolation(ViolationKind kind, @Nullable Object... headlineArgs) {
    return reportViolation(Evidence.of(kind, headlineArgs));
  }

  protected final Evidence reportViolation(
      ServerFacts server, ViolationKind kind, @Nullable Object... headlineArgs) {
    return reportViolation(evidenceAbout(server, kind, headlineArgs));
  }

  /** Reports something that a correct run rarely does. */
  protected final Evidence reportSuspicion(Evidence evidence) {
    return facts.violationLog.add(Certainty.SUSPECTED, id(), evidence);
  }

  protected final Evidence reportSuspicion(ViolationKind kind, @Nullable Object... headlineArgs) {
    return reportSuspicion(Evidence.of(kind, headlineArgs));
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
