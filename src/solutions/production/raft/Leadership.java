package raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import raft.Message.AppendEntries;
import raft.Message.AppendReply;
import raft.Message.InstallSnapshot;
import raft.Message.Reply;
import raft.Message.Request;
import raft.Message.RequestVote;
import raft.Message.TimeoutNow;

/**
 * The part of a {@link Core} that exists while it leads a term. Inputs only update the state, and
 * {@link #advance} then works out what to commit, answer and send.
 */
final class Leadership implements Core.Role {

  /** A command with no effect. */
  record NoOp() {}

  /** A read, which only requests numbered {@code firstSequence} or higher can confirm. */
  private record Read(long ticket, int firstSequence) {}

  private record Transfer(int target, long deadline) {}

  private static final int MAX_BATCH = 1000;
  private static final int MAX_RETRIED_ENTRIES = 200;
  private static final int QUORUM_TICKS = 2 * Core.ELECTION_TICKS;
  private static final int TRANSFER_TICKS = 2 * Core.ELECTION_TICKS;

  private final Core core;
  private final Log log;
  private final Map<Integer, Progress> followers = new TreeMap<>();
  private final Deque<Read> reads = new ArrayDeque<>();
  private int nextSequence = 1;
  private @Nullable Transfer transfer;
  private @Nullable Long changeTicket;

  Leadership(Core core) {
    this.core = core;
    log = core.log;
    log.configuration().members().forEach(this::progressOf);
  }

  private Progress progressOf(int server) {
    return followers.computeIfAbsent(server, _ -> new Progress(log.lastIndex() + 1, core.now));
  }

  // ---- The service's requests

  /** Appends a command, except during a transfer, when the target needs to catch up (§3.10). */
  boolean propose(Object command) {
    if (transfer != null) {
      return false;
    }
    log.append(new Log.Entry(core.currentTerm, command));
    return true;
  }

  void read(long ticket) {
    reads.add(new Read(ticket, nextSequence));
  }

  boolean transferTo(int target) {
    if (!log.configuration().isVoter(target)) {
      return false;
    }
    transfer = target == core.me ? null : new Transfer(target, core.now + TRANSFER_TICKS);
    progressOf(target).heartbeatDue = core.now; // its reply triggers TimeoutNow
    return true;
  }

  /** A change that has already been made is logged again, which proves that we still lead. */
  void change(long ticket, Change change, int server) {
    Configuration current = log.configuration();
    Configuration next =
        switch (change) {
          case ADD_LEARNER -> current.withLearner(server);
          case PROMOTE -> current.withVoter(server);
          case REMOVE -> current.without(server);
        };
    boolean isValid = change == Change.PROMOTE ? mayPromote(server) : !next.voters().isEmpty();
    if (isValid && mayChange() && propose(next)) {
      changeTicket = ticket;
    } else {
      ensureEntryInTerm(); // so that a retry can succeed
      core.ready.decisions.put(ticket, new Decision.Refused());
    }
  }

  /** A voter that lags could stall commits until it has caught up (§4.2.1). */
  private boolean mayPromote(int server) {
    Configuration current = log.configuration();
    return current.isVoter(server)
        || (current.learners().contains(server)
            && progressOf(server).matchIndex >= core.commitIndex);
  }

  /**
   * Two changes in progress could have disjoint majorities (§4.1). The other one may even be in a
   * deposed leader's log, and only a commit in our term ensures that it can never take effect.
   */
  private boolean mayChange() {
    return log.configurationIndex() <= core.commitIndex && hasCommittedInTerm();
  }

  private boolean hasCommittedInTerm() {
    return log.termAt(core.commitIndex) == core.currentTerm;
  }

  /** Lab 3 forbids a no-op after every election, so we append one only when it is needed. */
  private void ensureEntryInTerm() {
    if (log.lastTerm() < core.currentTerm) {
      propose(new NoOp());
    }
  }

  // ---- Ticks and replies

  void checkDeadlines() {
    if (transfer != null && core.now >= transfer.deadline) {
      transfer = null;
    }
    // CheckQuorum (§6.2). While we send heartbeats, anyone who hears them refuses pre-votes.
    if (!isTrueOfMajority(follower -> core.now - follower.heardAt < QUORUM_TICKS)) {
      core.becomeFollower();
    }
  }

