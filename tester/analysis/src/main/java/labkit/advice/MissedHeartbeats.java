package labkit.advice;

import static labkit.advice.Holdup.MILLISECOND;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import labkit.events.Caller;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.Notice;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;
import org.jspecify.annotations.Nullable;

/**
 * A leader sends a follower nothing until the follower starts an election (§5.2).
 *
 * <p>The silence counts only from the reply to the leader's last request, and only if the kit has
 * held up no thread since that request. So it is never the network's or the test's doing. A leader
 * that waits for a lost reply goes unnoticed, and so does one whose RPCs the kit cannot read.
 */
final class MissedHeartbeats extends Monitor {

  /** The shortest election timeout that Lab 3 recommends. */
  private static final long MIN_SILENCE_NANOS = 300 * MILLISECOND;

  /** A leader whose replies all come sooner has no reason to step down for lack of a quorum. */
  private static final long PROMPT_REPLY_NANOS = 100 * MILLISECOND;

  private static final long NO_REPLY = -1;

  /** The leader's last request to one follower. */
  private static final class Contact {
    final RaftExchange request;
    final long sentNanos;
    final long interferences;
    long replyNanos = NO_REPLY;

    Contact(RaftExchange request, long sentNanos, long interferences) {
      this.request = request;
      this.sentNanos = sentNanos;
      this.interferences = interferences;
    }
  }

  private static final class Leader {
    final int id;
    final int term;
    final Map<Integer, Contact> contacts = new HashMap<>();
    long lastSeenLeadingNanos;
    boolean mayHaveSteppedDown;

    Leader(int id, int term) {
      this.id = id;
      this.term = term;
    }
  }

  private final LongSupplier interferences;
  private final Consumer<Notice> sink;
  private @Nullable Leader latest;

  MissedHeartbeats(LongSupplier interferences, Consumer<Notice> sink) {
    this.interferences = interferences;
    this.sink = sink;
  }

  @Override
  public void onEvent(Event event) {
    Leader leader = latest;
    if (leader == null) {
      return;
    }
    switch (event) {
      case Event.Accepted(int id, int _, int term) -> onLeading(leader, id, term);
      case ContractEvent.StartReturned(int id, int _, int index, int term) when index > 0 ->
          onLeading(leader, id, term);
      case Event.StateObserved(int id, int term, boolean isLeader) when isLeader ->
          onLeading(leader, id, term);
      case Event.StateObserved state -> leader.mayHaveSteppedDown |= state.server() == leader.id;
      case Event.PartitionChanged _ -> // a script disconnects a server as it kills it
          leader.mayHaveSteppedDown |= facts.isCutOff(leader.id);
      case Event.Crashed(int id) -> leader.mayHaveSteppedDown |= id == leader.id;
      case Event.Lost(long _, Caller caller, Event.Loss _) ->
          leader.mayHaveSteppedDown |= caller.equals(Caller.server(leader.id));
      default -> {}
    }
  }

  private void onLeading(Leader leader, int id, int term) {
    if (leader.id == id && leader.term == term) {
      leader.lastSeenLeadingNanos = facts.nowNanos();
    }
  }

  @Override
  public void onRequestSent(RaftExchange rpc, ServerFacts from) {
    if (rpc.isFromLeader() && (latest == null || latest.term < rpc.term)) {
      latest = new Leader(from.id, rpc.term);
    }
    Leader leader = latest;
    if (leader == null) {
      return;
    }
    if (rpc.isFromLeader() && rpc.term == leader.term) {
      onLeading(leader, from.id, rpc.term);
      Contact contact = new Contact(rpc, facts.nowNanos(), interferences.getAsLong());
      Contact previous = leader.contacts.put(rpc.to, contact);
      leader.mayHaveSteppedDown |= previous != null && isReplyLate(previous);
    } else if (rpc.isRequestVote() && rpc.term > leader.term && from.isNewElection(rpc)) {
      onElection(leader, from);
    }
  }

  @Override
  public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
    Contact contact = latest == null ? null : latest.contacts.get(rpc.to);
    if (contact != null && contact.request.equals(rpc)) {
      contact.replyNanos = facts.nowNanos();
    }
  }

  private boolean isReplyLate(Contact contact) {
    long endNanos = contact.replyNanos == NO_REPLY ? facts.nowNanos() : contact.replyNanos;
    return endNanos - contact.sentNanos > PROMPT_REPLY_NANOS;
  }

  private void onElection(Leader leader, ServerFacts follower) {
    Contact contact = leader.contacts.get(follower.id);
    if (contact == null
        || contact.replyNanos == NO_REPLY
        || contact.interferences != interferences.getAsLong()
        || facts.hasUnrecognizedRpcs()) {
      return;
    }
    long silenceNanos = ledUntilNanos(leader) - contact.replyNanos;
    if (silenceNanos >= MIN_SILENCE_NANOS) {
      sink.accept(
          Notice.note(
              "S%d started an election after its leader, S%d, sent it nothing for %d ms; what kept the leader from sending heartbeats?"
                  .formatted(follower.id, leader.id, silenceNanos / MILLISECOND)));
    }
  }

  /** Now, unless the leader may have had a reason to step down without anyone seeing it. */
  private long ledUntilNanos(Leader leader) {
    boolean isInDoubt =
        leader.mayHaveSteppedDown
            || leader.contacts.values().stream().anyMatch(this::isReplyLate)
            || facts.servers().stream().anyMatch(it -> it.maxTermSent() > leader.term);
    return isInDoubt ? leader.lastSeenLeadingNanos : facts.nowNanos();
  }
}
