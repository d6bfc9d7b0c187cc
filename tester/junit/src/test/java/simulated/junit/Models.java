package simulated.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static simulated.junit.Failing.both;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import labkit.checker.Model;
import labkit.junit.SimulatedHistory;
import labkit.junit.SimulatedTest;
import org.junit.jupiter.api.Test;

/** Counters that are checked against a model. */
public class Models {

  /** Its input is an ArrayList of amounts, because the race detector watches those. */
  private static final class Sum implements Model<Integer, List<Integer>, Integer> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public Step<Integer, Integer> step(Integer total, List<Integer> amounts) {
      int next = total;
      for (int amount : amounts) {
        next += amount;
      }
      return new Step<>(next, next);
    }
  }

  private final SimulatedHistory<List<Integer>, Integer> history =
      new SimulatedHistory<>(new Sum());
  private final AtomicInteger counter = new AtomicInteger();
  private int unguarded;

  private void increment(int client, Supplier<Integer> call) {
    List<Integer> amounts = new ArrayList<>();
    amounts.add(1);
    history.call(client, amounts, call);
  }

  @SimulatedTest(races = true, seeds = 20)
  void checksWithoutJoining() throws InterruptedException {
    Thread.startVirtualThread(() -> increment(0, counter::incrementAndGet));
    Thread.startVirtualThread(() -> increment(1, counter::incrementAndGet));
    Thread.sleep(1000);
    history.checkLinearizable();
  }

  @SimulatedTest
  void lostUpdate() {
    Supplier<Integer> getThenSet =
        () -> {
          int next = counter.get() + 1;
          counter.set(next);
          return next;
        };
    both(() -> increment(0, getThenSet), () -> increment(1, getThenSet));
    history.checkLinearizable();
  }

  // The calls are a second apart, so only the history's lock could order them.
  @SimulatedTest(races = true, seeds = 1)
  void dataRace() throws InterruptedException {
    Thread.startVirtualThread(() -> increment(0, () -> ++unguarded));
    Thread.sleep(1000);
    history.checkLinearizable();
    increment(1, () -> ++unguarded);
  }

  @Test
  void notSimulated() {
    increment(0, counter::incrementAndGet);
  }

  @SimulatedTest(seeds = 1)
  @SuppressWarnings("NullAway") // the bug under test
  void swallowedNull() {
    increment(0, counter::incrementAndGet);
    CompletableFuture.runAsync(() -> increment(1, () -> null)).exceptionally(_ -> null).join();
    history.checkLinearizable();
  }

  @SimulatedTest(seeds = 1)
  void noResults() {
    history.checkLinearizable();
  }

  @SimulatedTest(seeds = 5)
  void checksInNoTime() {
    history.call(0, Collections.nCopies(10_000, 1), () -> 10_000);
    long start = System.nanoTime();
    history.checkLinearizable();
    long end = System.nanoTime();
    assertEquals(System.nanoTime() - end, end - start, "only reading the clock takes time");
  }

  /** Its states are large, so that it exhausts the search's budget quickly. */
  private static final class Log implements Model<String, Integer, Boolean> {
    @Override
    public String initial() {
      return ".".repeat(100_000);
    }

    @Override
    public Step<String, Boolean> step(String log, Integer entry) {
      return new Step<>(log + entry, true);
    }
  }

  @SimulatedTest(seeds = 1)
  void undecided() {
    var appends = new SimulatedHistory<>(new Log());
    for (int entry = 0; entry < 2500; entry++) {
      appends.call(0, entry, () -> true);
    }
    appends.checkLinearizable();
  }
}
