package labkit.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Finds AppendEntries that are refused again and again with the same previous index. The leader
 * should have decremented nextIndex (§5.3).
 */
public final class RepeatedRejections {

  private static final int MANY = 10;

  private record Pair(int from, int to) {}

  /** Equal refusals in a row between two servers, in the order in which they were sent. */
  public record Row(int from, int to, List<RecordedRpc> rpcs) {

    /** The row in words, as said of the receiver. */
    public String words() {
      RaftMessage first = rpcs.getFirst().request();
      return String.format(
          Locale.ROOT,
          "rejects S%d's AppendEntries with prevLogIndex %s, %d times since %.3f s",
          from,
          first.before < 0 ? "?" : String.valueOf(first.before),
          rpcs.size(),
          rpcs.getFirst().sentNanos() / 1e9);
    }
  }

  private final Map<Pair, Row> open = new HashMap<>();

  /** Each refused RPC's place in its row, by the RPC's number. */
  private final Map<Long, Integer> places = new HashMap<>();

  private final List<Row> rows = new ArrayList<>();

  private RepeatedRejections() {}

  public static RepeatedRejections of(Timeline timeline) {
    RepeatedRejections refusals = new RepeatedRejections();
    timeline.rpcs().all().forEach(refusals::take);
    return refusals;
  }

  /** The place of an RPC in its row, from 1; 0 if it was not refused. */
  public int place(RecordedRpc rpc) {
    return places.getOrDefault(rpc.number(), 0);
  }

  /** The longest row; empty if none is long. */
  public Optional<Row> longest() {
    return rows.stream()
        .filter(row -> row.rpcs.size() >= MANY)
        .reduce((one, other) -> other.rpcs.size() > one.rpcs.size() ? other : one);
  }

  private void take(RecordedRpc rpc) {
    RaftMessage request = rpc.request();
    Optional<Integer> from = rpc.sent().from().server();
    if (!request.isAppend() || rpc.reply().isEmpty() || from.isEmpty()) {
      return;
    }
    Pair pair = new Pair(from.get(), rpc.sent().to());
    if (!rpc.isRefused() || rpc.reply().get().term() != request.term) {
      open.remove(pair);
      return;
    }
    Row row = open.get(pair);
    if (row == null || !isSame(row.rpcs.getFirst().request(), request)) {
      row = new Row(pair.from, pair.to, new ArrayList<>());
      rows.add(row);
      open.put(pair, row);
    }
    row.rpcs.add(rpc);
    places.put(rpc.number(), row.rpcs.size());
  }

  private static boolean isSame(RaftMessage one, RaftMessage other) {
    return one.term == other.term && one.before == other.before;
  }
}
