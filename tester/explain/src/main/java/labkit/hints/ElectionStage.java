package labkit.hints;

import static labkit.hints.Holdup.MILLISECOND;
import static labkit.hints.Holdup.SECOND;
import static labkit.hints.Holdup.seconds;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import labkit.events.Assumption;
import labkit.events.Plurals;
import labkit.events.ViolationKind;
import labkit.hints.Elections.Campaign;
import labkit.monitors.facts.ClusterFacts;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.MessagePart;
import labkit.monitors.facts.ServerFacts;

/** Finds how far the elections get in a group that has no leader (§5.2). */
final class ElectionStage {

  /** Longer than any election timeout that the assignment allows. */
  private static final long MAX_QUIET_NANOS = 2 * SECOND;

  /** Longer than a candidate takes to send its requests, or to count a vote. */
  private static final long GRACE_NANOS = 100 * MILLISECOND;

  private static final long TIE_NANOS = 10 * MILLISECOND;
  private static final int MIN_REPEATS = 2;

  private final RaftProgress raft;
  private final Elections elections;
  private final PreVotes preVotes;
  private final ClusterFacts facts;
  private final long nowNanos;
  private final List<ServerFacts> able;
  private final long sinceNanos;

  /** The campaigns since there last was a leader, except any that has only just begun. */
  private final List<Campaign> campaigns;

  ElectionStage(RaftProgress raft, Elections elections, PreVotes preVotes, long nowNanos) {
    this.preVotes = preVotes;
    this.raft = raft;
    this.elections = elections;
    this.nowNanos = nowNanos;
    facts = raft.facts();
    able = raft.able(nowNanos);
    int lastLedTerm = raft.termsLedBy(able).mapToInt(it -> it.number).reduce(0, Math::max);
    sinceNanos = raft.leaderlessSinceNanos(able);
    campaigns =
        elections.campaignsByTerm.tailMap(lastLedTerm, false).values().stream()
            .flatMap(term -> term.values().stream())
            .filter(it -> it.sinceNanos >= sinceNanos && nowNanos - it.sinceNanos > GRACE_NANOS)
            .toList();
  }

  Optional<Holdup> find() {
    if (able.isEmpty() || nowNanos - sinceNanos < MAX_QUIET_NANOS) {
      return Optional.empty();
    }
    if (!raft.isSilenceAClue()) { // but the denials that the kit has seen still are
      return loneLoser();
    }
    return Optional.of(
        ownFault()
            .or(this::noElection)
            .or(this::needlessDenials)
            .or(this::deniedPreVotes)
            .or(this::loneLoser)
            .orElseGet(this::failedElections));
  }

  private Optional<Holdup> noElection() {
    long quietSince = Math.max(sinceNanos, elections.lastRpcNanos);
    if (nowNanos - quietSince < MAX_QUIET_NANOS) {
      return Optional.empty();
    }
    Evidence evidence =
        Evidence.of(ViolationKind.NO_ELECTION)
            .since(quietSince)
            .because(
                "nothing has come from %s for %s; by getState(), the terms are %s",
                names(able.stream().map(it -> it.id).toList()),
                seconds(nowNanos - quietSince),
                raft.describeObservedTerms(able));
    return Optional.of(Holdup.inRaft(able.getFirst().id, evidence));
  }

  /** A step that a candidate left out. */
  private Optional<Holdup> ownFault() {
    boolean allVote = facts.assumes(Assumption.FIXED_MEMBERSHIP);
    return latest(
            it -> allVote && it.wonNanos > 0 && hadTimeToLead(it),
            ViolationKind.WON_WITHOUT_LEADING)
        .or(() -> latest(it -> it.repeats >= MIN_REPEATS, ViolationKind.ELECTION_WITHOUT_NEW_TERM))
        .or(() -> latest(it -> allVote && skipsVoter(it), ViolationKind.SKIPPED_VOTERS));
  }

  private boolean hadTimeToLead(Campaign won) {
    return nowNanos - won.wonNanos > GRACE_NANOS
        && campaigns.stream()
            .noneMatch(it ->
                it.request.term > won.request.term && it.sinceNanos - won.wonNanos < GRACE_NANOS);
  }

  private boolean skipsVoter(Campaign campaign) {
    return able.stream()
        .anyMatch(it -> it.id != campaign.request.from && !campaign.asked.contains(it.id));
  }

