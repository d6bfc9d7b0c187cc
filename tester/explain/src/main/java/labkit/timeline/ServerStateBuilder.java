package labkit.timeline;

import static labkit.messages.MessageFields.UNKNOWN;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.index.Rpc;
import labkit.index.RunIndex;
import labkit.messages.RaftMessage;
import labkit.messages.RaftReply;
import labkit.messages.SavedSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * Infers one server's state, event by event, from its messages, saves and applied entries. The
 * server is assumed to adopt a higher term only once its own messages or {@code getState} show it.
 *
 * <p>Unlike the invariant monitors, which use only certain facts, this class makes a best guess for
 * display. It also works if the event log has evicted some events.
 */
final class ServerStateBuilder {

  private final int me;
  private final ServerRole initialRole;

  /** If false, {@link #lastIndex} is only a lower bound, and is reported as unknown. */
  private final boolean isLogLengthKnown;

  /** The last index of each snapshot taken, by its size in bytes. Shared by all servers. */
  private final Map<Integer, Integer> snapshotIndexBySize;

  /** False until the server's first event, and again if evicted events may hide its restart. */
  private boolean isRoleInitialized;

  private ServerRole role = ServerRole.DOWN;
  private int term = UNKNOWN;
  private int votedFor = UNKNOWN;

  /** The last term in which the server followed a leader. */
  private int followedTerm = UNKNOWN;

  /** The last term in which the server accepted entries. */
  private int lastAppendTerm = UNKNOWN;

  /** When the server last started. Its replies to requests from before then are ignored. */
  private long startedNanos;

  private long lastSaveEventNumber = -1;

  private SavedSnapshot snapshot = new SavedSnapshot();

  /** The snapshot indexes in this server's calls and messages. Real time hides Rsm's calls. */
  private final Set<Integer> observedSnapshots = new HashSet<>();

  /** True once events were evicted, since they may have included saves. */
  private boolean mayHaveMissedSaves;

  /** The first entry that the server has acknowledged but not persisted, so a crash loses it. */
  private int firstUnsavedIndex = Integer.MAX_VALUE;

  private final KnownLogTerms log = new KnownLogTerms();
  private int lastIndex = UNKNOWN;

  /** The last command that {@code start()} accepted. It may not be in any message yet. */
  private Event.@Nullable Accepted lastSubmitted;

  private int knownCommit = UNKNOWN;

  /** The highest leaderCommit that the server has accepted, but not necessarily acted on. */
  private int receivedLeaderCommit = UNKNOWN;

  private int applied = UNKNOWN; // the last applied index
  private boolean isAwaitingFirstApply;
  private int appliedBeforeCrash = UNKNOWN;

  /** The highest index that each follower has acknowledged, while this server is leader. */
  private Map<Integer, Integer> matchIndex = Map.of(); // states share it, so it is never modified

  /** Whether it is on a minority side of a partition. {@link ServerStates} sets this. */
  boolean isCutOff;

  ServerStateBuilder(
      int me,
      ServerRole initialRole,
      boolean isLogLengthKnown,
      Map<Integer, Integer> snapshotIndexBySize) {
    this.isLogLengthKnown = isLogLengthKnown;
    this.me = me;
    this.initialRole = initialRole;
    this.snapshotIndexBySize = snapshotIndexBySize;
  }

  ServerState state(int logId) {
    return new ServerState(
        role,
        term,
        votedFor,
        Math.max(UNKNOWN, snapshot.index()),
        isLogLengthKnown ? lastIndex : UNKNOWN,
        knownCommit,
        receivedLeaderCommit,
        applied,
        isAwaitingFirstApply ? appliedBeforeCrash : UNKNOWN,
        logId,
        matchIndex,
        isCutOff && role != ServerRole.DOWN,
        observedSnapshots.contains(snapshot.index()));
  }

  /** Adds the entries after the snapshot to the table, and returns their ID. */
  int storeLog(LogTable table) {
    int first = Math.max(0, snapshot.maxIndex()) + 1; // an upper bound, if the index is uncertain
    return snapshot.maxIndex() < 0 ? LogTable.EMPTY : log.store(first, lastEntryIndex(), table);
  }

  /** Unlike {@link #lastIndex}, this includes entries that no message has carried yet. */
  private int lastEntryIndex() {
    return lastSubmitted != null && log.has(lastSubmitted.index(), lastSubmitted.term())
        ? Math.max(lastIndex, lastSubmitted.index())
        : lastIndex;
  }

  /** Called after a gap in the events. If the server was down, it may have started since. */
  void onEventsDropped() {
    mayHaveMissedSaves = true;
    isRoleInitialized &= role != ServerRole.DOWN;
  }

