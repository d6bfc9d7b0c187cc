package labkit.report;

import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.timeline.ClientRequests;
import labkit.timeline.RaftMessage;
import labkit.timeline.RaftReply;
import labkit.timeline.RecordedRpc;
import labkit.timeline.Timeline;

/** Converts the RPCs to the page's columns. */
final class PageMessages {

  private static final long NEVER = -1;
  private static final int NOT_KNOWN = -1;

  private static final int JSON_CHARACTERS = 600;

  /** The limit for all messages together. If it is exceeded, each message is cut more. */
  private static final long ALL_JSON_CHARACTERS = 8_000_000;

  private static final int LEAST_JSON_CHARACTERS = 60;

  private final List<RecordedRpc> rpcs;
  private final ClientRequests requests;

  /** Messages that look like heartbeats but are the reason why entries are applied. */
  private final Set<RecordedRpc> commitAdvances;

  private final int jsonCharacters;

  /**
   * @param rpcs the RPCs on the page, in the order in which they were sent
   */
  PageMessages(List<RecordedRpc> rpcs, ClientRequests requests, Timeline timeline) {
    this.rpcs = rpcs;
    this.commitAdvances = commitAdvances(timeline);
    this.requests = requests;
    int characters = JSON_CHARACTERS;
    while (characters > LEAST_JSON_CHARACTERS && allJson(characters) > ALL_JSON_CHARACTERS) {
      characters = characters * 3 / 4;
    }
    this.jsonCharacters = characters;
  }

  /** The AppendEntries that raised the commit index that a server knows since its last start. */
  private static Set<RecordedRpc> commitAdvances(Timeline timeline) {
    Set<RecordedRpc> advances = Collections.newSetFromMap(new IdentityHashMap<>());
    Map<Integer, Integer> known = new HashMap<>();
    for (RecordedEvent entry : timeline.entries()) {
      if (entry.event() instanceof Event.Started(int server)) {
        known.remove(server);
      } else if (entry.event() instanceof Event.Delivered(long number, int server)) {
        timeline
            .rpcs()
            .get(number)
            .filter(rpc -> rpc.request().isAppend() && !rpc.isRefused())
            .filter(rpc -> rpc.request().commit > known.getOrDefault(server, 0))
            .ifPresent(rpc -> {
              known.put(server, rpc.request().commit);
              advances.add(rpc);
            });
      }
    }
    return advances;
  }

  PageData.Messages columns() {
    Map<PageData.MessageKind, Integer> kinds = new LinkedHashMap<>();
    Map<Caller, Integer> parties = new LinkedHashMap<>();
    int[] kind = ints(rpc -> number(kinds, kind(rpc)));
    int[] from = ints(rpc -> number(parties, rpc.sent().from()));
    int[] to = ints(rpc -> number(parties, Caller.server(rpc.sent().to())));
    return new PageData.Messages(
        List.copyOf(kinds.keySet()),
        List.copyOf(parties.keySet()),
        kind,
        from,
        to,
        longs(RecordedRpc::sentMicros),
        longs(rpc -> microsOrNever(rpc.delivered())),
        longs(rpc -> microsOrNever(rpc.answered())),
        longs(rpc -> microsOrNever(rpc.arrived())),
        longs(rpc -> microsOrNever(rpc.lost())),
        ints(requests::operation),
        ints(rpc -> rpc.request().isHeartbeat() && !commitAdvances.contains(rpc) ? 1 : 0),
        ints(rpc -> rpc.reply().map(PageMessages::agreed).orElse(NOT_KNOWN)),
        texts(RecordedRpc::code),
        texts(rpc -> OneLine.of(rpc.request().inFull())),
        texts(rpc -> OneLine.of(rpc.outcome())),
        texts(rpc -> json(rpc.sent().request())),
        texts(rpc -> rpc.replyPayload().map(this::json).orElse("")));
  }

  private long allJson(int most) {
    long sum = 0;
    for (RecordedRpc rpc : rpcs) {
      sum += Math.min(most, rpc.sent().request().bytes().length);
      sum += Math.min(most, rpc.replyPayload().map(reply -> reply.bytes().length).orElse(0));
    }
    return sum;
  }

  private String json(MessageJson payload) {
    String text = payload.text();
    return text.length() <= jsonCharacters && payload.isCut()
        ? OneLine.cut(text + " ", text.length(), payload.size())
        : OneLine.cut(text, jsonCharacters, payload.size());
  }

  private static PageData.MessageKind kind(RecordedRpc rpc) {
    RaftMessage request = rpc.request();
    return new PageData.MessageKind(
        request.name(), request.isPiece() ? RaftMessage.Kind.INSTALL_SNAPSHOT : request.kind);
  }

  private static int agreed(RaftReply reply) {
    return switch (reply.result()) {
      case YES -> 1;
      case NO -> 0;
      case PARTLY, UNKNOWN -> NOT_KNOWN;
    };
  }

  private static <T> int number(Map<T, Integer> numbers, T one) {
    return numbers.computeIfAbsent(one, _ -> numbers.size());
  }

  private static long microsOrNever(Optional<RecordedEvent> entry) {
    return entry.map(RecordedEvent::micros).orElse(NEVER);
  }

  private int[] ints(ToIntFunction<RecordedRpc> column) {
    return rpcs.stream().mapToInt(column).toArray();
  }

  private long[] longs(ToLongFunction<RecordedRpc> column) {
    return rpcs.stream().mapToLong(column).toArray();
  }

  private String[] texts(Function<RecordedRpc, String> column) {
    return rpcs.stream().map(column).toArray(String[]::new);
  }
}
