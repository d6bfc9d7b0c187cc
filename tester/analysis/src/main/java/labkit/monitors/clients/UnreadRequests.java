package labkit.monitors.clients;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.ServerId;
import labkit.monitors.facts.Monitor;
import labkit.timeline.MessageFields;
import labkit.timeline.ShardStep;

/**
 * The requests to the groups of Lab 5 that have a form of the solution's own. Each of them may be a
 * step of a move, so nobody knows what has not been done: a shard that was never frozen by the
 * lab's message may have been given away all the same.
 */
final class UnreadRequests extends Monitor {

  /** A request with the same content is the same one. */
  private record Content(int group, String method, int hash) {}

  /** A request that is under way. */
  private record Request(Content content, MessageJson request) {}

  /**
   * When a group got a request for the first time, and for the last time.
   *
   * @param again the request if it has come more than once
   */
  private record Arrivals(long first, long last, MessageJson again) {
    boolean areAround(long event) {
      return first < event && event < last;
    }
  }

  /** By client: the key of its Get or Put; empty if it calls something else. */
  private final Map<Integer, String> keys = new HashMap<>();

  private final Map<Long, Request> open = new HashMap<>();
  private final Map<Content, Arrivals> arrived = new HashMap<>();

  /** By group: the event in which the last request was sent that may move shards. */
  private final Map<Integer, Long> lastSent = new HashMap<>();

  private boolean areThere;

  /** Whether there were any: if not, the steps that are known are all steps. */
  boolean areThere() {
    return areThere;
  }

  /**
   * Whether a group may have got or given away shards by a request that was sent since an event.
   */
  boolean mayHaveMoved(int group, long sinceEvent) {
    return lastSent.getOrDefault(group, -1L) > sinceEvent;
  }

  /**
   * The method of a request with this key that a group had got before some event, and has got again
   * since.
   */
  Optional<String> repeatedSince(int group, long event, String key) {
    return arrived.entrySet().stream()
        .filter(request -> request.getKey().group == group)
        .filter(request -> request.getValue().areAround(event))
        .filter(request -> request.getValue().again.text().contains(key))
        .findFirst()
        .map(request -> request.getKey().method);
  }

  @Override
  public void event(Event event) {
    switch (event) {
      case Event.Called called -> keys.put(called.client(), called.key());
      case Event.Sent sent when ShardStep.isUnread(sent) && !isOperation(sent) -> {
        areThere = true;
        int group = ServerId.groupOf(sent.to());
        MessageJson request = sent.request();
        int hash = Arrays.hashCode(request.bytes());
        open.put(sent.rpc(), new Request(new Content(group, sent.method(), hash), request));
        lastSent.put(group, facts.event());
        // The reply may bring shards to the group that asks.
        sent.from().server().ifPresent(it -> lastSent.put(ServerId.groupOf(it), facts.event()));
      }
      case Event.Sent _ ->
          facts
              .request()
              .flatMap(request -> request.step)
              .ifPresent(step -> lastSent.put(step.group(), facts.event()));
      case Event.Delivered(long rpc, int _) when open.containsKey(rpc) -> {
        Request came = open.remove(rpc);
        arrived.merge(
            came.content,
            new Arrivals(facts.event(), facts.event(), MessageJson.NONE),
            (before, now) -> new Arrivals(before.first, now.last, came.request));
      }
      case Event.Lost(long rpc, Caller _, Event.Loss _) -> open.remove(rpc);
      default -> {}
    }
  }

  /** Whether a clerk asks for the key of its call: that moves no shard, whatever its form. */
  private boolean isOperation(Event.Sent sent) {
    String key = keys.getOrDefault(sent.from().number(), "");
    return sent.from().kind() == Caller.Kind.CLIENT
        && !key.isEmpty()
        && MessageFields.of(sent.request()).text("key").filter(key::equals).isPresent();
  }
}