  void update(RecordedEvent entry, RunIndex run) {
    if (!isRoleInitialized) { // the start event itself may have been evicted
      isRoleInitialized = true;
      role = initialRole;
    }
    Optional<Rpc> rpc = run.rpcOf(entry.event());
    Optional<Integer> installIndex =
        rpc.map(Rpc::request).filter(RaftMessage::isSnapshot).map(it -> it.lastIndex);
    installIndex.ifPresent(observedSnapshots::add);
    switch (entry.event()) {
      case Event.Started _ -> onStarted(entry.nanos());
      case Event.Crashed _, Event.Exited _ -> role = ServerRole.DOWN;
      case Event.Sent _ -> rpc.ifPresent(it -> onSent(it.request()));
      case Event.Delivered _ -> installIndex.ifPresent(snapshot::onInstallDelivered);
      case Event.Redelivered _ -> installIndex.ifPresent(snapshot::onInstallRedelivered);
      case Event.Answered event -> rpc.ifPresent(it -> onAnswered(it, it.reply(event)));
      case Event.Arrived _ -> rpc.ifPresent(this::onReplyArrived);
      case ContractEvent.SnapshotCalled call -> observedSnapshots.add(call.index());
      case Event.Accepted event -> onAccepted(event);
      // A Raft that hides its no-op entries returns lower indexes than its RPCs have.
      case ContractEvent.StartReturned(int _, int _, int index, int startTerm)
          when index > lastEntryIndex() && role == ServerRole.LEADER && startTerm == term ->
          onAccepted(new Event.Accepted(me, index, startTerm));
      case Event.StateObserved event when role != ServerRole.DOWN -> onObserved(event);
      case Event.SnapshotTaken(int _, int index, int bytes) -> {
        snapshotIndexBySize.put(bytes, index);
        observedSnapshots.add(index);
      }
      case Event.Saved event -> onSaved(event, entry.number());
      case Event.Applied(int _, int index, Object _) -> {
        if (isAwaitingFirstApply) {
          snapshot.onFirstApply(index);
        }
        onApplied(index);
      }
      case Event.SnapshotApplied(int _, int index) -> {
        observedSnapshots.add(index);
        snapshot.onSnapshotApplied(index);
        onApplied(index);
      }
      default -> {}
    }
  }

  private void onAccepted(Event.Accepted event) {
    log.put(event.index(), event.term());
    lastSubmitted = event;
  }

  private void onStarted(long nanos) {
    startedNanos = nanos;
    matchIndex = Map.of();
    role = initialRole;
    followedTerm = UNKNOWN;
    forgetUnsaved();
    knownCommit = snapshot.index();
    receivedLeaderCommit = UNKNOWN;
    snapshot.onStarted();
    appliedBeforeCrash = Math.max(appliedBeforeCrash, applied);
    applied = snapshot.index();
    isAwaitingFirstApply = true;
  }

  /** A restarted server has only what it persisted. */
  private void forgetUnsaved() {
    if (snapshot.stateBytes() <= 0 && !mayHaveMissedSaves) {
      term = UNKNOWN;
      votedFor = UNKNOWN;
      lastAppendTerm = UNKNOWN;
      snapshot = new SavedSnapshot();
      lastSubmitted = null;
      lastIndex = Math.min(lastIndex, 0);
    } else {
      lastIndex = Math.min(lastIndex, firstUnsavedIndex - 1);
    }
    firstUnsavedIndex = Integer.MAX_VALUE;
  }

  private void onSent(RaftMessage message) {
    ServerRole oldRole = role;
    int oldTerm = term;
    if (role != ServerRole.DOWN && message.hasTerm() && message.term >= term) {
      learnFromOwnRequest(message);
    }
    if (role != oldRole || term != oldTerm) {
      matchIndex = Map.of();
    }
    if (role == ServerRole.LEADER) {
      log.learnFrom(message);
    }
  }

  private void learnFromOwnRequest(RaftMessage message) {
    adoptTerm(message.term);
    if (message.isFromLeader()) {
      role = ServerRole.LEADER;
    } else if (role != ServerRole.LEADER && followedTerm != message.term) {
      role = ServerRole.CANDIDATE;
      votedFor = me;
      lastIndex = message.lastIndex < 0 ? lastIndex : message.lastIndex;
      lastSubmitted = message.lastIndex < 0 ? lastSubmitted : null;
    }
    if (message.isAppend()) {
      lastIndex = Math.max(lastIndex, message.lastCoveredIndex());
      knownCommit = Math.max(knownCommit, message.leaderCommit);
    } else if (message.isSnapshot()) {
      snapshot.onInstallSent(message.lastIndex);
      markCommitted(message.lastIndex);
    }
  }

