package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Suspicions about when elections begin. */
final class ElectionSuspicions {

  private ElectionSuspicions() {}

  /**
   * A suspicion: one election follows another and nobody leads, though a majority is connected and
   * the network loses nothing (§5.2: election timeouts are random, so that split votes are rare,
   * and much longer than the interval between heartbeats).
   *
   * <p>Does not catch elections while the network is unreliable.
   */
  static final class EndlessElections extends Monitor {

    private static final int MANY_TERMS = 16;
    private static final int MANY_TIES = 4;
    private static final int MANY_TOO_SOON = 5;
    private static final long LONG_NANOS = 5_000_000_000L;
    private static final long TIE_NANOS = 10_000_000;
    private static final long TOO_SOON_NANOS = 60_000_000;

    private static final Pattern FORCED = Pattern.compile("(try )?(campaign|elect) .*");

    private final Map<Integer, Long> heardLeader = new HashMap<>();

    /** By server: when it began its last election, and how many have followed it too soon. */
    private final Map<Integer, Campaigns> campaigns = new HashMap<>();

    private record Campaigns(long lastNanos, int tooSoon) {}

    /** For each term: the candidates, and when each first asked for votes. */
    private final Map<Integer, Map<Integer, Long>> candidates = new HashMap<>();

    /** The servers of the partition that has a majority; empty if there is no partition. */
    private Set<Integer> together = Set.of();

    private final Set<Integer> terms = new HashSet<>();
    private long sinceNanos;

    /** A script makes a server ask for votes, whatever its election timeout is. */
    private boolean isForced;

    private int tooSoon;
    private int ties;

    @Override
    public void event(Event event) {
      switch (event) {
        case Event.Parted(List<List<Integer>> sides) -> {
          together = new HashSet<>(List.of(-1));
          sides.stream().filter(side -> side.size() >= facts.majority()).forEach(together::addAll);
          beginAnew();
        }
        case Event.NetworkSet _, Event.Started _, Event.Crashed _ -> beginAnew();
        case Event.ScriptLine(int _, String text) -> isForced = FORCED.matcher(text).matches();
        default -> {}
      }
    }

    private void beginAnew() {
      terms.clear();
      sinceNanos = facts.nanos();
    }

