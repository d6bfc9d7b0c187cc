package labkit.checker;

import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Formats operations and times for explanations.
 *
 * <p>Times have three decimals, or six if two different times in the explanation would look the
 * same.
 */
public final class HistoryFormatter {

  private final int decimals;

  private HistoryFormatter(int decimals) {
    this.decimals = decimals;
  }

  /** Creates a wording for an explanation that mentions these operations. */
  public static HistoryFormatter about(Collection<? extends Operation<?, ?>> operations) {
    Map<String, Long> shown = new HashMap<>();
    HistoryFormatter coarse = new HistoryFormatter(3);
    for (Operation<?, ?> operation : operations) {
      if (coarse.isAmbiguous(shown, operation.callSeconds(), operation.call())
          || operation.returned().isPresent()
              && coarse.isAmbiguous(shown, operation.returned().get().seconds(), operation.end())) {
        return new HistoryFormatter(6);
      }
    }
    return coarse;
  }

  private boolean isAmbiguous(Map<String, Long> shown, double seconds, long stamp) {
    Long other = shown.put(number(seconds), stamp);
    return other != null && other != stamp;
  }

  private String seconds(double seconds) {
    return number(seconds) + " s";
  }

  /** When an operation was called. */
  public String call(Operation<?, ?> operation) {
    return seconds(operation.callSeconds());
  }

  /** When a completed operation returned. */
  public String end(Operation<?, ?> operation) {
    return seconds(operation.returned().orElseThrow().seconds());
  }

  /** An operation as a line: client, times, and its call and answer in words. */
  public String line(Operation<?, ?> operation, String inWords) {
    return "  client %d  %s .. %s  %s"
        .formatted(
            operation.client(),
            number(operation.callSeconds()),
            operation.isPending() ? "(pending)" : end(operation),
            inWords);
  }

  private String number(double seconds) {
    return String.format(Locale.ROOT, "%." + decimals + "f", seconds);
  }
}
