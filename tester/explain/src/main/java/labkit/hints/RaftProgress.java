package labkit.hints;

import static labkit.hints.Holdup.SECOND;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Assumption;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.monitors.Pace;
import labkit.monitors.facts.ClusterFacts;
import labkit.monitors.facts.MessagePart;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;
import org.jspecify.annotations.Nullable;

/** Notes who leads a group, and how far entries have got in replication, commit and apply. */
final class RaftProgress extends Monitor {

  /** What a server has done since its start. */
  static final class Server {
    /** Its latest term as leader, even if that is over. */
    @Nullable Term led;

    /** The last result of getState(). */
    Event.@Nullable StateObserved observed;

    long lastActiveNanos;

    /** When it had last applied as much as any other server. */
    long lastLevelNanos;

    final Watermark knownCommit = new Watermark();
    final Watermark applied = new Watermark();

    /** Its peers' requests that it is still handling, with their arrival times. */
    final SequencedMap<RaftExchange, Long> handling = new LinkedHashMap<>();
  }

  /** One server's term as leader. */
  static final class Term {
    final int number;
    final long sinceNanos;

    /** The last entry that had been applied anywhere when this term was first seen. */
    final int appliedBefore;

    long lastSeenNanos;
    boolean isOver;
    int lastIndex;
    final Watermark accepted = new Watermark();
    final Watermark replicated = new Watermark();
    final Map<Integer, Follower> followers = new TreeMap<>();

    /** The highest leaderCommit that it has sent, and when it last sent one. */
    int announcedCommit;

    long announcedNanos;

    private Term(int number, long sinceNanos, int appliedBefore) {
      this.appliedBefore = appliedBefore;
      this.number = number;
      this.sinceNanos = sinceNanos;
    }
  }

  /** A leader's dealings with one follower. */
  static final class Follower {
    long lastSentNanos;
    int matchIndex;

    /** The latest requests whose replies left the follower behind, and when that series began. */
    final List<RaftExchange> futile = new ArrayList<>();

    int futileCount;
    long futileSinceNanos;
    long lastReplyNanos;
  }

  private static final int MAX_FUTILE_REQUESTS = 100;

  private final Pace pace;
  private final Map<Integer, Server> servers = new HashMap<>();
  private long calmSinceNanos;
  private long lastAppliedNanos;
  private boolean hasRaft;

  RaftProgress(Pace pace) {
    this.pace = pace;
  }

  // ---- Queries

  ClusterFacts facts() {
    return facts;
  }

  Server server(int id) {
    return servers.computeIfAbsent(id, _ -> new Server());
  }

  /** When the test last changed the network, or started or stopped a server. */
  long calmSinceNanos() {
    return calmSinceNanos;
  }

  /** When one of these servers last acted as leader, or else the start of the calm period. */
  long leaderlessSinceNanos(List<ServerFacts> some) {
    return termsLedBy(some).mapToLong(it -> it.lastSeenNanos).reduce(calmSinceNanos, Math::max);
  }

  /** Each server's latest term as leader, even if that is over. */
  Stream<Term> termsLedBy(List<ServerFacts> some) {
    return some.stream().flatMap(it -> Stream.ofNullable(server(it.id).led));
  }

  long lastAppliedNanos() {
    return lastAppliedNanos;
  }

  /** A restarted server resumes after its snapshot, whose last index no event reveals. */
  int resumesAfter(ServerFacts server) {
    return server.lastApplied() == 0 ? server.maxCompactableIndex() : server.lastApplied();
  }

  String describeObservedTerms(List<ServerFacts> some) {
    return some.stream()
        .map(it -> server(it.id).observed)
        .map(it -> it == null ? "unknown" : String.valueOf(it.term()))
        .collect(Collectors.joining(", "));
  }

  /** Whether a server that sends nothing could have sent something that the kit would recognize. */
  boolean isSilenceAClue() {
    return pace == Pace.STEADY && !facts.hasUnrecognizedRpcs();
  }

  /** Whether an entry that the kit has not seen in a request cannot have been sent. */
  boolean seesAllEntries() {
    return facts.canRead(MessagePart.PURPOSE) && facts.canRead(MessagePart.ENTRIES);
  }

  /** Whether something has lasted too long to be chance, or the test's own doing. */
  boolean isOverdue(long sinceNanos, long nowNanos) {
    long limit = pace == Pace.STEADY ? SECOND : 3 * SECOND;
    return nowNanos - Math.max(sinceNanos, calmSinceNanos) >= limit;
  }

  /** The servers that are running on a majority's side, so that they could make progress. */
  List<ServerFacts> able(long nowNanos) {
    if (!hasRaft || !facts.assumes(Assumption.RAFT)) {
      return List.of();
    }
    List<ServerFacts> able =
        facts.servers().stream()
            .filter(it -> it.id >= 0 && it.isUp() && !facts.isCutOff(it.id))
            .filter(it -> pace == Pace.STEADY || nowNanos - server(it.id).lastActiveNanos < SECOND)
            .toList();
    return able.size() < facts.majority() ? List.of() : able;
  }

  /** The term that a server leads, as far as it knows. */
  Optional<Term> termLedBy(int id) {
    return Optional.ofNullable(server(id).led)
        .filter(term -> !term.isOver && facts.server(id).maxTermSent() <= term.number);
  }

