package labkit.monitors.facts;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import labkit.events.Assumption;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.events.Violation;
import org.jspecify.annotations.Nullable;

/** What is certain about a group of servers at this point in a run, and the violations so far. */
public final class ClusterFacts {

  private static final long MAX_EVENT_GAP_NANOS = 500_000_000;

  private static final long CHECK_INTERVAL_NANOS = 100_000_000;

  private final TreeMap<Integer, ServerFacts> servers = new TreeMap<>();
  final ViolationLog violationLog = new ViolationLog(this);
  private final ClientExchange.Tracker clientTracker = new ClientExchange.Tracker();
  private Optional<ClientExchange> clientRequest = Optional.empty();
  private @Nullable RecordedEvent event;
  private long nowNanos;
  private long eventNumber;

  /** A clock that caps each gap between events, in case the machine was suspended. */
  private long unpausedNanos;

  private boolean isPeriodicCheckDue;
  public final CommittedEntries committed = new CommittedEntries();

  /** The first server to send a leader's request in each term. */
  final Map<Integer, Integer> leadersByTerm = new HashMap<>();

  /** Each snapshot's last index. The test's service gives each snapshot a unique size in bytes. */
  final Map<Integer, Integer> snapshotIndexBySize = new HashMap<>();

  boolean areIndicesOneBased;
  boolean canReadVoteGranted;
  boolean canReadSuccess;
  boolean canReadEntries;
  boolean hasPartialAcks;
  boolean hasUnrecognizedRpcs;
  boolean hasRpcsBeyondPaper;
  boolean areRequestsForwarded;
  boolean mayHaveDuplicates;
  private final Set<Event.NetworkMode> networkModes = EnumSet.noneOf(Event.NetworkMode.class);

  List<List<Integer>> sides = List.of(); // of the current partition
  final List<Assumption> waived = new ArrayList<>();

  public boolean assumes(Assumption assumption) {
    return !waived.contains(assumption);
  }

  /** The time of the current event, on the test's clock. */
  public long nowNanos() {
    return nowNanos;
  }

  /** The current event. */
  public RecordedEvent event() {
    return Objects.requireNonNull(event);
  }

  public long eventNumber() {
    return eventNumber;
  }

  /** True for about one event every 100 ms. A cheap way for a monitor to poll a timeout. */
  public boolean isPeriodicCheckDue() {
    return isPeriodicCheckDue;
  }

  /** The client request that the current event sends, delivers, answers or ends, if any. */
  public Optional<ClientExchange> clientRequest() {
    return clientRequest;
  }

  void advance(RecordedEvent recorded) {
    event = recorded;
    long previousInterval = unpausedNanos / CHECK_INTERVAL_NANOS;
    unpausedNanos += Math.clamp(recorded.nanos() - nowNanos, 0, MAX_EVENT_GAP_NANOS);
    isPeriodicCheckDue = unpausedNanos / CHECK_INTERVAL_NANOS > previousInterval;
    nowNanos = recorded.nanos();
    eventNumber++;
    violationLog.onNextEvent();
    clientRequest = clientTracker.update(recorded.event(), eventNumber, nowNanos);
  }

  /** The facts about a server. Asking about a new ID adds that server to the group. */
  public ServerFacts server(int id) {
    return servers.computeIfAbsent(id, ServerFacts::new);
  }

  public Collection<ServerFacts> servers() {
    return Collections.unmodifiableCollection(servers.values());
  }

  public int serverCount() {
    return servers.isEmpty() ? 0 : ServerId.numberOf(servers.lastKey()) + 1;
  }

  /** Meaningful only under {@link Assumption#FIXED_MEMBERSHIP}. */
  public int majority() {
    return serverCount() / 2 + 1;
  }

  /** Whether a partition leaves the server in a minority. */
  public boolean isCutOff(int server) {
    return sides.stream().anyMatch(side -> side.contains(server) && side.size() < majority());
  }

  public int maxApplied() {
    return servers.values().stream().mapToInt(server -> server.maxApplied).max().orElse(0);
  }

  void onServerStopped(int server) {
    violationLog.beforeCrash(server);
    server(server).onCrashed(eventNumber);
  }

  void onServerStarted(int server) {
    violationLog.onServerStarted(server);
    server(server).onStarted(eventNumber, nowNanos);
  }

  void onNetworkModeChanged(Event.NetworkMode mode, boolean isOn) {
    mayHaveDuplicates |= isOn && mode == Event.NetworkMode.DUPLICATING;
    if (isOn) {
      networkModes.add(mode);
    } else {
      networkModes.remove(mode);
    }
  }

  public boolean isNetworkModeOn(Event.NetworkMode mode) {
    return networkModes.contains(mode);
  }

  /** The violations that the current event revealed. */
  public List<Violation> latestViolations() {
    return violationLog.revealedByCurrentEvent();
  }

  /** In the order of detection. */
  public List<Violation> violations() {
    return violationLog.all();
  }

  /** Whether RPCs are known to number log entries from 1, as applied commands do. */
  public boolean areIndicesOneBased() {
    return areIndicesOneBased;
  }

  /** Whether the messages so far have shown this part in a form that the kit knows. */
  public boolean canRead(MessagePart part) {
    return switch (part) {
      case PURPOSE -> !hasUnrecognizedRpcs;
      case VOTES -> canReadVoteGranted && !hasUnrecognizedRpcs;
      case ENTRIES -> canReadEntries;
    };
  }

  /** Who has voted for a candidate, including itself; empty if the kit may have missed a vote. */
  public Optional<Set<Integer>> votersOf(ServerFacts candidate, int term) {
    return Optional.of(candidate.voters(term)).filter(_ -> canRead(MessagePart.VOTES));
  }

  /**
   * Whether the server has certainly never had this entry: another server led the entry's term, and
   * no request has delivered the entry.
   */
  public boolean cannotHaveEntry(ServerFacts server, int index, int term) {
    return index > 0
        && term > 0
        && term != server.leadership.term
        && leadersByTerm.getOrDefault(term, server.id) != server.id
        && canRead(MessagePart.PURPOSE)
        && canRead(MessagePart.ENTRIES)
        && !server.deliveredEntries.mayInclude(index, term);
  }

  /** What a server claimed when it last requested votes, and how each of its peers replied. */
  public Optional<String> describeVoteRequests(int candidate) {
    return server(candidate).ownVoteRequests.describe(this);
  }

  public boolean canReadVoteGranted() {
    return canReadVoteGranted;
  }

  public boolean canReadSuccess() {
    return canReadSuccess;
  }

  /** Whether a follower has acknowledged fewer entries than a request contained. */
  public boolean hasPartialAcks() {
    return hasPartialAcks;
  }

  /** Whether servers use an RPC whose effect is unknown: neither in the paper nor a PreVote. */
  public boolean hasUnrecognizedRpcs() {
    return hasUnrecognizedRpcs;
  }

  /** Whether servers use any RPC beyond the paper's, and so might learn of a term unobserved. */
  public boolean hasRpcsBeyondPaper() {
    return hasRpcsBeyondPaper;
  }

  /** Whether servers forward client requests, so a server may reply without executing anything. */
  public boolean areRequestsForwarded() {
    return areRequestsForwarded;
  }

  /** Whether the network has ever been set to duplicate requests. */
  public boolean mayHaveDuplicates() {
    return mayHaveDuplicates;
  }
}
