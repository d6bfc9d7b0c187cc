package labkit.timeline;

import static labkit.timeline.MessageFields.UNKNOWN;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import org.jspecify.annotations.Nullable;

/**
 * The state of one server, updated event by event. It is derived from what the server itself sends
 * and replies: a later term that it was told of counts only when its own messages show that term.
 *
 * <p>Unlike the facts of the monitors, this is the most probable state, also if the log has dropped
 * events.
 */
final class ServerStateBuilder {

  private final int me;
  private final ServerRole firstRole;

  /** If not, {@link #last} is only a lower bound, and is reported as unknown. */
  private final boolean isLogVisible;

  /** See {@link SavedSnapshot#saved}. */
  private final Map<Integer, Integer> made;

  /** Whether there was an event: if not, it has not started or the log has dropped its start. */
  private boolean isKnown;

  private ServerRole role = ServerRole.DOWN;
  private int term = UNKNOWN;
  private int votedFor = UNKNOWN;

  /** The term in which it last followed a leader, and that of the leader whose entries it took. */
  private int followedTerm = UNKNOWN;

  private int entriesTerm = UNKNOWN;

  /** When it last started: replies to requests from before that are ignored. */
  private long startedNanos;

  /** The number of the event in which it last saved its state. */
  private long savedAt = -1;

  private SavedSnapshot snapshot = new SavedSnapshot();

  /** Whether the log has dropped events, which may have been saves. */
  private boolean mayHaveSaved;

  /** The first entry that it has acknowledged since its last save. */
  private int firstUnsaved = Integer.MAX_VALUE;

  private final KnownLogTerms log = new KnownLogTerms();
  private int last = UNKNOWN;

  /** The last command that it accepted as leader, which no message may have shown yet. */
  private Event.@Nullable Accepted accepted;

  private int commit = UNKNOWN;

  /** The commit index that leaders have told it. The server may have ignored it. */
  private int told = UNKNOWN;

  private int applied = UNKNOWN;

  /** Whether its service has applied nothing since its start, and what it had applied before. */
  private boolean isNew;

  private int appliedBefore = UNKNOWN;

  /** As a leader: the last index known to be replicated, by follower (matchIndex). */
  final Map<Integer, Integer> matches = new TreeMap<>();

  boolean isCutOff;

  /** A server of which nothing is known yet, and that has this role when it starts. */
  ServerStateBuilder(
      int me, ServerRole firstRole, boolean isLogVisible, Map<Integer, Integer> made) {
    this.isLogVisible = isLogVisible;
    this.me = me;
    this.firstRole = firstRole;
    this.made = made;
  }

  ServerState state() {
    int first = snapshot.index() < 0 ? UNKNOWN : snapshot.index() + 1;
    return new ServerState(
        role,
        term,
        votedFor,
        first,
        isLogVisible ? last : UNKNOWN,
        commit,
        told,
        applied,
        isNew ? appliedBefore : UNKNOWN,
        isCutOff,
        snapshot.stateBytes(),
        snapshot.bytes());
  }

  /** See {@link ServerStates#log}. */
  List<LogRun> log() {
    int first = Math.max(0, snapshot.mostCovered()) + 1;
    int end =
        accepted != null && log.has(accepted.index(), accepted.term())
            ? Math.max(last, accepted.index())
            : last;
    return snapshot.mostCovered() < 0 ? List.of() : log.runs(first, end);
  }

  /**
   * The log has dropped events before the next one: if the server was down, it may have started.
   */
  void hasGap() {
    mayHaveSaved = true;
    isKnown &= role != ServerRole.DOWN;
  }

  void take(RecordedEvent entry, RecordedRpcs rpcs) {
    if (!isKnown) { // if this is no start, the log has dropped it
      isKnown = true;
      role = firstRole;
    }
    switch (entry.event()) {
      case Event.Started _ -> started(entry.nanos());
      case Event.Crashed _, Event.Ended _ -> role = ServerRole.DOWN;
      case Event.Sent sent -> rpcs.get(sent.rpc()).ifPresent(rpc -> sent(rpc.request()));
      case Event.Delivered(long rpc, int _) ->
          rpcs.get(rpc)
              .map(RecordedRpc::request)
              .filter(RaftMessage::isSnapshot)
              .ifPresent(request -> snapshot.offered(request.last));
      case Event.CameAgain(Event.Sent copy) ->
          rpcs.get(copy.rpc())
              .map(RecordedRpc::request)
              .filter(RaftMessage::isSnapshot)
              .ifPresent(request -> snapshot.arrivesLate(request.last));
      case Event.Answered event ->
          rpcs.get(event.rpc()).ifPresent(rpc -> answered(rpc, rpc.reply(event)));
      case Event.Arrived(long rpc, Caller _) -> rpcs.get(rpc).ifPresent(this::arrived);
      case Event.Accepted event -> {
        log.put(event.index(), event.term());
        accepted = event;
      }
      case Event.Observed event when role != ServerRole.DOWN -> observed(event);
      case Event.SnapshotMade(int _, int index, int bytes) -> made.put(bytes, index);
      case Event.Saved event -> saved(event, entry.number());
      case Event.Applied(int _, int index, Object _) -> {
        if (isNew) {
          snapshot.isFollowedBy(index);
        }
        applied(index);
      }
      case Event.SnapshotApplied(int _, int index) -> {
        snapshot.installed(index);
        applied(index);
      }
      default -> {}
    }
  }

