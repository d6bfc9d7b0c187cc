package labkit.checker;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Formats operations and times for explanations. Times have three decimals, or six if two calls or
 * returns would otherwise appear to be simultaneous.
 */
record HistoryFormatter(int decimals) {

  static HistoryFormatter forOperations(Collection<? extends Operation<?, ?>> operations) {
    HistoryFormatter coarse = new HistoryFormatter(3);
    // A stamp is the sequence number that identifies a call or return.
    Map<String, Set<Long>> stampsByText = new HashMap<>();
    BiConsumer<Double, Long> add =
        (seconds, stamp) ->
            stampsByText
                .computeIfAbsent(coarse.formatNumber(seconds), _ -> new HashSet<>())
                .add(stamp);
    for (Operation<?, ?> operation : operations) {
      add.accept(operation.callSeconds(), operation.call());
      operation.returned().ifPresent(it -> add.accept(it.seconds(), it.stamp()));
    }
    boolean isAmbiguous = stampsByText.values().stream().anyMatch(it -> it.size() > 1);
    return isAmbiguous ? new HistoryFormatter(6) : coarse;
  }

  String callTime(Operation<?, ?> operation) {
    return formatNumber(operation.callSeconds()) + " s";
  }

  String returnTime(Operation<?, ?> operation) {
    return formatNumber(operation.returned().orElseThrow().seconds()) + " s";
  }

  /** Formats an operation as one line: its client, its times, and the description. */
  String line(Operation<?, ?> operation, String description) {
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