  private Optional<Holdup> latest(Predicate<Campaign> filter, ViolationKind kind) {
    return campaigns.reversed().stream()
        .filter(filter)
        .findFirst()
        .map(it ->
            Holdup.inRaft(
                it.request.from,
                Evidence.of(kind, facts.server(it.request.from), it.request.term)
                    .since(it.sinceNanos)
                    .because("%s", describe(it))));
  }

  private Optional<Holdup> needlessDenials() {
    for (ServerFacts voter : able) {
      List<Campaign> denied =
          campaigns.stream()
              .filter(it -> it.deniedDespiteLog.contains(voter.id))
              .filter(it -> !elections.hasVoted(voter.id, it.request.term))
              .toList();
      if (denied.size() >= MIN_REPEATS) {
        return Optional.of(
            Holdup.withoutThreads(
                Evidence.of(ViolationKind.VOTE_DENIED_WITHOUT_REASON, voter)
                    .involving(voter.id)
                    .since(denied.getFirst().sinceNanos)
                    .because(
                        "it denied %d whose logs are at least as up to date, most recently S%d in term %d",
                        denied.size(),
                        denied.getLast().request.from,
                        denied.getLast().request.term)));
      }
    }
    return Optional.empty();
  }

  private Optional<Holdup> deniedPreVotes() {
    return campaigns.isEmpty() ? preVotes.find(sinceNanos) : Optional.empty();
  }

  /** One server keeps losing, and a voter that might win never campaigns. */
  private Optional<Holdup> loneLoser() {
    if (campaigns.isEmpty() || !facts.canRead(MessagePart.VOTES)) {
      return Optional.empty();
    }
    Campaign last = campaigns.getLast();
    List<Campaign> lost =
        campaigns.reversed().stream()
            .takeWhile(it ->
                it.request.from == last.request.from && it.wonNanos == 0 && !it.denied.isEmpty())
            .toList();
    if (lost.size() <= MIN_REPEATS || nowNanos - last.sinceNanos > MAX_QUIET_NANOS) {
      return Optional.empty();
    }
    int voter = last.denied.iterator().next();
    return Optional.of(
        Holdup.inRaft(
            voter,
            Evidence.of(ViolationKind.ENDLESS_ELECTIONS)
                .since(lost.getLast().sinceNanos)
                .because(
                    "S%d has lost %d in a row, while S%d, which denied its vote, started none; perhaps each request resets its timer",
                    last.request.from, lost.size(), voter)));
  }

  private Holdup failedElections() {
    Collection<List<Campaign>> terms =
        campaigns.stream().collect(Collectors.groupingBy(it -> it.request.term)).values();
    long ties = terms.stream().filter(ElectionStage::isTie).count();
    boolean areTied = ties > MIN_REPEATS && 2 * ties > terms.size();
    Evidence evidence =
        Evidence.of(
                areTied ? ViolationKind.SIMULTANEOUS_ELECTIONS : ViolationKind.ENDLESS_ELECTIONS)
            .since(sinceNanos)
            .because("there has been no leader for %s", seconds(nowNanos - sinceNanos));
    Holdup holdup = Holdup.withoutThreads(evidence);
    if (!campaigns.isEmpty()) {
      long spanNanos = nowNanos - campaigns.getFirst().sinceNanos;
      holdup.plus(
          "the last %s had %s, %d with two candidates that began within 10 ms"
              .formatted(seconds(spanNanos), Plurals.of(terms.size(), "term", "terms"), ties));
      holdup.plus(
          "in term %d, %s"
              .formatted(campaigns.getLast().request.term, describe(campaigns.getLast())));
    }
    return holdup;
  }

  private static boolean isTie(List<Campaign> rivals) {
    List<Long> starts = rivals.stream().map(it -> it.sinceNanos).sorted().toList();
    return starts.size() > 1 && starts.get(1) - starts.getFirst() < TIE_NANOS;
  }

  private String describe(Campaign campaign) {
    if (!facts.canRead(MessagePart.VOTES)) {
      return "S%d asked %s; the kit has seen no reply that it can read"
          .formatted(campaign.request.from, names(campaign.asked));
    }
    return "S%d asked %s; granted by %s, denied by %s"
        .formatted(
            campaign.request.from,
            names(campaign.asked),
            names(campaign.granted),
            names(campaign.denied));
  }

  private static String names(Collection<Integer> servers) {
    return servers.isEmpty()
        ? "nobody"
        : servers.stream().map(id -> "S" + id).collect(Collectors.joining(", "));
  }
}
