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

  /** The counts in one line: {@code appendEntries 80: S0->S1 40, S0->S2 40; busiest 0.1 s: ...}. */
  public String line() {
    return String.join("; ", describeByKind(rpcs))
        + busiestSlot().map(burst -> "; " + describeBurst(burst)).orElse("");
  }

  /** A line for each kind of RPC, and one for the busiest tenth of a second. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(describeByKind(rpcs));
    busiestSlot()
        .map(burst -> describeBurst(burst) + ": " + String.join("; ", describeByKind(burst)))
        .ifPresent(lines::add);
    return lines;
  }

  private static String describeBurst(List<Rpc> burst) {
    double start = slotOf(burst.getFirst()) / 10.0;
    return String.format(
        Locale.ROOT, "busiest 0.1 s: %,d RPCs starting at %.1f s", burst.size(), start);
  }

  private static long slotOf(Rpc rpc) {
    return rpc.start.nanos() / SLOT_NANOS;
  }

  /** The RPCs in the busiest slot, or in the earliest such slot if there is a tie. */
  private Optional<List<Rpc>> busiestSlot() {
    return largestGroupsFirst(rpcs, RpcCounts::slotOf).stream().findFirst();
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
