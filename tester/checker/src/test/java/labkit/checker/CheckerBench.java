package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import labkit.checker.KvOutput.Found;

/**
 * Times the checker on single-key histories: {@code CheckerBench <operations>...}. Each history is
 * checked as is and with a stale read at its end, and the faster of two runs is reported.
 */
final class CheckerBench {

  private final KvChecker checker = new KvChecker();

  private CheckerBench() {}

  public static void main(String[] args) {
    CheckerBench bench = new CheckerBench();
    for (int i = 0; i < 5; i++) {
      bench.checker.check(history(100_000, 0.05)); // warm-up
    }
    System.out.println("operations     retries       legal   illegal");
    for (String operations : args) {
      for (double retryRate : new double[] {0, 0.05, 0.2}) {
        List<Operation<KvInput, KvOutput>> correct =
            history(Integer.parseInt(operations), retryRate);
        System.out.printf(
            "%10s  %8.0f %%  %10s  %8s%n",
            operations, 100 * retryRate, bench.time(correct), bench.time(withStaleRead(correct)));
      }
    }
  }

  private static List<Operation<KvInput, KvOutput>> history(int operations, double retryRate) {
    return RandomHistories.correct(new SplittableRandom(operations), operations, 30, retryRate);
  }

  private String time(List<Operation<KvInput, KvOutput>> history) {
    long best = Long.MAX_VALUE;
    for (int run = 0; run < 2; run++) {
      long start = System.nanoTime();
      checker.check(history);
      best = Math.min(best, System.nanoTime() - start);
    }
    return "%.1f ms".formatted(best / 1e6);
  }

  /** Makes the last Get return the first Get's result. */
  private static List<Operation<KvInput, KvOutput>> withStaleRead(
      List<Operation<KvInput, KvOutput>> history) {
    List<Operation<KvInput, KvOutput>> gets =
        history.stream().filter(it -> it.output().orElse(null) instanceof Found).toList();
    var last = gets.getLast();
    var end = last.returned().orElseThrow();
    KvOutput old = gets.getFirst().output().orElseThrow();
    List<Operation<KvInput, KvOutput>> stale = new ArrayList<>(history);
    stale.set(
        last.id(), last.with(Optional.of(new Operation.Return<>(old, end.stamp(), end.seconds()))));
    return stale;
  }
}
