package labkit.monitors.facts;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import labkit.events.Event;
import labkit.events.ServerId;
import labkit.monitors.facts.Monitor.ServerTerm;
import labkit.timeline.SavedSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * What is known for sure about a server. A reply is recorded only after its handler has released
 * the lock, so its contents were true at some time since the delivery of the request.
 */
public final class ServerFacts {

  /** Its {@link ServerId}. */
  public final int id;

  // ---- Starts and crashes

  /** How often it has started. */
  public int starts;

  public boolean isUp;

  /** The events of its last start and its last crash, and the time of that start. */
  public long startedAt = -1;

  public long crashedAt = -1;
  public long startedNanos;

  /** The first event of a leader's entries that it has accepted since its start; -1 if none. */
  public long acceptedAt = -1;

  // ---- Terms

  /** The highest term in its messages: ever, before its last start, and in replies since then. */
  public int termShown;

  public int termBeforeStart;
  int termAnswered;

  /** The terms for which it has asked for votes since its start. */
  public final Set<Integer> campaigns = new HashSet<>();

  /** By term: the servers whose votes have reached it. */
  final Map<Integer, Set<Integer>> votes = new HashMap<>();

  /** By candidate and term: the first request for its vote, also before a restart. */
  final Map<ServerTerm, RaftExchange> voteRequests = new HashMap<>();

  /** The last vote that arrived too late for its election; null if none did. */
  public @Nullable LateVote lateVote;

  // ---- What it saves

  /** The number of saves, and of those before its last start. */
  public int saves;

  public int savesBeforeStart;

  /** The number of saves that certainly came before its last message with a term. */
  int savesWhenShown;

  /**
   * Whether its disk may have had a newer term at its start than its messages showed, because it
   * had just begun an election.
   */
  public boolean mayHaveSavedMore;

  /**
   * The number of saves when it last acknowledged entries and had saved nothing since they came.
   */
  int savesWhenUnsaved = -1;

  /** Whether its last crash may have cost it entries that it had acknowledged. */
  private boolean mayHaveLostEntries;

  /** The sizes of the state and of the snapshot that it found at its start; 0 if none. */
  private int foundBytes;

  private int foundSnapshotBytes;

  /** What it has saved last, and what before that. */
  public SavedState saved = SavedState.NONE;

  public SavedState savedBefore = SavedState.NONE;

  /** By term: the number of saves when it first heard of the term since its start. */
  public final Map<Integer, Integer> savesWhenHeard = new HashMap<>();

  // ---- Its log

  public final KnownLog log = new KnownLog();

  /** Requests of leaders that were delivered and are not answered yet. */
  public final Set<RaftExchange> pending = new LinkedHashSet<>();

  /** The last snapshot that a leader has sent it; null if none did. */
  public @Nullable RaftExchange lastSnapshot;

  /** The number of messages from leaders, and the highest term of any. */
  public int leadersMessages;

  public int leadersTerm;

  /** The highest term of which a leader has sent it entries, and the last one of that term. */
  int ownTerm;

  int ownLast;

  /** An upper limit for the length of its log; valid only if isLongestKnown. */
  public int longest;

  public boolean isLongestKnown = true;
  int longestOfTerm;

  /**
   * What was known of its log before this event may not be what it has, if it is faulty: it has
   * taken a message that ended before its log did. The rest must stay, or go if there was a
   * conflict.
   */
  public long inDoubtBefore = -1;

  /** The last index of that message. */
  public int inDoubtFrom;

  // ---- What it may regard as committed, and what it has applied

  /** The last entry that it may regard as committed. */
  public int justified;

  public final AnnouncedCommits followed = new AnnouncedCommits();

  /** The last entry that any snapshot of a leader covers. */
  public int covered;

  /** The last entry that it has applied since its start, and ever. */
  public int applied;

  public int appliedEver;

  /** The last entry that it has applied, or that the snapshot covers with which it has started. */
  private int reached;

  /** What its newest saved snapshot covers, as far as that is certain. */
  public final SavedSnapshot snapshot = new SavedSnapshot();

  // ---- As a leader

  /** The last term that it has led since its start. */
  public Leadership leads = new Leadership(-1);

  /** By follower: the last entry that it has sent to it since its start. */
  public final Map<Integer, Integer> offered = new HashMap<>();

  /** A vote of an earlier term that arrived in a later one. */
  public record LateVote(int voter, int term, int cameIn) {}

  ServerFacts(int id) {
    this.id = id;
  }

