package labkit.explain.code;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Act;
import labkit.explain.code.Moments.Moment;
import labkit.explain.code.Moments.Point;

/**
 * Finds how far a command has got on its way from start() to the apply channels, and so whose turn
 * it was to act. This is for a failure that says only that the command did not arrive.
 *
 * @param moments newest first
 */
record Standstill(List<Moment> moments) {

  /** An act that has held up the command. The actor is the first of the servers, if any. */
  record Turn(Act act, List<Integer> servers) {
    Turn(Act act, Integer... servers) {
      this(act, List.of(servers));
    }
  }

  /** No server has accepted the command. */
  List<Turn> beforeStart() {
    return List.of(
        at(Point.LEADERSHIP)
            .findFirst()
            .map(it -> new Turn(Act.REJECTED_COMMAND, it.server()))
            .orElseGet(() -> new Turn(Act.DID_NOT_ELECT)));
  }

  /** Follows the last command that a leader has accepted. */
  List<Turn> afterStart() {
    Moment accepted = at(Point.ACCEPTANCE).findFirst().orElse(null);
    if (accepted == null) {
      return beforeStart();
    }
    int leader = accepted.server();
    Standstill later =
        new Standstill(moments.stream().takeWhile(it -> it.nanos() >= accepted.nanos()).toList());
    List<Integer> reached =
        later.withPeer(Point.RAFT_HANDLER, leader).map(Moment::server).distinct().toList();
    if (reached.isEmpty()) {
      return List.of(new Turn(Act.DID_NOT_SEND, leader));
    }
    boolean isCommitted = later.hasApplied(leader);
    return reached.stream()
        .filter(it -> !later.hasApplied(it))
        .map(it -> isCommitted ? later.behind(it, leader) : later.unstored(it, leader))
        .filter(it -> !it.isEmpty())
        .findFirst()
        .orElseGet(() -> isCommitted ? List.of() : later.uncommitted(leader));
  }

  /** The follower has not applied what its leader has. */
  List<Turn> behind(int follower, int leader) {
    return isRejecting(follower, leader)
        ? rejection(follower, leader)
        : List.of(
            new Turn(Act.DID_NOT_APPLY, follower, leader), new Turn(Act.SENT, leader, follower));
  }

  private List<Turn> unstored(int follower, int leader) {
    if (isRejecting(follower, leader)) {
      return rejection(follower, leader);
    }
    // The kit may be unable to tell which requests carry entries.
    boolean hasSentNoEntries =
        Stream.of(Point.APPEND_HANDLER, Point.INSTALL_HANDLER)
                .flatMap(it -> withPeer(it, leader))
                .anyMatch(it -> it.server() == follower)
            && withPeer(Point.ENTRIES_HANDLER, leader).findAny().isEmpty();
    return hasSentNoEntries ? List.of(new Turn(Act.DID_NOT_ADVANCE, leader, follower)) : List.of();
  }

  /** Either may be at fault: the follower for its answer, or the leader for what it sends next. */
  private static List<Turn> rejection(int follower, int leader) {
    return List.of(
        new Turn(Act.ANSWERED_LEADER, follower, leader),
        new Turn(Act.DID_NOT_ADVANCE, leader, follower));
  }

  private List<Turn> uncommitted(int leader) {
    Optional<Turn> challenge =
        at(Point.VOTE_HANDLER)
            .filter(it -> it.server() == leader)
            .findFirst()
            .map(it -> new Turn(Act.TIMED_OUT, it.peer(), leader));
    return Stream.concat(Stream.of(new Turn(Act.DID_NOT_COMMIT, leader)), challenge.stream())
        .toList();
  }

  /** Whether its last answer to the leader was a rejection. */
  boolean isRejecting(int follower, int leader) {
    Optional<Long> rejected =
        Stream.of(Point.REJECTING_HANDLER, Point.ONE_WAY_REJECTION)
            .flatMap(it -> lastTime(it, follower, leader).stream())
            .findFirst();
    return rejected.isPresent()
        && Stream.of(Point.APPEND_HANDLER, Point.ONE_WAY_REPLY)
            .map(it -> lastTime(it, follower, leader))
            .anyMatch(rejected::equals);
  }

  private Optional<Long> lastTime(Point point, int server, int peer) {
    return withPeer(point, peer).filter(it -> it.server() == server).map(Moment::nanos).findFirst();
  }

  private boolean hasApplied(int server) {
    return at(Point.ENTRY).anyMatch(it -> it.server() == server);
  }

  private Stream<Moment> withPeer(Point point, int peer) {
    return at(point).filter(it -> it.peer() == peer);
  }

  private Stream<Moment> at(Point point) {
    return moments.stream().filter(it -> it.point() == point);
  }
}
