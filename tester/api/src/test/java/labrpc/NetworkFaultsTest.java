package labrpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import labrpc.hooks.FaultInjector;
import org.junit.jupiter.api.Test;

/**
 * Checks the distributions of the network's losses and delays. The seed is fixed, so the tests are
 * deterministic. The bounds are six standard deviations, so almost any other seed would pass too.
 */
class NetworkFaultsTest {

  private static final int DRAWS = 200_000;

  private final NetworkFaults faults = new NetworkFaults(FaultInjector.of(new Random(2026)));

  @Test
  void losesOneRequestInTen() {
    assertRate(faults::losesRequest, 0.1);
  }

  @Test
  void losesOneReplyInTen() {
    assertRate(faults::losesReply, 0.1);
  }

  @Test
  void holdsBackTwoRepliesInThree() {
    assertRate(() -> faults.reorderingDelayMs() > 0, 2.0 / 3);
  }

  @Test
  void requestDelayIsUniformFrom0To26Ms() {
    assertUniform(faults::requestDelayMs, 27);
  }

  @Test
  void unreachableDelayIsUniformFrom0To99Ms() {
    assertUniform(faults::unreachableDelayMs, 100);
  }

  @Test
  void longUnreachableDelayIsUniformFrom0To6999Ms() {
    int[] perSecond = new int[7];
    for (int i = 0; i < DRAWS; i++) {
      perSecond[faults.unreachableLongDelayMs() / 1000]++; // throws if out of range
    }
    assertUniform(perSecond);
  }

  @Test
  void replyDelayIs200To2199MsAndSkewedLow() {
    double sum = 0;
    for (int i = 0; i < DRAWS; ) {
      int ms = faults.reorderingDelayMs();
      if (ms > 0) {
        assertThat(ms).isBetween(200, 2199);
        sum += ms;
        i++;
      }
    }
    // A uniform draw up to a uniform draw below 2000: mean 499.75, standard deviation below 500.
    assertThat(sum / DRAWS).isCloseTo(699.75, within(6 * 500 / Math.sqrt(DRAWS)));
  }

  private static void assertRate(BooleanSupplier draw, double rate) {
    int hits = 0;
    for (int i = 0; i < DRAWS; i++) {
      hits += draw.getAsBoolean() ? 1 : 0;
    }
    assertNear(hits, rate);
  }

  private static void assertUniform(IntSupplier draw, int values) {
    int[] counts = new int[values];
    for (int i = 0; i < DRAWS; i++) {
      counts[draw.getAsInt()]++; // throws if out of range
    }
    assertUniform(counts);
  }

  private static void assertUniform(int[] counts) {
    for (int count : counts) {
      assertNear(count, 1.0 / counts.length);
    }
  }

  private static void assertNear(int hits, double rate) {
    double sigma = Math.sqrt(DRAWS * rate * (1 - rate));
    assertThat((double) hits).isBetween(DRAWS * rate - 6 * sigma, DRAWS * rate + 6 * sigma);
  }
}