  private void onReplyArrived(Rpc rpc) {
    RaftMessage request = rpc.request();
    if (!request.isRequestVote()
        && rpc.isAccepted()
        && request.term == term
        && request.lastCoveredIndex() > matchIndex.getOrDefault(rpc.to(), -1)) {
      matchIndex = new TreeMap<>(matchIndex);
      matchIndex.put(rpc.to(), request.lastCoveredIndex());
    }
  }

  private void onAnswered(Rpc rpc, RaftReply reply) {
    if (rpc.delivered().filter(it -> it.nanos() < startedNanos).isPresent()) {
      return;
    }
    RaftMessage request = rpc.request();
    int firstNewIndex = Math.max(lastIndex, request.prevLogIndex) + 1;
    learnFromReply(rpc.from().server().orElse(UNKNOWN), request, reply);
    // If nothing was saved since the request arrived, any entries that it added are unsaved.
    if (lastIndex >= firstNewIndex
        && rpc.delivered().filter(it -> it.number() > lastSaveEventNumber).isPresent()) {
      firstUnsavedIndex = Math.min(firstUnsavedIndex, firstNewIndex);
    }
    if (reply.isYes()) { // success or voteGranted is true
      log.learnFrom(request);
    } else if (reply.isNo() && reply.term() == request.term && mayHaveLostPrevEntry(request)) {
      lastIndex = request.prevLogIndex - 1;
    }
  }

  /** Rejecting a prevLogIndex that used to match suggests that the entry was lost. */
  private boolean mayHaveLostPrevEntry(RaftMessage request) {
    return log.has(request.prevLogIndex, request.prevLogTerm)
        && lastIndex >= request.prevLogIndex
        && request.prevLogIndex > Math.max(0, knownCommit);
  }

  /** Learns from this server's own reply. {@code from} is UNKNOWN for a client's request. */
  private void learnFromReply(int from, RaftMessage message, RaftReply reply) {
    if (role == ServerRole.DOWN || !(message.isRequestVote() || message.isFromLeader())) {
      return;
    }
    if (message.isSnapshot()) {
      snapshot.onInstallAnswered(message.lastIndex);
    }
    adoptTerm(reply.term());
    if (!message.hasTerm() || !isReplyInSameTerm(message, reply)) {
      return;
    }
    adoptTerm(message.term);
    if (message.isRequestVote()) {
      if (reply.isYes() && message.term == term) {
        votedFor = from < 0 ? votedFor : from;
      }
      return;
    }
    if (message.term == term) {
      followedTerm = term;
      role = ServerRole.FOLLOWER;
    }
    if (message.isAppend() && reply.isYes()) {
      onEntriesAccepted(message);
    }
  }

  /** {@code getState} only says "leader or not", so a candidate stays one within its term. */
  private void onObserved(Event.StateObserved event) {
    boolean isCandidate = role == ServerRole.CANDIDATE && term == event.term();
    if (term != event.term()) {
      term = event.term();
      votedFor = UNKNOWN;
    }
    if (event.isLeader()) {
      role = ServerRole.LEADER;
    } else if (!isCandidate) {
      role = ServerRole.FOLLOWER;
    }
  }

  private void onSaved(Event.Saved event, long number) {
    lastSaveEventNumber = number;
    firstUnsavedIndex = Integer.MAX_VALUE;
    snapshot.onSaved(event, applied, snapshotIndexBySize);
    if (snapshot.index() > 0) {
      markCommitted(snapshot.index());
    }
  }

  private void onApplied(int index) {
    isAwaitingFirstApply = false;
    applied = index;
    markCommitted(index);
  }

  // A reply to a stale request carries a later term, and reveals nothing but that term.
  private static boolean isReplyInSameTerm(RaftMessage message, RaftReply reply) {
    return reply.term() < 0 ? reply.isYes() : reply.term() == message.term;
  }

  private void adoptTerm(int newTerm) {
    if (newTerm > term) {
      term = newTerm;
      votedFor = UNKNOWN;
      role = ServerRole.FOLLOWER;
    }
  }

  // The log now equals the leader's up to the message's last entry. The first entries from a new
  // leader replace any later ones, but a delayed message must not shorten the log (§5.3).
  private void onEntriesAccepted(RaftMessage message) {
    int requestLastIndex = message.lastCoveredIndex();
    if (requestLastIndex < 0) {
      return;
    }
    boolean replacesTail = !message.isHeartbeat() && message.term > lastAppendTerm;
    lastIndex = replacesTail ? requestLastIndex : Math.max(lastIndex, requestLastIndex);
    if (!message.isHeartbeat()) {
      lastAppendTerm = message.term;
      lastSubmitted = replacesTail ? null : lastSubmitted;
    }
    receivedLeaderCommit =
        Math.max(receivedLeaderCommit, Math.min(message.leaderCommit, requestLastIndex));
  }

  private void markCommitted(int index) {
    lastIndex = Math.max(lastIndex, index);
    knownCommit = Math.max(knownCommit, index);
  }
}
