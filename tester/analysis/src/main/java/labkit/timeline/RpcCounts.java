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
  private static final int MAX_PAIRS = 4;

  private record Burst(long slot, long count) {}

  private final List<RecordedRpc> rpcs;

  private RpcCounts(List<RecordedRpc> rpcs) {
    this.rpcs = rpcs;
  }

  /** Counts the RPCs up to the failure; empty if the failure is not about the number of RPCs. */
  public static Optional<RpcCounts> of(Timeline timeline) {
    return timeline
        .failure()
        .filter(_ -> timeline.recording().log().isFailureHarm(Harm.MESSAGES))
        .map(failure ->
            new RpcCounts(
                timeline.rpcs().all().stream()
                    .filter(rpc -> rpc.sentNanos() <= failure.nanos())
                    .toList()));
  }

  /** The counts in one line: {@code appendEntries 80: S0->S1 40, S0->S2 40; busiest 0.1 s: ...}. */
  public String line() {
    return String.join("; ", kinds(rpcs)) + burst().map(burst -> "; " + describe(burst)).orElse("");
  }

  /** A line for each kind of RPC, and one for the busiest tenth of a second. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(kinds(rpcs));
    burst()
        .ifPresent(burst -> {
          List<RecordedRpc> inBurst = rpcs.stream().filter(rpc -> slot(rpc) == burst.slot).toList();
          lines.add(describe(burst) + ": " + String.join("; ", kinds(inBurst)));
        });
    return lines;
  }

  private static String describe(Burst burst) {
    return String.format(
        Locale.ROOT, "busiest 0.1 s: %,d RPCs starting at %.1f s", burst.count, burst.slot / 10.0);
  }

  private static long slot(RecordedRpc rpc) {
    return rpc.sentNanos() / SLOT_NANOS;
  }

  private Optional<Burst> burst() {
    Map<Long, Long> counts =
        rpcs.stream().collect(Collectors.groupingBy(RpcCounts::slot, Collectors.counting()));
    return counts.entrySet().stream()
        .max(
            Map.Entry.<Long, Long>comparingByValue()
                .thenComparing(Map.Entry.<Long, Long>comparingByKey().reversed()))
        .map(busiest -> new Burst(busiest.getKey(), busiest.getValue()));
  }

  private static List<String> kinds(List<RecordedRpc> selected) {
    Map<String, List<RecordedRpc>> kinds =
        selected.stream()
            .collect(Collectors.groupingBy(RpcCounts::kind, TreeMap::new, Collectors.toList()));
    return kinds.entrySet().stream()
        .sorted(Comparator.comparingInt(kind -> -kind.getValue().size()))
        .map(kind ->
            String.format(
                Locale.ROOT,
                "%s %,d: %s",
                kind.getKey(),
                kind.getValue().size(),
                pairs(kind.getValue())))
        .toList();
  }

  private static String kind(RecordedRpc rpc) {
    return rpc.request().isHeartbeat()
        ? rpc.request().name() + " (heartbeats)"
        : rpc.request().name();
  }

  private static String pairs(List<RecordedRpc> selected) {
    Map<String, Long> pairs =
        selected.stream()
            .collect(
                Collectors.groupingBy(
                    rpc -> rpc.sent().from() + "->S" + rpc.sent().to(),
                    TreeMap::new,
                    Collectors.counting()));
    String busiest =
        pairs.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(MAX_PAIRS)
            .map(pair -> String.format(Locale.ROOT, "%s %,d", pair.getKey(), pair.getValue()))
            .collect(Collectors.joining(", "));
    return pairs.size() > MAX_PAIRS ? busiest + ", …" : busiest;
  }
}
