package labkit.monitors.clients;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.ServerId;
import labkit.messages.MessageFields;
import labkit.messages.ShardStep;
import labkit.monitors.facts.Monitor;

/**
 * Tracks requests to Lab 5's groups that use the solution's own format. Any of them might move a
 * shard, so once one has been sent, a missing freeze or install request proves nothing.
 */
final class CustomShardRequests extends Monitor {

  /** Equal for the duplicates of a request. */
  private record Fingerprint(int group, String method, int hash) {}

  /** The event numbers of a request's first and last arrival, and its JSON once it repeats. */
  private record Arrivals(long first, long last, MessageJson requestIfRepeated) {
    boolean spans(long eventNumber) {
      return first < eventNumber && eventNumber < last;
    }
  }

  /** By client, the key of its current Get or Put, or an empty string for other calls. */
  private final Map<Integer, String> currentKeys = new HashMap<>();

  private final Map<Long, Event.Sent> inFlight = new HashMap<>();
  private final Map<Fingerprint, Arrivals> arrived = new HashMap<>();

  /** By group, the number of the last event that sent a request that might move its shards. */
  private final Map<Integer, Long> lastMoveEventNumbers = new HashMap<>();

  private boolean hasAny;

  /** Whether any custom requests were sent. If not, every migration step is known. */
  boolean hasAny() {
    return hasAny;
  }

  /** Whether a request sent after this event might have moved shards to or from the group. */
  boolean mayHaveMoved(int group, long sinceEventNumber) {
    return lastMoveEventNumbers.getOrDefault(group, -1L) > sinceEventNumber;
  }

  /**
   * The RPC method of a request that mentions this key, and that the group received both before and
   * after the event.
   */
  Optional<String> methodOfRequestSpanning(int group, long eventNumber, String key) {
    return arrived.entrySet().stream()
        .filter(request -> request.getKey().group == group)
        .filter(request -> request.getValue().spans(eventNumber))
        .filter(request -> request.getValue().requestIfRepeated.text().contains(key))
        .findFirst()
        .map(request -> request.getKey().method);
  }

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Called called -> currentKeys.put(called.client(), called.key());
      case Event.Sent sent when ShardStep.isCustomRequest(sent) && !isClerkOperation(sent) -> {
        hasAny = true;
        inFlight.put(sent.rpc(), sent);
        notePossibleMove(ServerId.groupOf(sent.to()));
        // The reply might deliver shards to the sender's group.
        sent.from().server().ifPresent(it -> notePossibleMove(ServerId.groupOf(it)));
      }
      case Event.Sent _ ->
          facts
              .clientRequest()
              .map(it -> it.shardStep)
              .ifPresent(it -> notePossibleMove(it.group()));
      case Event.Delivered(long rpc, int _) when inFlight.containsKey(rpc) -> {
        Event.Sent sent = inFlight.remove(rpc);
        int hash = Arrays.hashCode(sent.request().bytes());
        arrived.merge(
            new Fingerprint(ServerId.groupOf(sent.to()), sent.method(), hash),
            new Arrivals(facts.eventNumber(), facts.eventNumber(), MessageJson.NONE),
            (before, now) -> new Arrivals(before.first, now.last, sent.request()));
      }
      case Event.Lost(long rpc, Caller _, Event.Loss _) -> inFlight.remove(rpc);
      default -> {}
    }
  }

  private void notePossibleMove(int group) {
    lastMoveEventNumbers.put(group, facts.eventNumber());
  }

  /** A clerk's (client's) request for its current key moves no shard, whatever its format. */
  private boolean isClerkOperation(Event.Sent sent) {
    String key = currentKeys.getOrDefault(sent.from().number(), "");
    return sent.from().kind() == Caller.Kind.CLIENT
        && !key.isEmpty()
        && MessageFields.of(sent.request()).text("key").filter(key::equals).isPresent();
  }
}
