package labkit.monitors.clients;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.ServerId;
import labkit.monitors.facts.Listener;
import labkit.monitors.facts.Monitor;
import labkit.timeline.MessageFields;
import labkit.timeline.ShardStep;

/**
 * Tracks requests to Lab 5's groups that use the solution's own format. Any of them might move a
 * shard, so once there is one, a missing freeze or install proves nothing.
 */
final class CustomShardRequests extends Monitor implements Listener.AnyEvent {

  /** Identifies duplicates of a request. */
  private record Content(int group, String method, int hash) {}

  private record Request(Content content, MessageJson request) {}

  /**
   * The events in which a request first and last arrived.
   *
   * @param repeated the request, if it arrived more than once
   */
  private record Arrivals(long first, long last, MessageJson repeated) {
    boolean straddle(long event) {
      return first < event && event < last;
    }
  }

  /** By client, the key of its current Get or Put, or an empty string for other calls. */
  private final Map<Integer, String> keys = new HashMap<>();

  private final Map<Long, Request> inFlight = new HashMap<>();
  private final Map<Content, Arrivals> arrived = new HashMap<>();

  /** By group, the last event that sent a request that might move shards. */
  private final Map<Integer, Long> lastSent = new HashMap<>();

  private boolean hasAny;

  /** Whether any were sent. If not, every migration step is known. */
  boolean hasAny() {
    return hasAny;
  }

  /** Whether a request sent after this event might have moved shards to or from the group. */
  boolean mayHaveMoved(int group, long sinceEvent) {
    return lastSent.getOrDefault(group, -1L) > sinceEvent;
  }

  /** The method of a request with this key that the group got both before and after the event. */
  Optional<String> repeatedSince(int group, long event, String key) {
    return arrived.entrySet().stream()
        .filter(request -> request.getKey().group == group)
        .filter(request -> request.getValue().straddle(event))
        .filter(request -> request.getValue().repeated.text().contains(key))
        .findFirst()
        .map(request -> request.getKey().method);
  }

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Called called -> keys.put(called.client(), called.key());
      case Event.Sent sent when ShardStep.isCustomRequest(sent) && !isClerkOperation(sent) -> {
        hasAny = true;
        int group = ServerId.groupOf(sent.to());
        MessageJson request = sent.request();
        int hash = Arrays.hashCode(request.bytes());
        inFlight.put(sent.rpc(), new Request(new Content(group, sent.method(), hash), request));
        lastSent.put(group, facts.eventNumber());
        // The reply might deliver shards to the sender's group.
        sent.from()
            .server()
            .ifPresent(it -> lastSent.put(ServerId.groupOf(it), facts.eventNumber()));
      }
      case Event.Sent _ ->
          facts
              .request()
              .flatMap(request -> request.step)
              .ifPresent(step -> lastSent.put(step.group(), facts.eventNumber()));
      case Event.Delivered(long rpc, int _) when inFlight.containsKey(rpc) -> {
        Request request = inFlight.remove(rpc);
        arrived.merge(
            request.content,
            new Arrivals(facts.eventNumber(), facts.eventNumber(), MessageJson.NONE),
            (before, now) -> new Arrivals(before.first, now.last, request.request));
      }
      case Event.Lost(long rpc, Caller _, Event.Loss _) -> inFlight.remove(rpc);
      default -> {}
    }
  }

  /** A clerk's request for its current key moves no shard, whatever its format. */
  private boolean isClerkOperation(Event.Sent sent) {
    String key = keys.getOrDefault(sent.from().number(), "");
    return sent.from().kind() == Caller.Kind.CLIENT
        && !key.isEmpty()
        && MessageFields.of(sent.request()).text("key").filter(key::equals).isPresent();
  }
}
