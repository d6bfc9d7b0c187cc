package labkit.checker;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Formats operations and times for explanations. Times have three decimals, or six if two calls or
 * returns would otherwise appear to be simultaneous.
 */
public final class HistoryFormatter {

  private final int decimals;

  private HistoryFormatter(int decimals) {
    this.decimals = decimals;
  }

  public static HistoryFormatter forOperations(Collection<? extends Operation<?, ?>> operations) {
    // A stamp (call() or end()) is the sequence number that identifies a call or return.
    Map<String, Long> stampByText = new HashMap<>();
    HistoryFormatter coarse = new HistoryFormatter(3);
    for (Operation<?, ?> operation : operations) {
      if (coarse.recordAndFindCollision(stampByText, operation.callSeconds(), operation.call())
          || operation.returned().isPresent()
              && coarse.recordAndFindCollision(
                  stampByText, operation.returned().get().seconds(), operation.end())) {
        return new HistoryFormatter(6);
      }
    }
    return coarse;
  }

  /** Records how a time is printed, and returns whether another call or return prints the same. */
  private boolean recordAndFindCollision(
      Map<String, Long> stampByText, double seconds, long stamp) {
    Long other = stampByText.put(formatNumber(seconds), stamp);
    return other != null && other != stamp;
  }

  public String callTime(Operation<?, ?> operation) {
    return formatNumber(operation.callSeconds()) + " s";
  }

  public String returnTime(Operation<?, ?> operation) {
    return formatNumber(operation.returned().orElseThrow().seconds()) + " s";
  }

  /** Formats an operation as one line: its client, its times, and the description. */
  public String line(Operation<?, ?> operation, String description) {
    return "  client %d  %s .. %s  %s"
        .formatted(
            operation.client(),
            formatNumber(operation.callSeconds()),
            operation.isPending() ? "(pending)" : returnTime(operation),
            description);
  }

  private String formatNumber(double seconds) {
    return BigDecimal.valueOf(seconds).setScale(decimals, RoundingMode.HALF_UP).toPlainString();
  }
}
