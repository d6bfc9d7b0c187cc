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
import labkit.events.ServerId;
import labkit.events.Violation;
import labkit.events.Violation.Certainty;

/**
 * What is known for sure about all servers of a group at a moment of a run, and the violations
 * found so far.
 */
public final class ClusterFacts {

  /** Longer gaps between events count only this much: the host may have been paused. */
  private static final long MOST_BETWEEN_EVENTS = 500_000_000;

  private static final long LOOKS_PERIOD = 100_000_000;

  private final TreeMap<Integer, ServerFacts> servers = new TreeMap<>();
  private final FoundViolations found = new FoundViolations(this);
  private final ClientExchange.Joiner requests = new ClientExchange.Joiner();
  private Optional<ClientExchange> request = Optional.empty();

  /** Time and number of the current event. */
  private long nanos;

  private long event;

  /** Time since the start without long pauses. */
  private long steadyNanos;

  private boolean hasTimePassed;

  public final CommittedEntries committed = new CommittedEntries();

  /** The ends of the snapshots that the test's services have made, by their sizes. */
  public final Map<Integer, Integer> madeSnapshots = new HashMap<>();

  /** Whether indices in messages are comparable with those of applied commands. */
  public boolean areIndicesKnown;

  /** Whether replies tell if a vote was granted, and if entries were accepted. */
  public boolean areVotesTold;

  public boolean areSuccessesTold;

  /** Whether followers have acknowledged fewer entries than a message had. */
  public boolean areTakenPartly;

  /**
   * Whether servers exchange messages that are not the paper's, and not about votes: these may tell
   * what is committed, too.
   */
  public boolean areOthersSent;

  /** Whether they exchange any that are not the paper's: these may tell terms. */
  public boolean areOtherTermsSent;

  /**
   * Whether servers ask each other for what clients want: the one that answers need not know it.
   */
  public boolean areRequestsPassedOn;

  /** Whether the network has begun to deliver some requests twice. */
  public boolean isDuplicating;

  /** How the network treats messages now. */
  public final Set<Event.Treatment> treatments = EnumSet.noneOf(Event.Treatment.class);

  public long nanos() {
    return nanos;
  }

  /** The number of the current event; earlier events have smaller numbers. */
  public long event() {
    return event;
  }

  /** The time since the start without pauses of the host. Suspicions use it for their timeouts. */
  public long steadyNanos() {
    return steadyNanos;
  }

  /** The time of the test at an earlier steady time. */
  public long nanosAt(long steady) {
    return nanos - (steadyNanos - steady);
  }

  /** True for about one event in 100 ms. Monitors check their timeouts only then. */
  public boolean hasTimePassed() {
    return hasTimePassed;
  }

  /**
   * The client's request that the current event sends, delivers, answers or ends, with all that is
   * known of it now; empty for other events.
   */
  public Optional<ClientExchange> request() {
    return request;
  }

  /** Makes an event the current one. */
  public void happens(RecordedEvent entry) {
    happens(entry.nanos());
    request = requests.take(entry.event(), event, nanos);
  }

  void happens(long atNanos) {
    long before = steadyNanos / LOOKS_PERIOD;
    steadyNanos += Math.clamp(atNanos - nanos, 0, MOST_BETWEEN_EVENTS);
    hasTimePassed = steadyNanos / LOOKS_PERIOD > before;
    nanos = atNanos;
    event++;
    found.happens();
  }

  public ServerFacts peer(int id) {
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

  /** The last entry that any server has applied. */
  int appliedByAny() {
    return servers.values().stream().mapToInt(server -> server.appliedEver).max().orElse(0);
  }

  Evidence report(Certainty certainty, Monitor monitor, Evidence evidence) {
    return found.add(certainty, monitor.getClass().getSimpleName(), evidence);
  }

  /** A server crashes or ends: see {@link labkit.events.Harm#DATA_IN_CRASH}. */
  public void stops(int server) {
    found.crashes(server);
    peer(server).crashed(event);
  }

  public void starts(int server) {
    found.starts(server);
    peer(server).started(event, nanos);
  }

  public void treats(Event.Treatment how, boolean isOn) {
    isDuplicating |= isOn && how == Event.Treatment.DUPLICATING;
    if (isOn) {
      treatments.add(how);
    } else {
      treatments.remove(how);
    }
  }

  /** What the current event has shown. */
  public List<Violation> latestViolations() {
    return found.latest();
  }

  /** Sure violations first, then suspicions; each in order of time. */
  public List<Violation> violations() {
    return found.all();
  }
}
