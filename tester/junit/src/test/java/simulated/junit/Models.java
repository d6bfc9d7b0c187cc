package simulated.junit;

import static simulated.junit.Failing.both;

import java.util.ArrayList;
import java.util.List;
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
}