  void onReply(Ready.Call call, Reply reply) {
    Progress follower = progressOf(call.to());
    switch (call.request()) {
      case AppendEntries request when reply instanceof AppendReply answer && !answer.success() ->
          follower.onRejected(request.prevLogIndex(), answer.conflictIndex());
      case AppendEntries request -> follower.onAccepted(request.lastIndex());
      case InstallSnapshot request -> follower.onAccepted(request.lastIncludedIndex());
      case RequestVote _, TimeoutNow _ -> {
        return;
      }
    }
    // Even a rejection shows that the follower was still in our term.
    follower.lastAnswered = Math.max(follower.lastAnswered, call.sequence());
    follower.heardAt = core.now;
    boolean isTarget = transfer != null && transfer.target == call.to();
    if (isTarget && follower.matchIndex == log.lastIndex()) {
      core.ready.calls.add(new Ready.Call(call.to(), new TimeoutNow(core.currentTerm), 0));
    }
  }

  /** We count in favor, but only if we are a voter: a leader may be removing itself (§4.2.2). */
  private boolean isTrueOfMajority(Predicate<Progress> condition) {
    return log.configuration()
        .hasMajority(voter -> voter == core.me || condition.test(progressOf(voter)));
  }

  // ---- Consequences

  void advance() {
    // Reads wait for a commit in this term, and so does our own removal by an earlier term.
    if (!reads.isEmpty() || !log.configuration().isVoter(core.me)) {
      ensureEntryInTerm();
    }
    commit();
    confirmReads();
    for (int member : log.configuration().members()) {
      if (member != core.me) {
        replicateTo(member);
      }
    }
    if (log.configurationIndex() <= core.commitIndex) {
      finishChange(new Decision.Committed(core.commitIndex));
      if (!log.configuration().isVoter(core.me)) {
        core.becomeFollower();
      }
    }
  }

  /** Counting replicas is safe only for an entry from this term (§3.6.2). */
  private void commit() {
    int index =
        log.configuration()
            .majorityValue(
                voter -> voter == core.me ? log.lastIndex() : progressOf(voter).matchIndex);
    if (index > core.commitIndex && log.termAt(index) == core.currentTerm) {
      core.commitThrough(index);
    }
  }

  /**
   * ReadIndex (§6.4). A commit in this term shows that commitIndex covers all earlier terms, and a
   * majority's fresh replies show that no later term had a leader when the read arrived.
   */
  private void confirmReads() {
    while (!reads.isEmpty() && hasCommittedInTerm() && isConfirmed(reads.getFirst())) {
      core.ready.decisions.put(
          reads.removeFirst().ticket, new Decision.Committed(core.commitIndex));
    }
  }

  private boolean isConfirmed(Read read) {
    return isTrueOfMajority(follower -> follower.lastAnswered >= read.firstSequence);
  }

  /**
   * A heartbeat carries whatever the follower lacks, so it also retries a lost request. A large
   * batch is retried only after an empty heartbeat has been answered, because copies of it would
   * queue up at a slow follower faster than it can handle them.
   */
  private void replicateTo(int member) {
    Progress follower = progressOf(member);
    int backlog = log.lastIndex() + 1 - follower.nextIndex;
    boolean isProbe = backlog > MAX_RETRIED_ENTRIES && follower.isAwaitingReply();
    boolean hasWork =
        backlog > 0 || (!reads.isEmpty() && follower.lastSent < reads.getLast().firstSequence);
    if (core.now >= follower.heartbeatDue || (hasWork && !follower.isAwaitingReply())) {
      follower.heartbeatDue = core.now + Core.HEARTBEAT_TICKS;
      follower.lastSent = nextSequence++;
      if (hasWork && !isProbe) {
        follower.lastAwaited = follower.lastSent;
      }
      Request request = requestAfter(follower.nextIndex - 1, isProbe ? 0 : MAX_BATCH);
      core.ready.calls.add(new Ready.Call(member, request, follower.lastSent));
    }
  }

  private Request requestAfter(int index, int maxEntries) {
    Log.Base base = log.base();
    int term = core.currentTerm;
    return index < base.index()
        ? new InstallSnapshot(term, base.index(), base.term(), base.configuration(), log.snapshot())
        : new AppendEntries(
            term, index, log.termAt(index), log.after(index, maxEntries), core.commitIndex);
  }

  private void finishChange(Decision decision) {
    if (changeTicket != null) {
      core.ready.decisions.put(changeTicket, decision);
      changeTicket = null;
    }
  }

  /** Fails everything that is still pending, because this server is stepping down. */
  void end() {
    reads.forEach(read -> core.ready.decisions.put(read.ticket, new Decision.NotLeader()));
    finishChange(new Decision.NotLeader());
    core.ready.hasLostLeadership = true;
  }
}
