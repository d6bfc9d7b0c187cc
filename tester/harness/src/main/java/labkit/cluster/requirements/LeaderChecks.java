package labkit.cluster.requirements;

import static labkit.events.LogLine.shortSeconds;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.Requirement;
import labkit.events.Act;
import labkit.events.Subject;
import org.jspecify.annotations.Nullable;

/**
 * What a leader must send: enough to stay in office (§5.2), each command promptly, and not too much
 * while it is idle. These checks read no message, so the RPCs may have any names.
 */
final class LeaderChecks {

  private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

  /** The longest election timeout that Lab 3 recommends, on the slowest clock. */
  private static final long LONG_SILENCE_NANOS = Duration.ofMillis(1900).toNanos();

  /** An election that began before this delay ended may only show after it. */
  private static final long SETTLING_NANOS = Duration.ofMillis(150).toNanos();

  /** Far above the lab's limit, because the simulator may stall a thread several times. */
  private static final long SLOW_SEND_NANOS = Duration.ofMillis(70).toNanos();

  private static final int MAX_SLOW_SENDS = 2;

  /** Per follower and second. The lab's budget assumes two followers. */
  private static final int MAX_HEARTBEATS = Requirement.IDLE_RPCS.amount() / 2;

  /** The lab asks for about ten, and a fast clock adds a quarter. */
  private static final int NOTABLE_HEARTBEATS = 15;

  /** The leader's requests to one follower. */
  private static final class Contact {
    final SendDelays delays = new SendDelays();
    long sentNanos;

    /** When the follower first heard from the leader after the last fault. */
    long heardNanos = -1;

    // A series of identical requests.
    byte[] request = {};
    long firstNanos;
    int count;

    Contact(long nanos) {
      sentNanos = nanos;
    }
  }

  /** One term in office. */
  private static final class Reign {
    final Server leader;
    final int term;
    final long sinceNanos;
    final Map<Integer, Contact> contacts = new HashMap<>();

    /** When it last sent anything, or accepted a command while it had no other to commit. */
    long activeNanos;

    /** The first command that it accepted; 0 if there is none. */
    int firstIndex;

    int slowSends;

    Reign(Server leader, long nanos) {
      this.leader = leader;
      term = leader.state.term();
      sinceNanos = nanos;
    }

    Contact contact(int follower) {
      return contacts.computeIfAbsent(follower, _ -> new Contact(sinceNanos));
    }
  }

  private final Group group;
  private final Traffic traffic;
  private final Findings findings;
  private @Nullable Reign reign;

  LeaderChecks(Group group, Traffic traffic, Findings findings) {
    this.group = group;
    this.traffic = traffic;
    this.findings = findings;
  }

  /** A server has moved on to this term. */
  void onTerm(Server server, int term, long nanos) {
    Reign ending = reign;
    if (ending == null || term <= ending.term || !group.majority().contains(server)) {
      return;
    }
    reign = null;
    traffic.checkFlights(nanos);
    if (isSettled(ending, nanos)) {
      judgeElection(ending, nanos);
    }
  }

  /** Whether every follower's election timer has started since the last fault. */
  private boolean isSettled(Reign current, long nanos) {
    long calmNanos = group.calmSinceNanos();
    return group.majority().contains(current.leader)
        && nanos - calmNanos > SETTLING_NANOS
        && group.majority().stream()
            .filter(it -> it.id != current.leader.id)
            .allMatch(follower -> {
              long heardNanos = current.contact(follower.id).heardNanos;
              return calmNanos - follower.startedNanos < Traffic.LATE_NANOS
                  || (heardNanos > calmNanos && nanos - heardNanos > SETTLING_NANOS);
            });
  }

  private void judgeElection(Reign ending, long nanos) {
    Server neglected = longestNeglected(ending);
    long silenceNanos = nanos - ending.contact(neglected.id).sentNanos;
    String message =
        "%s's term %d ended at %s, although %s since %s"
            .formatted(
                ending.leader,
                ending.term,
                shortSeconds(nanos),
                group.describeCalm(),
                shortSeconds(group.calmSinceNanos()));
    String silence =
        "; it had sent %s nothing for %s".formatted(neglected, shortSeconds(silenceNanos));
    if (silenceNanos > LONG_SILENCE_NANOS) {
      findings.fail(
          Requirement.STABLE_LEADER,
          about(ending.leader.id, neglected.id),
          Act.DID_NOT_SEND,
          message + silence);
    } else {
      findings.note(
          Requirement.STABLE_LEADER,
          message
              + (silenceNanos > 2 * SETTLING_NANOS
                  ? silence
                  : "; a server that hears from its leader need not start an election"));
    }
  }

  private static Subject about(Integer... servers) {
    return new Subject(List.of(servers), List.of());
  }

  private Server longestNeglected(Reign current) {
    Server found = current.leader;
    for (Server server : group.majority()) {
      if (server.id != current.leader.id
          && (found.id == current.leader.id
              || current.contact(server.id).sentNanos < current.contact(found.id).sentNanos)) {
        found = server;
      }
    }
    return found;
  }

  void check(long nanos) {
    Server leader = group.leader();
    if (leader == null) {
      Reign ended = reign;
      reign = null;
      if (ended != null) {
        checkAbdication(ended, nanos);
      }
      return;
    }
    Reign current = reign;
    if (current == null || current.leader != leader || current.term != leader.state.term()) {
      current = new Reign(leader, nanos);
      reign = current;
    }
  }