  void started(long event, long nanos) {
    starts++;
    startedAt = event;
    startedNanos = nanos;
    isUp = true;
    termBeforeStart = termShown;
    termAnswered = 0;
    campaigns.clear();
    savesBeforeStart = saves;
    mayHaveSavedMore = saves > savesWhenShown;
    justified = Math.max(justified, covered); // may have saved that snapshot
    savesWhenHeard.clear();
    foundBytes = 0;
    foundSnapshotBytes = 0;
    pending.clear();
    followed.forget();
    applied = 0;
    reached = snapshot.index();
    snapshot.started();
    acceptedAt = -1;
    leads = new Leadership(-1);
    offered.clear();
  }

  void crashed(long event) {
    justified = justifiedByNow(); // it may have taken and saved what it did not answer
    mayHaveLostEntries = saves == savesWhenUnsaved;
    isUp = false;
    crashedAt = event;
    log.forgetOwn();
  }

  /** Whether no message has brought it this entry, which the leader of the term has made. */
  boolean lacksOwn(int term, int index) {
    return index > covered && (term > ownTerm || (term == ownTerm && index > ownLast));
  }

  /**
   * Whether it has applied no more than a message brought that ended before its log did: it has
   * probably removed the rest, which it had acknowledged.
   */
  public boolean hasStoppedAfterOldMessage() {
    return inDoubtBefore >= 0 && inDoubtFrom == applied && log.last() > applied;
  }

  public void found(Event.Found found) {
    foundBytes = found.stateBytes();
    foundSnapshotBytes = found.snapshotBytes();
  }

  public boolean hasFoundSnapshot() {
    return foundSnapshotBytes != 0;
  }

  /**
   * Whether it certainly still has the log that it had before its last restart: it had saved what
   * it had acknowledged, and has saved a state since that is no smaller.
   */
  public boolean hasKeptItsLog() {
    int savedBytes = saves > savesBeforeStart ? saved.stateBytes() : 0;
    return !mayHaveLostEntries && foundBytes > 0 && savedBytes + SavedState.FEW_BYTES >= foundBytes;
  }

  /** The highest index that a snapshot on its disk can cover, its own or a leader's. */
  public int reachedEver() {
    return Math.max(appliedEver, covered);
  }

  public boolean isRestarted() {
    return starts > 1;
  }

  /** The servers that have voted for it in a term, including itself. */
  public Set<Integer> votesWithItsOwn(int term) {
    Set<Integer> all = new TreeSet<>(votes.getOrDefault(term, Set.of()));
    all.add(id);
    return all;
  }

  /** Whether a request that it sends is the first of an election. */
  public boolean beginsElection(RaftExchange rpc) {
    return rpc.isVote() && !campaigns.contains(rpc.term);
  }

  /** It leads a term, perhaps since earlier. */
  public void beginsToLead(int term) {
    if (term > leads.term) {
      leads = new Leadership(term);
    }
  }

  /** Whether it has led the last term that its messages show. */
  public boolean isLeader() {
    return leads.term == termShown;
  }

  public void applies(int index) {
    if (applied == 0) {
      snapshot.isFollowedBy(index);
    }
    reaches(index);
  }

  public void appliesSnapshot(int end) {
    snapshot.installed(end);
    reaches(end);
  }

  /** The server has applied everything up to {@code index}. */
  void reaches(int index) {
    applied = index;
    reached = index;
    appliedEver = Math.max(appliedEver, index);
    justified = Math.max(justified, index);
  }

  /** It saves its state. See {@link SavedSnapshot#saved} for {@code made}. */
  public void saved(Event.Saved event, Map<Integer, Integer> made) {
    saves++;
    savedBefore = saved;
    saved = SavedState.of(event);
    snapshot.saved(event, reached, made);
  }

  /** The end of the last snapshot that a leader has sent it and that it had to install; or 0. */
  public int installed() {
    return lastSnapshot != null && lastSnapshot.bringsNew ? lastSnapshot.last : 0;
  }

  /** Whether that snapshot has come since its start. */
  public boolean isInstalledNow() {
    return lastSnapshot != null && lastSnapshot.receiverStarts == starts;
  }

  /** It has accepted a leader's entries, and learned which are committed. */
  void accepts(RaftExchange append) {
    justified = Math.max(justified, followed.accepts(append));
  }

  /** The last entry that it may regard as committed if it has accepted all pending requests. */
  public int justifiedByNow() {
    int most = justified;
    for (RaftExchange rpc : pending) {
      if (rpc.isSnapshot()) {
        most = Math.max(most, rpc.last < 0 ? Integer.MAX_VALUE : rpc.last);
      }
    }
    List<RaftExchange> appends =
        pending.stream().filter(rpc -> rpc.isAppend() && !rpc.comesTooLate()).toList();
    return Math.max(most, followed.committedWith(appends));
  }

  @Override
  public String toString() {
    return "S" + id;
  }
}
