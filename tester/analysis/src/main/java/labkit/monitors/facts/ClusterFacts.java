package labkit.monitors.facts;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.RuleId;
import labkit.events.ServerId;
import labkit.events.Violation;
import labkit.events.Violation.Certainty;

/** What is certain about a group of servers at this point in a run, and the violations so far. */
public final class ClusterFacts {

  /** Longer gaps between events are capped, because the host may have been paused. */
  private static final long MAX_EVENT_GAP_NANOS = 500_000_000;

  private static final long CHECK_INTERVAL_NANOS = 100_000_000;

  private final TreeMap<Integer, ServerFacts> servers = new TreeMap<>();
  private final ViolationLog violationLog = new ViolationLog(this);
  private final ClientExchange.Tracker clientTracker = new ClientExchange.Tracker();
  private Optional<ClientExchange> request = Optional.empty();
  private long nanos;
  private long eventNumber;
  private long steadyNanos;
  private boolean isTick;
  public final CommittedEntries committed = new CommittedEntries();

  /** Each snapshot's last index. The test's service gives each snapshot a unique size in bytes. */
  final Map<Integer, Integer> snapshotIndexBySize = new HashMap<>();

  boolean areIndicesComparable;
  boolean canReadVotes;
  boolean canReadSuccess;
  boolean hasPartialAcks;
  boolean hasCustomRpcs;
  boolean hasCustomTermRpcs;
  boolean areRequestsForwarded;
  boolean isDuplicating;
  private final Set<Event.NetworkMode> networkModes = EnumSet.noneOf(Event.NetworkMode.class);

  /** The time of the current event, on the test's clock. */
  public long nanos() {
    return nanos;
  }

  /** The current event's sequence number. */
  public long eventNumber() {
    return eventNumber;
  }

  /** A clock for timeouts, which skips long gaps between events in case the host was paused. */
  public long steadyNanos() {
    return steadyNanos;
  }

  /** Converts an earlier {@link #steadyNanos} value to the test's time. */
  public long nanosAt(long earlierNanos) {
    return nanos - (steadyNanos - earlierNanos);
  }

  /** True for about one event every 100 ms. Monitors check their timeouts only then. */
  public boolean isTick() {
    return isTick;
  }

  /** The client request that the current event sends, delivers, answers or ends, if any. */
  public Optional<ClientExchange> request() {
    return request;
  }

  void advance(RecordedEvent entry) {
    advance(entry.nanos());
    request = clientTracker.update(entry.event(), eventNumber, nanos);
  }

  void advance(long atNanos) {
    long previousInterval = steadyNanos / CHECK_INTERVAL_NANOS;
    steadyNanos += Math.clamp(atNanos - nanos, 0, MAX_EVENT_GAP_NANOS);
    isTick = steadyNanos / CHECK_INTERVAL_NANOS > previousInterval;
    nanos = atNanos;
    eventNumber++;
    violationLog.onNextEvent();
  }

  public ServerFacts server(int id) {
    return servers.computeIfAbsent(id, ServerFacts::new);
  }

  public Collection<ServerFacts> servers() {
    return Collections.unmodifiableCollection(servers.values());
  }

  public int size() {
    return servers.isEmpty() ? 0 : ServerId.numberOf(servers.lastKey()) + 1;
  }

  public int majority() {
    return size() / 2 + 1;
  }

  int maxApplied() {
    return servers.values().stream().mapToInt(server -> server.maxApplied).max().orElse(0);
  }

  Evidence report(Certainty certainty, RuleId rule, Evidence evidence) {
    return violationLog.add(certainty, rule, evidence);
  }

  void onServerStopped(int server) {
    violationLog.beforeCrash(server);
    server(server).onCrashed(eventNumber);
  }

  void onServerStarted(int server) {
    violationLog.onServerStarted(server);
    server(server).onStarted(eventNumber, nanos);
  }

  void onNetworkModeChanged(Event.NetworkMode mode, boolean isOn) {
    isDuplicating |= isOn && mode == Event.NetworkMode.DUPLICATING;
    if (isOn) {
      networkModes.add(mode);
    } else {
      networkModes.remove(mode);
    }
  }

  public boolean isOn(Event.NetworkMode mode) {
    return networkModes.contains(mode);
  }

  /** The violations that the current event revealed. */
  public List<Violation> latestViolations() {
    return violationLog.latest();
  }

  /** Certain violations first, then suspicions, each in chronological order. */
  public List<Violation> violations() {
    return violationLog.all();
  }

  /** Whether messages are known to number log entries from 1, as applied commands do. */
  public boolean areIndicesComparable() {
    return areIndicesComparable;
  }

  /** Whether replies have a readable voteGranted field. */
  public boolean canReadVotes() {
    return canReadVotes;
  }

  /** Whether replies to AppendEntries have a readable success field. */
  public boolean canReadSuccess() {
    return canReadSuccess;
  }

  /** Whether a follower has acknowledged fewer entries than a request contained. */
  public boolean hasPartialAcks() {
    return hasPartialAcks;
  }

  /**
   * Whether servers use an RPC that is neither in the paper nor a PreVote. Its effect is unknown.
   */
  public boolean hasCustomRpcs() {
    return hasCustomRpcs;
  }

  /** Whether servers use any RPC beyond the paper's, and so might learn of a term unobserved. */
  public boolean hasCustomTermRpcs() {
    return hasCustomTermRpcs;
  }

  /** Whether servers forward client requests, so a server may reply without executing anything. */
  public boolean areRequestsForwarded() {
    return areRequestsForwarded;
  }

  /** Whether the network has ever been set to duplicate requests. */
  public boolean isDuplicating() {
    return isDuplicating;
  }
}
