package labkit.events;

import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Detects a server that sends far more messages per second than it needs to. Simulating such a run
 * to its end would take minutes.
 */
public final class FloodDetector {

  /** How many messages a server may send in a second without any client activity. */
  private static final int BASE_LIMIT = 5_000;

  /** The extra messages allowed for each client request and each applied command. */
  private static final int ALLOWANCE_PER_ACTIVITY = 20;

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final Consumer<String> onFlood;
  private final Map<Integer, Sender> senders = new HashMap<>();
  private long currentSecond = -1;
  private int clientRequests; // in the current second
  private int appliedAtStartOfSecond;

  /** One server's messages in the current second. */
  private static final class Sender {

    private int total;

    /** To save time, counted only after the server has used half of its base limit. */
    private final Map<MethodAndTarget, Integer> counts = new HashMap<>();
  }

  private record MethodAndTarget(String method, int to) {}

  /** The callback receives a description of each server that exceeds the limit. */
  public FloodDetector(Consumer<String> onFlood) {
    this.onFlood = onFlood;
  }

  public void onClientRequest() {
    clientRequests++;
  }

  /** Counts a message between servers. {@code applied} totals all servers' applied commands. */
  public void onServerMessage(long nanos, int from, int to, String method, int applied) {
    if (nanos / NANOS_PER_SECOND != currentSecond) {
      currentSecond = nanos / NANOS_PER_SECOND;
      senders.clear();
      clientRequests = 0;
      appliedAtStartOfSecond = applied;
    }
    Sender sender = senders.computeIfAbsent(from, _ -> new Sender());
    sender.total++;
    if (sender.total > BASE_LIMIT / 2) {
      sender.counts.merge(new MethodAndTarget(method, to), 1, Integer::sum);
    }
    int activity = clientRequests + applied - appliedAtStartOfSecond;
    // == rather than >, so that later messages do not report the flood again.
    if (sender.total == BASE_LIMIT + ALLOWANCE_PER_ACTIVITY * activity + 1) {
      onFlood.accept(describe(from, sender));
    }
  }

  private String describe(int from, Sender sender) {
    MethodAndTarget mostCommon =
        Collections.max(sender.counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    return String.format(
        Locale.ROOT,
        "%s: most are %s to S%d; it must pause between sends",
        ViolationKind.MESSAGE_FLOOD.headline(from, sender.total),
        mostCommon.method,
        mostCommon.to);
  }
}
