package labkit.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import labkit.events.Harm;
import labkit.events.RecordedEvent;
import labkit.index.Rpc;

/** Counts RPCs by kind, sender and receiver, to explain a failure for sending too many. */
public record RpcCounts(List<Rpc> rpcs) {

  public static final String HEADING = "RPCs before the failure, by type, sender and receiver";

  /** To find the busiest period, time is divided into slots of a tenth of a second. */
  private static final long SLOT_NANOS = 100_000_000;

  /** How many links (sender-receiver pairs) to list for each kind of RPC. */
  private static final int MAX_LINKS = 4;

  /** Counts the RPCs up to the failure; empty unless the test failed for too much RPC traffic. */
  public static Optional<RpcCounts> ifLimitExceeded(Timeline timeline) {
    Optional<RecordedEvent> failure = timeline.failure();
    if (failure.isEmpty() || !timeline.diagnosis().ranker().failureDemonstrates(Harm.MESSAGES)) {
      return Optional.empty();
    }
    long endNanos = failure.get().nanos();
    return Optional.of(
        new RpcCounts(
            timeline.rpcs().stream().filter(rpc -> rpc.start.nanos() <= endNanos).toList()));
  }

  /** A line for each kind of RPC, and one for the earliest of the busiest tenths of a second. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(describeByKind(rpcs));
    largestGroupsFirst(rpcs, RpcCounts::slotOf).stream()
        .limit(1)
        .forEach(burst ->
            lines.add(
                String.format(
                    Locale.ROOT,
                    "busiest 0.1 s: %,d RPCs starting at %.1f s: %s",
                    burst.size(),
                    slotOf(burst.getFirst()) / 10.0,
                    String.join("; ", describeByKind(burst)))));
    return lines;
  }

  private static long slotOf(Rpc rpc) {
    return rpc.start.nanos() / SLOT_NANOS;
  }

  private static List<String> describeByKind(List<Rpc> selected) {
    return largestGroupsFirst(selected, RpcCounts::kindLabel).stream()
        .map(group -> describeCount(group, RpcCounts::kindLabel) + ": " + describeLinks(group))
        .toList();
  }

  private static String kindLabel(Rpc rpc) {
    return rpc.request().name() + (rpc.request().isHeartbeat() ? " (heartbeats)" : "");
  }

  private static String describeLinks(List<Rpc> selected) {
    Function<Rpc, String> linkLabel = rpc -> rpc.from() + "->S" + rpc.to();
    List<List<Rpc>> links = largestGroupsFirst(selected, linkLabel);
    return links.stream()
        .limit(MAX_LINKS)
        .map(link -> describeCount(link, linkLabel))
        .collect(Collectors.joining(", ", "", links.size() > MAX_LINKS ? ", …" : ""));
  }

  private static String describeCount(List<Rpc> group, Function<Rpc, String> label) {
    return String.format(Locale.ROOT, "%s %,d", label.apply(group.getFirst()), group.size());
  }

  /** Groups RPCs by a key. Groups of equal size are ordered by their keys. */
  private static <K extends Comparable<K>> List<List<Rpc>> largestGroupsFirst(
      List<Rpc> selected, Function<Rpc, K> key) {
    Map<K, List<Rpc>> groups =
        selected.stream().collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList()));
    return groups.values().stream().sorted(Comparator.comparingInt(it -> -it.size())).toList();
  }
}