    @Override
    public void delivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isLeaders()) {
        beginAnew();
        if (rpc.term >= to.termShown) {
          heardLeader.put(to.id, facts.nanos());
        }
      }
    }

    /** It may come from a leader. */
    @Override
    public void unread(ServerFacts from, ServerFacts to) {
      beginAnew();
    }

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (isForced) {
        return;
      }
      if (from.beginsElection(rpc)) {
        lookForStarts(from);
        lookForRepetitions(from);
      }
      boolean isTogether = together.isEmpty() || together.contains(from.id);
      if (!rpc.isVote() || !isTogether) {
        return;
      }
      Map<Integer, Long> ofTerm = candidates.computeIfAbsent(rpc.term, _ -> new HashMap<>());
      if (ofTerm.putIfAbsent(from.id, facts.nanos()) != null) {
        return;
      }
      terms.add(rpc.term);
      countTies(rpc.term, ofTerm);
      if (facts.treatments.contains(Event.Treatment.UNRELIABLE)
          || facts.treatments.contains(Event.Treatment.LONG_REORDERING)) {
        return;
      }
      lookForShortTimeouts(rpc, from);
      if (ties >= MANY_TIES) {
        suspicious(headline(from, ViolationKind.SIMULTANEOUS_ELECTIONS))
            .because(
                "%d times in a row, two started within 10 ms of each other; randomize the"
                    + " election timeout to avoid split votes",
                ties);
      } else if (terms.size() >= MANY_TERMS && facts.nanos() - sinceNanos > LONG_NANOS) {
        suspicious(headline(from, ViolationKind.ENDLESS_ELECTIONS))
            .because(
                "%d elections since %.3f s, although a majority of the servers can communicate",
                terms.size(), sinceNanos / 1e9)
            .since(sinceNanos);
      }
    }

    private void countTies(int term, Map<Integer, Long> ofTerm) {
      if (ofTerm.size() > 1) {
        long first = ofTerm.values().stream().mapToLong(Long::longValue).min().orElseThrow();
        ties = facts.nanos() - first < TIE_NANOS ? ties + 1 : 0;
      } else if (candidates.getOrDefault(term - 1, Map.of()).size() == 1) {
        ties = 0;
      }
    }

    private void lookForStarts(ServerFacts from) {
      long sinceStart = facts.nanos() - from.startedNanos;
      if (from.isRestarted()
          && from.campaigns.isEmpty()
          && sinceStart < TOO_SOON_NANOS
          && facts.size() > 1) {
        suspicious(from, ViolationKind.ELECTION_RIGHT_AFTER_RESTART)
            .because(
                "only %d ms had passed; it must first wait a full election timeout to hear"
                    + " from a leader",
                sinceStart / 1_000_000);
      }
    }

    private void lookForRepetitions(ServerFacts from) {
      Campaigns before = campaigns.getOrDefault(from.id, new Campaigns(-TOO_SOON_NANOS, 0));
      long pauseNanos = facts.nanos() - before.lastNanos;
      int count = pauseNanos < TOO_SOON_NANOS ? before.tooSoon + 1 : 0;
      campaigns.put(from.id, new Campaigns(facts.nanos(), count));
      if (count == MANY_TOO_SOON) {
        suspicious(from, ViolationKind.ELECTIONS_WITHOUT_PAUSE)
            .because(
                "it started one %d ms after the previous one, and has done so %d times in a row",
                pauseNanos / 1_000_000, count);
      }
    }

    private void lookForShortTimeouts(RaftExchange rpc, ServerFacts from) {
      Long heard = heardLeader.get(from.id);
      if (heard == null
          || facts.nanos() - heard >= TOO_SOON_NANOS
          || from.leads.term >= rpc.term - 1) {
        return;
      }
      tooSoon++;
      if (tooSoon >= MANY_TOO_SOON) {
        suspicious(headline(from, ViolationKind.ELECTION_RIGHT_AFTER_HEARTBEAT))
            .because(
                "S%d started one %d ms after a heartbeat, and this has happened %d times;"
                    + " check the election timeout and when it is reset",
                from.id, (facts.nanos() - heard) / 1_000_000, tooSoon);
      }
    }
  }

  /**
   * A suspicion: a server hears no leader, votes for nobody, and begins no election (§5.2: "if a
   * follower receives no communication over a period of time called the election timeout").
   *
   * <p>Does not catch a server that postpones its election because of messages from an outdated
   * leader.
   */
  static final class ElectionDue extends Monitor {

    private static final long LONG_NANOS = 3_000_000_000L;

    /** For each running server: when its election timeout was last restarted. */
    private final Map<Integer, Long> quietSince = new HashMap<>();

    /** The newest term that each server was told of or has begun itself. */
    private final Map<Integer, Integer> knownTerms = new HashMap<>();

    private final Set<Integer> leaders = new HashSet<>();
    private boolean hasAnyLed;
    private boolean areLeadersHeard;

    /** Servers without a Raft hold no elections. */
    private boolean hasRaft;

    @Override
    public void event(Event event) {
      if (hasRaft && facts.hasTimePassed()) {
        facts.servers().forEach(server -> look(server.id));
      }
      switch (event) {
        case Event.Started(int server) -> goesOn(server);
        case Event.Crashed(int server) -> {
          quietSince.remove(server);
          leaders.remove(server);
        }
        case Event.Observed(int server, int term, boolean isLeader) -> {
          hasRaft = true;
          if (term > knownTerms.getOrDefault(server, 0)) { // not from a message: its own election
            knownTerms.put(server, term);
            goesOn(server);
          }
          hasAnyLed |= isLeader;
          if (isLeader ? leaders.add(server) : leaders.remove(server)) {
            goesOn(server);
          }
        }
        case Event.Sent sent when sent.from().kind() == Caller.Kind.SERVER ->
            goesOn(sent.from().number());
        default -> {}
      }
    }

    @Override
    public void delivered(RaftExchange rpc, ServerFacts to) {
      hasRaft = true;
      knownTerms.merge(to.id, rpc.term, Math::max);
      if (rpc.isLeaders()) {
        areLeadersHeard = true;
        goesOn(to.id);
      }
    }

    /** It may come from a leader. */
    @Override
    public void unread(ServerFacts from, ServerFacts to) {
      goesOn(to.id);
    }

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      if (rpc.isGranted()) {
        goesOn(by.id);
      }
    }

    private void goesOn(int server) {
      if (facts.peer(server).isUp || quietSince.containsKey(server)) {
        quietSince.put(server, facts.steadyNanos());
      }
    }

    private void look(int server) {
      Long since = quietSince.get(server);
      boolean isJudged = facts.size() > 1 && (areLeadersHeard || !hasAnyLed);
      if (since != null
          && isJudged
          && !leaders.contains(server)
          && facts.steadyNanos() - since > LONG_NANOS) {
        suspicious(facts.peer(server), ViolationKind.NO_ELECTION)
            .because(
                "it has neither heard from a leader nor granted a vote for %d s",
                LONG_NANOS / 1_000_000_000)
            .since(facts.nanosAt(since));
        goesOn(server);
      }
    }
  }
}
