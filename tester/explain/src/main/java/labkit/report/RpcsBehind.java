package labkit.report;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.RuleId;
import labkit.events.Violation;
import labkit.index.Rpc;
import labkit.timeline.Timeline;

/** Finds the RPCs that led to a failure's cause. */
public final class RpcsBehind {
  private RpcsBehind() {}

  public static Set<Rpc> of(Timeline timeline, Cause cause) {
    return switch (cause.kind()) {
      case VIOLATION -> violation(timeline, cause.violation().orElseThrow());
      case DEADLOCK -> deadlock(timeline, cause.servers());
      case EXCEPTION -> exception(timeline, cause.event().orElseThrow());
      case NOT_LINEARIZABLE, CONFLICT, APPLIED_ENTRY -> Set.of();
    };
  }

  /** Starts from the servers' events at the moments when it began and was detected. */
  private static Set<Rpc> violation(Timeline timeline, Violation violation) {
    Set<Rpc> messages = new LinkedHashSet<>();
    for (RecordedEvent entry : timeline.entries()) {
      if ((entry.nanos() == violation.nanos() || entry.nanos() == violation.sinceNanos())
          && entry.event().laneServer().filter(violation.servers()::contains).isPresent()) {
        // A suspicion is often raised by a timeout, and the RPCs at that moment are unrelated.
        timeline
            .rpcOf(entry.event())
            .filter(_ -> !(entry.event() instanceof Event.Lost))
            .filter(
                it -> violation.isSure() || it.isRejected() || isTriggeringReply(violation, entry))
            .ifPresent(it -> collectCauses(timeline, violation, it, messages));
        rpcAnnouncingCommit(timeline, entry).ifPresent(messages::add);
      }
    }
    return messages;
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

  /** The first unanswered call between each pair of servers in the cycle. */
  static Set<Rpc> deadlock(Timeline timeline, List<Integer> cycle) {
    Set<List<Integer>> pairs = new HashSet<>();
    return unanswered(timeline)
        .filter(
            it -> it.from().server().filter(cycle::contains).isPresent() && cycle.contains(it.to()))
        .filter(it -> pairs.add(List.of(it.from().number(), it.to())))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** The request, if a handler has thrown the exception. */
  private static Set<Rpc> exception(Timeline timeline, RecordedEvent entry) {
    Event.Threw threw = (Event.Threw) entry.event();
    return unanswered(timeline)
        .filter(it -> threw.isInHandler() && it.to() == threw.server())
        .filter(it -> it.delivered().orElseThrow().nanos() <= entry.nanos())
        .reduce((_, later) -> later)
        .map(Set::of)
        .orElse(Set.of());
  }

  private static Stream<Rpc> unanswered(Timeline timeline) {
    return timeline.rpcs().stream()
        .filter(it -> it.delivered().isPresent() && it.answered().isEmpty());
  }
}
