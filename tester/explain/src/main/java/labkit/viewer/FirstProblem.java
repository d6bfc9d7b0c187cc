package labkit.viewer;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.RuleId;
import labkit.events.Violation;
import labkit.index.Lifetime;
import labkit.index.Rpc;
import labkit.report.Cause;
import labkit.timeline.Timeline;

/**
 * The first thing that went wrong in a run, as the timeline highlights it: an invariant violation,
 * a deadlock or an exception.
 *
 * @param detectedNanos later than {@code sinceNanos} if it took time to show, as a stall does
 * @param isSure whether it is certainly a bug, rather than only suspicious
 * @param messages the RPCs that led to it
 */
record FirstProblem(
    long sinceNanos, long detectedNanos, boolean isSure, List<Integer> servers, Set<Rpc> messages) {

  static FirstProblem of(Timeline timeline, Violation violation) {
    // The involved servers' events at the moments when the violation began and was detected.
    List<RecordedEvent> simultaneous =
        timeline.entries().stream()
            .filter(entry ->
                entry.nanos() == violation.nanos() || entry.nanos() == violation.sinceNanos())
            .filter(entry ->
                entry.event().laneServer().filter(violation.servers()::contains).isPresent())
            .toList();
    List<Integer> actors =
        simultaneous.stream().flatMap(entry -> entry.event().laneServer().stream()).toList();
    Set<Rpc> messages = new LinkedHashSet<>();
    for (RecordedEvent entry : simultaneous) {
      // A suspicion is often raised by a timeout, and the RPCs at that moment are unrelated.
      timeline
          .rpcOf(entry.event())
          .filter(_ -> !(entry.event() instanceof Event.Lost))
          .filter(
              rpc -> violation.isSure() || rpc.isRejected() || isTriggeringReply(violation, entry))
          .ifPresent(rpc -> collectCauses(timeline, violation, rpc, messages));
      rpcAnnouncingCommit(timeline, entry).ifPresent(messages::add);
    }
    List<Integer> servers =
        (actors.isEmpty() ? violation.servers() : actors).stream().distinct().toList();
    return new FirstProblem(
        violation.sinceNanos(), violation.nanos(), violation.isSure(), servers, messages);
  }

  /** Whether this event is the arrival of the reply at which a suspected violation began. */
  private static boolean isTriggeringReply(Violation violation, RecordedEvent entry) {
    return violation.sinceNanos() < violation.nanos()
        && entry.nanos() == violation.sinceNanos()
        && entry.event() instanceof Event.Arrived;
  }

  /** Adds the RPC to {@code messages}, with the votes or replication that led up to it. */
  private static void collectCauses(
      Timeline timeline, Violation violation, Rpc rpc, Set<Rpc> messages) {
    messages.add(rpc);
    boolean includesVotes = rpc.request().isRequestVote() || violation.servers().size() > 1;
    boolean isCommit = violation.rule().equals(RuleId.COMMIT_RULE);
    for (Rpc other : timeline.rpcs()) {
      if (other.start.nanos() > violation.nanos()) {
        break;
      }
      if ((includesVotes && isGrantedVote(other, rpc.request().term, violation.servers()))
          || (isCommit && isFirstToReplicate(messages, other, rpc))) {
        messages.add(other);
      }
    }
  }

  /** Whether this is a vote in the given term that one of these servers granted or received. */
  private static boolean isGrantedVote(Rpc rpc, int term, List<Integer> servers) {
    return rpc.request().isRequestVote()
        && rpc.request().term == term
        && rpc.isAccepted()
        && (servers.contains(rpc.from().number()) || servers.contains(rpc.to()));
  }

  /** Whether this RPC was the first to deliver the committed entry to its receiver. */
  private static boolean isFirstToReplicate(Set<Rpc> messages, Rpc rpc, Rpc committing) {
    int commit = committing.request().leaderCommit;
    return rpc.request().isAppend()
        && rpc.request().term == committing.request().term
        && rpc.from().equals(committing.from())
        && commit >= 0
        && rpc.request().lastCoveredIndex() >= commit
        && rpc.isAccepted()
        && messages.stream().noneMatch(known -> known != committing && known.to() == rpc.to());
  }

  /** The RPC that told a server that the entry it is applying was committed. */
  private static Optional<Rpc> rpcAnnouncingCommit(Timeline timeline, RecordedEvent entry) {
    if (!(entry.event() instanceof Event.Applied(int server, int index, Object _))) {
      return Optional.empty();
    }
    return timeline.rpcs().stream()
        .filter(rpc -> rpc.to() == server && rpc.request().leaderCommit >= index)
        .filter(rpc -> rpc.delivered().filter(at -> at.nanos() <= entry.nanos()).isPresent())
        .filter(Rpc::isAccepted)
        .findFirst();
  }

  /**
   * A deadlock, with the unanswered calls between its servers. The last of these calls to arrive
   * completed the cycle.
   */
  static FirstProblem of(Timeline timeline, Event.Warned deadlock) {
    Set<Integer> cycle = new HashSet<>(deadlock.servers());
    Set<Rpc> calls = firstUnansweredCalls(timeline, cycle);
    long cycleNanos =
        calls.stream()
            .mapToLong(rpc -> rpc.delivered().orElseThrow().nanos())
            .max()
            .orElseGet(() -> lastActivityNanos(timeline, cycle));
    return new FirstProblem(cycleNanos, cycleNanos, true, deadlock.servers(), calls);
  }

  /** An uncaught exception and, if a handler threw it, its request. */
  static FirstProblem of(Timeline timeline, Cause.Thrown thrown) {
    int server = thrown.event().server();
    Set<Rpc> request =
        timeline.rpcs().stream()
            .filter(rpc -> thrown.event().isInHandler() && rpc.to() == server)
            .filter(rpc -> rpc.delivered().filter(at -> at.nanos() <= thrown.nanos()).isPresent())
            .filter(rpc -> rpc.answered().isEmpty())
            .reduce((_, later) -> later)
            .map(Set::of)
            .orElse(Set.of());
    return new FirstProblem(thrown.nanos(), thrown.nanos(), true, List.of(server), request);
  }

  /** Each involved server's last restart before the problem. Initial starts do not count. */
  List<RecordedEvent> recentRestarts(Timeline timeline) {
    return servers.stream()
        .flatMap(server ->
            timeline.index.lifetimesOf(server).reversed().stream()
                .filter(Lifetime::isRestart)
                .flatMap(it -> it.start().stream())
                .filter(it -> it.nanos() <= sinceNanos)
                .limit(1))
        .toList();
  }

  /** The first unanswered call between each pair of servers in the cycle. */
  private static Set<Rpc> firstUnansweredCalls(Timeline timeline, Set<Integer> cycle) {
    Set<List<Integer>> pairs = new HashSet<>();
    Set<Rpc> found = new LinkedHashSet<>();
    for (Rpc rpc : timeline.rpcs()) {
      int from = rpc.from().server().orElse(Caller.TESTER);
      boolean isInCycle = cycle.contains(from) && cycle.contains(rpc.to());
      if (isInCycle
          && rpc.delivered().isPresent()
          && rpc.answered().isEmpty()
          && pairs.add(List.of(from, rpc.to()))) {
        found.add(rpc);
      }
    }
    return found;
  }

  private static long lastActivityNanos(Timeline timeline, Set<Integer> cycle) {
    return timeline.untilFailure().stream()
        .filter(entry -> entry.event().isProgress())
        .filter(entry -> entry.event().laneServer().filter(cycle::contains).isPresent())
        .mapToLong(RecordedEvent::nanos)
        .max()
        .orElse(0);
  }
}