  private void started(long nanos) {
    startedNanos = nanos;
    matches.clear();
    role = firstRole;
    followedTerm = UNKNOWN;
    forgetUnsaved();
    commit = snapshot.index();
    told = UNKNOWN;
    snapshot.started();
    appliedBefore = Math.max(appliedBefore, applied);
    applied = snapshot.index();
    isNew = true;
  }

  /** A server that starts has only what it had saved. */
  private void forgetUnsaved() {
    if (snapshot.stateBytes() <= 0 && !mayHaveSaved) {
      term = UNKNOWN;
      votedFor = UNKNOWN;
      entriesTerm = UNKNOWN;
      snapshot = new SavedSnapshot();
      accepted = null;
      last = Math.min(last, 0);
    } else {
      last = Math.min(last, firstUnsaved - 1);
    }
    firstUnsaved = Integer.MAX_VALUE;
  }

  private void sent(RaftMessage message) {
    ServerState before = state();
    if (role != ServerRole.DOWN && message.tellsTerm() && message.term >= term) {
      sentInItsTerm(message);
    }
    if (!state().isSameRoleAs(before)) {
      matches.clear();
    }
    if (role == ServerRole.LEADER) {
      log.holds(message);
    }
  }

  private void sentInItsTerm(RaftMessage message) {
    adopt(message.term);
    if (message.isLeaders()) {
      role = ServerRole.LEADER;
    } else if (role != ServerRole.LEADER && followedTerm != message.term) {
      role = ServerRole.CANDIDATE;
      votedFor = me;
      last = message.last < 0 ? last : message.last;
      accepted = message.last < 0 ? accepted : null;
    }
    if (message.isAppend()) {
      last = Math.max(last, message.end());
      commit = Math.max(commit, message.commit);
    } else if (message.isSnapshot()) {
      snapshot.sent(message.last);
      reached(message.last);
    }
  }

  private void arrived(RecordedRpc rpc) {
    RaftMessage request = rpc.request();
    if (!request.isVote() && rpc.isAgreed() && request.term == term && request.end() >= 0) {
      matches.merge(rpc.sent().to(), request.end(), Math::max);
    }
  }

  private void answered(RecordedRpc rpc, RaftReply reply) {
    if (rpc.delivered().filter(it -> it.nanos() < startedNanos).isPresent()) {
      return;
    }
    RaftMessage request = rpc.request();
    int firstNew = Math.max(last, request.before) + 1;
    replied(rpc.sent().from().server().orElse(UNKNOWN), request, reply);
    if (last >= firstNew && rpc.delivered().filter(it -> it.number() > savedAt).isPresent()) {
      firstUnsaved = Math.min(firstUnsaved, firstNew);
    }
    if (reply.isYes()) {
      log.holds(request);
    } else if (reply.isNo() && reply.term() == request.term && mayHaveLostEntryBefore(request)) {
      last = request.before - 1;
    }
  }

  /** If it refuses what follows an entry that it has had, it has lost that entry. */
  private boolean mayHaveLostEntryBefore(RaftMessage request) {
    return log.has(request.before, request.termBefore)
        && last >= request.before
        && request.before > Math.max(0, commit);
  }

  /** It answers a request from a server, or from a client if {@code from} is unknown. */
  private void replied(int from, RaftMessage message, RaftReply reply) {
    if (role == ServerRole.DOWN || !(message.isVote() || message.isLeaders())) {
      return;
    }
    if (message.isSnapshot()) {
      snapshot.answered(message.last);
    }
    adopt(reply.term());
    if (!message.tellsTerm() || !agrees(message, reply)) {
      return;
    }
    adopt(message.term);
    if (message.isVote()) {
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
      took(message);
    }
  }

  /** Takes over what {@code getState} returned. It does not tell candidates from followers. */
  private void observed(Event.Observed event) {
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

  private void saved(Event.Saved event, long number) {
    savedAt = number;
    firstUnsaved = Integer.MAX_VALUE;
    snapshot.saved(event, applied, made);
    if (snapshot.index() > 0) {
      reached(snapshot.index());
    }
  }

  private void applied(int index) {
    isNew = false;
    applied = index;
    reached(index);
  }

  // Whether the server replied in the sender's term. A reply to an outdated request comes from a
  // later term and says nothing more.
  private static boolean agrees(RaftMessage message, RaftReply reply) {
    return reply.term() < 0 ? reply.isYes() : reply.term() == message.term;
  }

  private void adopt(int newTerm) {
    if (newTerm > term) {
      term = newTerm;
      votedFor = UNKNOWN;
      role = ServerRole.FOLLOWER;
    }
  }

  // The log now equals the leader's up to the message's last entry. Later entries are dropped if
  // the leader is new; they stay if the message was only delayed (§5.3, Figure 2).
  private void took(RaftMessage message) {
    int upTo = message.end();
    if (upTo < 0) {
      return;
    }
    boolean isReplaced = !message.isHeartbeat() && message.term > entriesTerm;
    last = isReplaced ? upTo : Math.max(last, upTo);
    if (!message.isHeartbeat()) {
      entriesTerm = message.term;
      accepted = isReplaced ? null : accepted;
    }
    told = Math.max(told, Math.min(message.commit, upTo));
  }

  private void reached(int index) {
    last = Math.max(last, index);
    commit = Math.max(commit, index);
  }
}