  /** The leader with the latest term, unless it has fallen silent and others have moved on. */
  Optional<ServerFacts> leader(long nowNanos) {
    List<ServerFacts> able = able(nowNanos);
    int latestTerm = able.stream().mapToInt(ServerFacts::maxTermSent).max().orElse(0);
    return able.stream()
        .filter(it ->
            termLedBy(it.id)
                .filter(led -> led.number >= latestTerm || nowNanos - led.lastSeenNanos < SECOND)
                .isPresent())
        .max(Comparator.comparingInt(it -> termLedBy(it.id).orElseThrow().number));
  }

  // ---- Events

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Sent _, Event.Answered _ ->
          server(event.bufferId()).lastActiveNanos = facts.nowNanos();
      case Event.PartitionChanged _, Event.NetworkModeChanged _, Event.Crashed _ ->
          calmSinceNanos = facts.nowNanos();
      case Event.Started(int id) -> {
        servers.remove(id);
        calmSinceNanos = facts.nowNanos();
      }
      case Event.StateObserved state -> onObserved(state);
      case Event.Accepted(int id, int index, int term) -> onAccepted(id, term, index);
      case ContractEvent.StartReturned(int id, int _, int index, int term) when index > 0 ->
          onAccepted(id, term, index);
      case Event.Applied(int id, int index, Object _) -> onApplied(server(id), index);
      default -> {}
    }
  }

  private void onAccepted(int id, int term, int index) {
    onLeading(id, term, index).accepted.raise(index, facts.nowNanos());
  }

  private void onApplied(Server server, int index) {
    server.applied.raise(index, facts.nowNanos());
    lastAppliedNanos = facts.nowNanos();
    if (index >= facts.maxApplied()) {
      server.lastLevelNanos = facts.nowNanos();
    }
  }

  private void onObserved(Event.StateObserved state) {
    hasRaft = true;
    Server server = server(state.server());
    Event.StateObserved before = server.observed;
    server.observed = state;
    if (state.isLeader()) {
      onLeading(state.server(), state.term(), 0);
    } else if (server.led != null) {
      // In real time, a sample from just before an election can be recorded after it.
      boolean wasSeenLeading = before != null && before.isLeader();
      server.led.isOver |=
          state.term() > server.led.number || (wasSeenLeading && state.term() == server.led.number);
    }
  }

  private Term onLeading(int id, int number, int lastIndex) {
    hasRaft = true;
    Server server = server(id);
    Term term = server.led;
    if (term == null || term.number != number) {
      term = new Term(number, facts.nowNanos(), facts.maxApplied());
      if (server.led == null || server.led.number < number) { // an old request may be sent late
        server.led = term;
      }
    }
    term.lastSeenNanos = facts.nowNanos();
    term.lastIndex = Math.max(term.lastIndex, lastIndex);
    return term;
  }

  @Override
  public void onRequestSent(RaftExchange rpc, ServerFacts from) {
    hasRaft = true;
    if (!rpc.isFromLeader()) {
      return;
    }
    Term term = onLeading(from.id, rpc.term, rpc.lastCoveredIndex());
    term.followers.computeIfAbsent(rpc.to, _ -> new Follower()).lastSentNanos = facts.nowNanos();
    if (rpc.isAppend() && rpc.leaderCommit >= 0) {
      term.announcedCommit = Math.max(term.announcedCommit, rpc.leaderCommit);
      term.announcedNanos = facts.nowNanos();
      server(from.id).knownCommit.raise(rpc.leaderCommit, facts.nowNanos());
    }
  }

  @Override
  public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
    server(to.id).handling.put(rpc, facts.nowNanos());
  }

  @Override
  public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
    Server server = server(receiver.id);
    server.handling.remove(rpc);
    if (rpc.isAppend() && rpc.isAccepted()) {
      int commit = Math.min(rpc.leaderCommit, rpc.lastCoveredIndex());
      server.knownCommit.raise(commit, facts.nowNanos());
    }
  }

  @Override
  public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
    Term term = server(sender.id).led;
    Follower follower = term == null || term.number != rpc.term ? null : term.followers.get(rpc.to);
    if (term == null || follower == null || !rpc.isFromLeader()) {
      return;
    }
    if (sender.leadership().term == term.number && sender.leadership().isCurrentTermReplicated()) {
      term.replicated.raise(sender.leadership().majorityIndex(), facts.nowNanos());
    }
    int index = rpc.lastCoveredIndex();
    boolean isUseful =
        rpc.isAccepted()
            && (index < 0
                || index > follower.matchIndex
                || // A heartbeat need not say where the log ends.
                (rpc.isAppend() && Math.max(index, follower.matchIndex) >= term.lastIndex));
    if (isUseful || follower.futileSinceNanos < calmSinceNanos) {
      follower.futile.clear();
    }
    if (isUseful) {
      follower.matchIndex = Math.max(follower.matchIndex, index);
    } else {
      addFutile(follower, rpc);
    }
    follower.lastReplyNanos = facts.nowNanos();
  }

  private void addFutile(Follower follower, RaftExchange rpc) {
    if (follower.futile.isEmpty()) {
      follower.futileSinceNanos = facts.nowNanos();
      follower.futileCount = 0;
    } else if (follower.futile.size() == MAX_FUTILE_REQUESTS) {
      follower.futile.removeFirst();
    }
    follower.futile.add(rpc);
    follower.futileCount++;
  }
}
