package labkit.viewer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.index.Rpc;
import labkit.messages.RaftMessage;
import labkit.messages.ShardStep;
import labkit.timeline.EventFormatter;
import labkit.timeline.Timeline;

/** Converts RPCs to {@link PageData.Messages}, the timeline page's table with a row per RPC. */
final class PageMessages {

  private static final long NEVER = -1;
  private static final int UNKNOWN = -1;

  private static final int MIN_JSON_LENGTH = 60;
  private static final int MAX_JSON_LENGTH = 600;

  /** If all messages together exceed this, each one is truncated further. */
  private static final long MAX_TOTAL_JSON_LENGTH = 8_000_000;

  private final List<Rpc> rpcs;
  private final EventFormatter formatter;

  /** RPCs that advance a commit index, and so must not be hidden as heartbeats. */
  private final Set<Rpc> commitAdvances;

  private final int maxJsonLength;

  /** The RPCs must be in the order in which they were sent. */
  PageMessages(List<Rpc> rpcs, Timeline timeline) {
    this.rpcs = rpcs;
    formatter = new EventFormatter(timeline);
    this.commitAdvances = commitAdvances(timeline);
    int length = MAX_JSON_LENGTH;
    while (length > MIN_JSON_LENGTH && totalJsonLength(length) > MAX_TOTAL_JSON_LENGTH) {
      length = length * 3 / 4;
    }
    this.maxJsonLength = length;
  }

  /** The AppendEntries with a higher leaderCommit than their receiver had seen since it booted. */
  private static Set<Rpc> commitAdvances(Timeline timeline) {
    Set<Rpc> advances = new HashSet<>();
    Map<Integer, Integer> commitByServer = new HashMap<>();
    for (RecordedEvent entry : timeline.entries()) {
      if (entry.event() instanceof Event.Started(int server)) {
        commitByServer.remove(server);
      } else if (entry.event() instanceof Event.Delivered(long _, int server)) {
        Rpc rpc = timeline.rpcOf(entry.event()).orElse(null);
        if (rpc != null
            && rpc.request().isAppend()
            && !rpc.isRejected()
            && rpc.request().leaderCommit > commitByServer.getOrDefault(server, 0)) {
          commitByServer.put(server, rpc.request().leaderCommit);
          advances.add(rpc);
        }
      }
    }
    return advances;
  }

  PageData.Messages columns() {
    Map<PageData.MessageKind, Integer> kinds = new LinkedHashMap<>();
    Map<Caller, Integer> participants = new LinkedHashMap<>();
    int[] kind = ints(rpc -> addAndGetIndex(kinds, kind(rpc)));
    int[] from = ints(rpc -> addAndGetIndex(participants, rpc.from()));
    int[] to = ints(rpc -> addAndGetIndex(participants, Caller.server(rpc.to())));
    return new PageData.Messages(
        List.copyOf(kinds.keySet()),
        List.copyOf(participants.keySet()),
        rpcs.stream().mapToLong(rpc -> rpc.number()).toArray(),
        kind,
        from,
        to,
        rpcs.stream().mapToLong(rpc -> rpc.start.micros()).toArray(),
        times(Rpc::delivered),
        times(Rpc::answered), // the handler returned
        times(Rpc::arrived), // the reply reached the caller
        times(Rpc::lost),
        ints(rpc -> rpc.call().map(it -> it.position).orElse(UNKNOWN)),
        ints(rpc -> ShardStep.shardMovedBy(rpc.sent)),
        ints(rpc -> rpc.request().isHeartbeat() && !commitAdvances.contains(rpc) ? 1 : 0),
        ints(rpc -> rpc.isAccepted() ? 1 : rpc.isRejected() ? 0 : UNKNOWN),
        texts(rpc -> rpc.start.describePosition()),
        texts(rpc -> OneLine.of(rpc.request().describeFully())),
        texts(rpc -> OneLine.of(formatter.describeOutcome(rpc))),
        texts(rpc -> abbreviateJson(rpc.sent.request())),
        texts(rpc -> rpc.replyJson().map(this::abbreviateJson).orElse("")));
  }

  private long totalJsonLength(int maxLength) {
    long sum = 0;
    for (Rpc rpc : rpcs) {
      sum += Math.min(maxLength, rpc.sent.request().bytes().length);
      sum += Math.min(maxLength, rpc.replyJson().map(reply -> reply.bytes().length).orElse(0));
    }
    return sum;
  }

  private String abbreviateJson(MessageJson payload) {
    String text = payload.text();
    // If the event log already truncated the text, exceed the limit by a space to get an ellipsis.
    return text.length() <= maxJsonLength && payload.isTruncated()
        ? OneLine.abbreviate(text + " ", text.length(), payload.size())
        : OneLine.abbreviate(text, maxJsonLength, payload.size());
  }

  private static PageData.MessageKind kind(Rpc rpc) {
    RaftMessage request = rpc.request();
    return new PageData.MessageKind(
        OneLine.of(request.methodName()),
        request.name(),
        request.isSnapshotChunk() ? RaftMessage.Kind.INSTALL_SNAPSHOT : request.kind);
  }

  private static <T> int addAndGetIndex(Map<T, Integer> indexes, T value) {
    return indexes.computeIfAbsent(value, _ -> indexes.size());
  }

  private int[] ints(ToIntFunction<Rpc> column) {
    return rpcs.stream().mapToInt(column).toArray();
  }

  private long[] times(Function<Rpc, Optional<RecordedEvent>> column) {
    return rpcs.stream()
        .mapToLong(rpc -> column.apply(rpc).map(RecordedEvent::micros).orElse(NEVER))
        .toArray();
  }

  private String[] texts(Function<Rpc, String> column) {
    return rpcs.stream().map(column).toArray(String[]::new);
  }
}
