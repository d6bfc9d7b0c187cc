package raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * What the labs' tests do not notice: when the reference begins an election or sends entries again,
 * and a cluster of one.
 */
@Timeout(60) // seconds; for a reply or a message that never comes
final class KitRaftPaperTest {

  // Figure 2, followers: "If election timeout elapses without [...] granting vote to candidate:
  // convert to candidate."
  @Test
  void onlyAGrantedVoteHoldsUpAnElection() {
    assertThat(ticksAfter(new RequestVoteArgs(2, 1, 1, 1)))
        .isGreaterThanOrEqualTo(Ticker.MIN_ELECTION_TICKS);
    // This candidate lacks the peer's entry.
    assertThat(ticksAfter(new RequestVoteArgs(2, 1, 0, 0)))
        .isLessThanOrEqualTo(Ticker.MIN_ELECTION_TICKS);
  }

  /** How long a peer with one entry waits that is asked for its vote when its time is nearly up. */
  private static int ticksAfter(RequestVoteArgs request) {
    try (KitOnePeer peer = new KitOnePeer(3)) {
      List<LogEntry> entries = KitOnePeer.entries(1, 1);
      peer.raft.appendEntries(new AppendEntriesArgs(1, 1, 0, 0, entries, 0));
      peer.ticks(Ticker.MIN_ELECTION_TICKS - 1);
      peer.raft.requestVote(request);
      return peer.timeOut();
    }
  }

  @Test
  void aServerThatIsAloneLeadsAndCommitsAtOnce() throws InterruptedException {
    try (KitOnePeer peer = new KitOnePeer(1)) {
      peer.timeOut();
      assertThat(peer.raft.start("1@1")).isEqualTo(new StartResult(1, 1, true));
      assertThat(peer.applyChannel.receive()).contains(new ApplyMsg.Command("1@1", 1));
    }
  }

  // §5.3: "the leader retries AppendEntries RPCs indefinitely".

  @Test
  void entriesGatherWhileOthersAreOnTheirWay() throws InterruptedException {
    try (KitOnePeer leader = new KitOnePeer(2).elected()) {
      leader.raft.start("1@1");
      KitPlayedPeer.Request first = leader.others.getFirst().requests.take();
      leader.raft.start("2@1");
      leader.raft.start("3@1");
      first.accept();
      assertThat(leader.others.getFirst().requests.take().args())
          .isEqualTo(new AppendEntriesArgs(1, 0, 1, 1, KitOnePeer.entries(2, 1, 1), 1));
    }
  }

  @Test
  void aRequestThatHangsIsRepeatedAndItsLateReplySendsNothingTwice() throws InterruptedException {
    try (KitOnePeer leader = new KitOnePeer(3).elected()) {
      KitPlayedPeer follower = leader.others.getFirst();
      leader.raft.start("1@1");
      KitPlayedPeer.Request late = follower.requests.take();
      leader.raft.start("2@1");
      leader.ticks(Ticker.HEARTBEAT_TICKS);
      assertThat(follower.requests.take().args().entries()).isEqualTo(KitOnePeer.entries(1, 1, 1));

      late.accept();
      leader.awaitRepliesSeen(1 + 2); // of this follower, and of the other
      leader.raft.start("3@1");
      leader.ticks(Ticker.HEARTBEAT_TICKS);
      assertThat(follower.requests.take().args().entries()).isEqualTo(KitOnePeer.entries(2, 1, 1));
    }
  }

  @Test
  void aLateRefusalDoesNotCount() throws InterruptedException {
    try (KitOnePeer leader = new KitOnePeer(2)) {
      List<LogEntry> entries = KitOnePeer.entries(1, 1, 1, 1, 1);
      leader.raft.appendEntries(new AppendEntriesArgs(1, 1, 0, 0, entries, 0));
      leader.timeOut();
      KitPlayedPeer follower = leader.others.getFirst();
      KitPlayedPeer.Request late = follower.requests.take();
      leader.ticks(Ticker.HEARTBEAT_TICKS);
      follower.requests.take().reply().complete(AppendEntriesReply.conflict(2, 2, 0));
      assertThat(follower.requests.take().args().prevLogIndex()).isEqualTo(1);

      late.reply().complete(AppendEntriesReply.conflict(2, 4, 0)); // when its log was longer
      leader.awaitRepliesSeen(1);
      leader.ticks(Ticker.HEARTBEAT_TICKS);
      assertThat(follower.requests.take().args().prevLogIndex()).isEqualTo(1);
    }
  }

  @Test
  void aSnapshotBeyondWhatWasAppliedIsAnError() {
    try (KitOnePeer peer = new KitOnePeer(3)) {
      assertThatThrownBy(() -> peer.raft.snapshot(4, new byte[0]))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("index 4");
    }
  }
}
