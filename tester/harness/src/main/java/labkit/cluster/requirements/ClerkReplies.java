package labkit.cluster.requirements;

import static labkit.events.LogLine.shortSeconds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.MessageJson;
import labkit.messages.MessageFields;
import labkit.messages.WrongLeaderReplies;

/**
 * Checks that a clerk's leader() names a server that has just answered it. A clerk may have several
 * requests in flight, so any answer during its call will do.
 */
final class ClerkReplies {
  /** A thread of the clerk may still be handling the reply to an earlier call's request. */
  private static final long HANDLING_NANOS = Duration.ofMillis(100).toNanos();

  private record Reply(int server, MessageJson message, long nanos) {
    boolean isAnswer() {
      return !WrongLeaderReplies.matches(MessageFields.of(message));
    }
  }

  private final Map<Integer, List<Reply>> recentByClient = new HashMap<>();
  private Optional<String> firstViolation = Optional.empty();

  private List<Reply> recent(int client) {
    return recentByClient.computeIfAbsent(client, _ -> new ArrayList<>());
  }

  void onCalled(int client, long nanos) {
    recent(client).removeIf(it -> nanos - it.nanos > HANDLING_NANOS);
  }

  void onReply(int client, int server, MessageJson message, long nanos) {
    recent(client).add(new Reply(server, message, nanos));
  }

  /** A call has returned, and the clerk has named a server that is not known to be a leader. */
  void check(int client, int named, long nanos) {
    List<Reply> replies = recent(client).reversed();
    if (firstViolation.isEmpty()
        && replies.stream().noneMatch(it -> it.server == named && it.isAnswer())) {
      firstViolation =
          replies.stream()
              .filter(Reply::isAnswer)
              .findFirst()
              .map(last ->
                  "at %s, %s's leader() returned %d, but it was S%d that had just answered it"
                      .formatted(shortSeconds(nanos), Caller.client(client), named, last.server));
    }
  }

  Optional<String> firstViolation() {
    return firstViolation;
  }
}
