package labkit.events;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Counts the messages that servers send each other in each second of a run, and complains of a
 * server that sends many more than it needs. Such a run would go on for minutes.
 */
public final class MessageRate {

  /** So many a server may send in a second in which nothing happens. */
  private static final int MAX_PER_SECOND = 5_000;

  /** So many more for each thing that happens: a client asks, or a server applies a command. */
  private static final int FOR_EACH_HAPPENING = 20;

  private static final long SECOND = 1_000_000_000;

  private final Consumer<String> complaint;
  private final Map<Integer, Sender> senders = new HashMap<>();
  private long second = -1;
  private int asked;
  private int appliedBefore;

  /** The messages of a server in this second. */
  private static final class Sender {

    private int all;

    /** The kinds of the later half. */
    private final Map<Kind, Integer> kinds = new HashMap<>();
  }

  private record Kind(String method, int to) {}

  /**
   * @param complaint gets a sentence about the first server that sends too many
   */
  public MessageRate(Consumer<String> complaint) {
    this.complaint = complaint;
  }

  public void asked() {
    asked++;
  }

  /**
   * A server sends a message to another one. All servers have applied {@code applied} commands so
   * far.
   */
  public void sends(long nanos, int from, int to, String method, int applied) {
    if (nanos / SECOND != second) {
      second = nanos / SECOND;
      senders.clear();
      asked = 0;
      appliedBefore = applied;
    }
    Sender sender = senders.computeIfAbsent(from, _ -> new Sender());
    sender.all++;
    if (sender.all > MAX_PER_SECOND / 2) {
      sender.kinds.merge(new Kind(method, to), 1, Integer::sum);
    }
    int happenings = asked + applied - appliedBefore;
    if (sender.all == MAX_PER_SECOND + FOR_EACH_HAPPENING * happenings + 1) {
      complaint.accept(describe(from, sender));
    }
  }

  private String describe(int from, Sender sender) {
    Optional<Kind> most =
        sender.kinds.entrySet().stream()
            .max(Map.Entry.<Kind, Integer>comparingByValue())
            .map(Map.Entry::getKey);
    return String.format(
        Locale.ROOT,
        "%s: most are %s to S%d; it must pause between sends",
        ViolationKind.MESSAGE_FLOOD.headline(from, sender.all),
        most.map(Kind::method).orElse("of any kind"),
        most.map(Kind::to).orElse(from));
  }
}