  /** Whether an election that began now would be judged. */
  boolean hasSettledLeader(long nanos) {
    Reign current = reign;
    return current != null && isSettled(current, nanos);
  }

  /** A leader may step down within its term, but only if it has not heard from a majority. */
  private void checkAbdication(Reign ended, long nanos) {
    long sinceNanos = Math.max(ended.sinceNanos, group.unbrokenSinceNanos());
    if (group.majority().contains(ended.leader)
        && group.highestTerm() == ended.term
        && nanos - sinceNanos > SECOND_NANOS) {
      findings.fail(
          Requirement.STABLE_LEADER,
          about(ended.leader.id),
          Act.STEPPED_DOWN,
          "%s stopped leading term %d at %s, although %s since %s"
              .formatted(
                  ended.leader,
                  ended.term,
                  shortSeconds(nanos),
                  group.describeCalm(),
                  shortSeconds(sinceNanos)));
    }
  }

  /** Call this before the server's record is updated. Concurrent calls return in any order. */
  void onAccepted(Server server, int index, long nanos) {
    Reign current = reign;
    if (current != null && current.leader == server) {
      if (current.firstIndex == 0) {
        current.firstIndex = index;
      }
      if (server.lastCommand >= server.acceptedInTerm()) {
        current.activeNanos = nanos;
      }
    }
  }

  void onStartCalled(Server server, long nanos) {
    Reign current = reign;
    if (current != null
        && current.leader == server
        && current.firstIndex > 0
        && server.lastCommand >= server.acceptedInTerm()) {
      for (Server follower : group.majority()) {
        // A follower whose log still needs repair may get only one request per heartbeat.
        if (follower.id != server.id && follower.applied >= current.firstIndex - 1) {
          current.contact(follower.id).delays.onCommand(nanos);
        }
      }
    }
  }

  void onReply(int from, int to, long nanos) {
    Reign current = reign;
    if (current != null && current.leader.id == to) {
      current.contact(from).delays.onReply(nanos);
    }
  }

  void onDelivered(int from, int to, long nanos) {
    onReply(from, to, nanos); // a reply may be an RPC of its own
    Reign current = reign;
    if (current != null && current.leader.id == from) {
      Contact contact = current.contact(to);
      if (contact.heardNanos <= group.calmSinceNanos()) {
        contact.heardNanos = nanos;
      }
    }
  }

  void onSent(int from, int to, byte[] request, long nanos) {
    Reign current = reign;
    if (current == null || current.leader.id != from || to == from) {
      return;
    }
    Contact contact = current.contact(to);
    contact.delays.onSent(nanos, group).ifPresent(median -> noteDelay(current, to, median, nanos));
    if (nanos - current.activeNanos > SLOW_SEND_NANOS) {
      checkPromptness(current, nanos);
    }
    current.activeNanos = nanos;
    contact.sentNanos = nanos;
    if (nanos - contact.firstNanos > SECOND_NANOS || !Arrays.equals(request, contact.request)) {
      contact.request = request;
      contact.firstNanos = nanos;
      contact.count = 0;
    }
    if (++contact.count > NOTABLE_HEARTBEATS) {
      checkBudget(current, to, contact, nanos);
    }
  }

  private void noteDelay(Reign current, int to, long medianNanos, long nanos) {
    findings.note(
        Requirement.PROMPT_SEND,
        ("%s, the leader of term %d, held most of its last few commands before %s for at least %s,"
                + " although S%d was ready for them; send each new command to every follower within %d ms")
            .formatted(
                current.leader,
                current.term,
                shortSeconds(nanos),
                shortSeconds(medianNanos),
                to,
                Requirement.PROMPT_SEND.amount()));
  }

  /** Once a leader has committed an entry of its own, a majority needs no more repairs. */
  private void checkPromptness(Reign current, long nanos) {
    Server leader = current.leader;
    if (leader.lastCommand >= current.firstIndex
        && leader.lastCommand < leader.acceptedInTerm()
        && !leader.hasSlowService
        && current.activeNanos - group.calmSinceNanos() > SECOND_NANOS
        && group.isWhole()
        && ++current.slowSends > MAX_SLOW_SENDS) {
      findings.note(
          Requirement.PROMPT_SEND,
          ("%s, the leader of term %d, sent nothing for %s before %s, although index %d was"
                  + " waiting; send each new command within %d ms")
              .formatted(
                  leader,
                  current.term,
                  shortSeconds(nanos - current.activeNanos),
                  shortSeconds(nanos),
                  leader.lastCommand + 1,
                  Requirement.PROMPT_SEND.amount()));
    }
  }

  /** The budget covers only connected servers, so a flood toward any other gets a note. */
  private void checkBudget(Reign current, int to, Contact contact, long nanos) {
    Server leader = current.leader;
    Server follower = group.server(to);
    if (follower == null
        || follower.applied < Math.max(leader.lastCommand, leader.acceptedInTerm())
        || contact.firstNanos - group.calmSinceNanos() < SECOND_NANOS) {
      return; // these may be retries rather than heartbeats
    }
    String message =
        ("%s, the leader of term %d, sent S%d the same request %d times in the second before %s;"
                + " an idle leader should send about ten heartbeats per second")
            .formatted(leader, current.term, to, contact.count, shortSeconds(nanos));
    if (contact.count > MAX_HEARTBEATS && group.majority().contains(follower)) {
      findings.fail(Requirement.IDLE_RPCS, about(leader.id, to), Act.RESENT, message);
    } else {
      findings.note(Requirement.IDLE_RPCS, message);
    }
  }
}
