package labkit.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.events.Harm;

/** Counts RPCs by kind, sender and receiver, to explain a failure for sending too many. */
public final class RpcCounts {

  private static final long SLOT_NANOS = 100_000_000;
  private static final int MAX_LINKS = 4;

  /** The number of RPCs in one slot. Slots are tenths of a second, numbered from the start. */
  private record Burst(long slot, long count) {}

  private final List<RecordedRpc> rpcs;

  private RpcCounts(List<RecordedRpc> rpcs) {
    this.rpcs = rpcs;
  }

  /** Counts the RPCs up to the failure; empty unless the test failed for too much RPC traffic. */
  public static Optional<RpcCounts> ifLimitExceeded(Timeline timeline) {
    return timeline
        .failure()
        .filter(_ -> timeline.recording().log().failureDemonstrates(Harm.MESSAGES))
        .map(failure ->
            new RpcCounts(
                timeline.rpcs().all().stream()
                    .filter(rpc -> rpc.sentNanos() <= failure.nanos())
                    .toList()));
  }

  /** The counts in one line: {@code appendEntries 80: S0->S1 40, S0->S2 40; busiest 0.1 s: ...}. */
  public String line() {
    return String.join("; ", describeByKind(rpcs))
        + busiestSlot().map(burst -> "; " + describe(burst)).orElse("");
  }

  /** A line for each kind of RPC, and one for the busiest tenth of a second. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(describeByKind(rpcs));
    busiestSlot()
        .ifPresent(burst -> {
          List<RecordedRpc> inBurst =
              rpcs.stream().filter(rpc -> slotOf(rpc) == burst.slot).toList();
          lines.add(describe(burst) + ": " + String.join("; ", describeByKind(inBurst)));
        });
    return lines;
  }

  private static String describe(Burst burst) {
    return String.format(
        Locale.ROOT, "busiest 0.1 s: %,d RPCs starting at %.1f s", burst.count, burst.slot / 10.0);
  }

  private static long slotOf(RecordedRpc rpc) {
    return rpc.sentNanos() / SLOT_NANOS;
  }

  private Optional<Burst> busiestSlot() {
    Map<Long, Long> counts =
        rpcs.stream().collect(Collectors.groupingBy(RpcCounts::slotOf, Collectors.counting()));
    return counts.entrySet().stream()
        .max(
            Map.Entry.<Long, Long>comparingByValue()
                .thenComparing(Map.Entry.<Long, Long>comparingByKey().reversed()))
        .map(busiest -> new Burst(busiest.getKey(), busiest.getValue()));
  }

  private static List<String> describeByKind(List<RecordedRpc> selected) {
    Map<String, List<RecordedRpc>> rpcsByKind =
        selected.stream()
            .collect(
                Collectors.groupingBy(RpcCounts::kindLabel, TreeMap::new, Collectors.toList()));
    return rpcsByKind.entrySet().stream()
        .sorted(Comparator.comparingInt(kind -> -kind.getValue().size()))
        .map(kind ->
            String.format(
                Locale.ROOT,
                "%s %,d: %s",
                kind.getKey(),
                kind.getValue().size(),
                describeBusiestLinks(kind.getValue())))
        .toList();
  }

  private static String kindLabel(RecordedRpc rpc) {
    return rpc.request().isHeartbeat()
        ? rpc.request().name() + " (heartbeats)"
        : rpc.request().name();
  }

  private static String describeBusiestLinks(List<RecordedRpc> selected) {
    Map<String, Long> countsByLink =
        selected.stream()
            .collect(
                Collectors.groupingBy(
                    rpc -> rpc.sent().from() + "->S" + rpc.sent().to(),
                    TreeMap::new,
                    Collectors.counting()));
    String busiest =
        countsByLink.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(MAX_LINKS)
            .map(link -> String.format(Locale.ROOT, "%s %,d", link.getKey(), link.getValue()))
            .collect(Collectors.joining(", "));
    return countsByLink.size() > MAX_LINKS ? busiest + ", …" : busiest;
  }
}
