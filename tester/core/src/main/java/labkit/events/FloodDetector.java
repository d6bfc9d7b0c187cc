package labkit.events;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Detects a server that sends far more messages per second than it needs to. Simulating such a run
 * to its end would take minutes.
 */
public final class FloodDetector {

  /** How many messages a server may send in an idle second. */
  private static final int MAX_PER_SECOND = 5_000;

  /** The extra messages allowed for each client request and each applied command. */
  private static final int ALLOWANCE_PER_ACTIVITY = 20;

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final Consumer<String> onFlood;
  private final Map<Integer, Sender> senders = new HashMap<>();
  private long second = -1;
  private int clientRequests;
  private int appliedBefore;

  /** One server's messages in the current second. */
  private static final class Sender {

    private int total;

    /** Counted only after the server has used half of its limit. */
    private final Map<Kind, Integer> kinds = new HashMap<>();
  }

  private record Kind(String method, int to) {}

  /**
   * @param onFlood receives a description of each server that exceeds the limit
   */
  public FloodDetector(Consumer<String> onFlood) {
    this.onFlood = onFlood;
  }

  public void onClientRequest() {
    clientRequests++;
  }

  /** Counts a message between servers. {@code applied} is the total applied by all servers. */
  public void onServerMessage(long nanos, int from, int to, String method, int applied) {
    if (nanos / NANOS_PER_SECOND != second) {
      second = nanos / NANOS_PER_SECOND;
      senders.clear();
      clientRequests = 0;
      appliedBefore = applied;
    }
    Sender sender = senders.computeIfAbsent(from, _ -> new Sender());
    sender.total++;
    if (sender.total > MAX_PER_SECOND / 2) {
      sender.kinds.merge(new Kind(method, to), 1, Integer::sum);
    }
    int activity = clientRequests + applied - appliedBefore;
    if (sender.total == MAX_PER_SECOND + ALLOWANCE_PER_ACTIVITY * activity + 1) {
      onFlood.accept(describe(from, sender));
    }
  }

  private String describe(int from, Sender sender) {
    Optional<Kind> commonest =
        sender.kinds.entrySet().stream()
            .max(Map.Entry.<Kind, Integer>comparingByValue())
            .map(Map.Entry::getKey);
    return String.format(
        Locale.ROOT,
        "%s: most are %s to S%d; it must pause between sends",
        ViolationKind.MESSAGE_FLOOD.headline(from, sender.total),
        commonest.map(Kind::method).orElse("of any kind"),
        commonest.map(Kind::to).orElse(from));
  }
}
