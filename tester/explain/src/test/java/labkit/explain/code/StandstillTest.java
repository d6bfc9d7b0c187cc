package labkit.explain.code;

import static labkit.explain.code.Moments.NO_PEER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.events.Act;
import labkit.explain.code.Moments.Moment;
import labkit.explain.code.Moments.Point;
import labkit.explain.code.Standstill.Turn;
import org.junit.jupiter.api.Test;

/** S0 is the leader in each of these runs. */
class StandstillTest {

  private final List<Moment> moments = new ArrayList<>();
  private long nanos;

  private void add(int server, int peer, Point... points) {
    nanos++;
    for (Point point : points) {
      moments.addFirst(new Moment(point, server, peer, nanos, "", 0, 0, null, Optional.empty()));
    }
  }

  private void answer(int follower, Point how) {
    add(follower, 0, Point.RAFT_HANDLER, Point.APPEND_HANDLER, how);
  }

  private List<Turn> turns() {
    return new Standstill(moments).afterStart();
  }

  @Test
  void followsACommandFromTheElectionToTheLastFollower() {
    assertThat(turns()).containsExactly(new Turn(Act.DID_NOT_ELECT));

    add(0, NO_PEER, Point.LEADERSHIP);
    assertThat(turns()).containsExactly(new Turn(Act.REJECTED_COMMAND, 0));

    answer(1, Point.ENTRIES_HANDLER); // for an earlier command
    add(0, NO_PEER, Point.ACCEPTANCE);
    assertThat(turns()).containsExactly(new Turn(Act.DID_NOT_SEND, 0));

    answer(1, Point.APPEND_HANDLER);
    assertThat(turns()).containsExactly(new Turn(Act.DID_NOT_ADVANCE, 0, 1));

    answer(1, Point.REJECTING_HANDLER);
    assertThat(turns())
        .containsExactly(new Turn(Act.ANSWERED_LEADER, 1, 0), new Turn(Act.DID_NOT_ADVANCE, 0, 1));

    answer(1, Point.ENTRIES_HANDLER);
    answer(2, Point.ENTRIES_HANDLER);
    assertThat(turns()).containsExactly(new Turn(Act.DID_NOT_COMMIT, 0));

    add(0, NO_PEER, Point.ENTRY);
    add(2, NO_PEER, Point.ENTRY);
    assertThat(turns()).startsWith(new Turn(Act.DID_NOT_APPLY, 1, 0));

    add(1, NO_PEER, Point.ENTRY);
    assertThat(turns()).isEmpty();
  }

  @Test
  void blamesALeaderThatSendsOnlySnapshots() {
    add(0, NO_PEER, Point.ACCEPTANCE);
    add(1, 0, Point.RAFT_HANDLER, Point.INSTALL_HANDLER);

    assertThat(turns()).containsExactly(new Turn(Act.DID_NOT_ADVANCE, 0, 1));
  }

  @Test
  void findsARejectionThatTravelsAsARequest() {
    add(0, NO_PEER, Point.ACCEPTANCE);
    answer(1, Point.ENTRIES_HANDLER);
    add(1, 0, Point.ONE_WAY_REPLY, Point.ONE_WAY_REJECTION);

    assertThat(turns()).startsWith(new Turn(Act.ANSWERED_LEADER, 1, 0));
  }

  @Test
  void alsoNamesTheCandidateThatCutTheLeadersTermShort() {
    add(0, NO_PEER, Point.ACCEPTANCE);
    answer(1, Point.ENTRIES_HANDLER);
    add(0, 2, Point.VOTE_HANDLER);

    assertThat(turns())
        .containsExactly(new Turn(Act.DID_NOT_COMMIT, 0), new Turn(Act.TIMED_OUT, 2, 0));
  }
}
