package simulated;

import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/** Samples whose results differ between JDK 25 and later ones, unless they are simulated. */
public final class JdkVersions {

  private static final class Plain {}

  private record Inner(Object any) {}

  private record Outer(int number, Inner inner, Plain plain, Object any, String text) {}

  private JdkVersions() {}

  /** In a fixed order. */
  public static Map<String, Callable<Object>> samples() {
    Map<String, Callable<Object>> all = new LinkedHashMap<>();
    all.put("SecureRandom", () -> draws(new SecureRandom()));
    all.put("SecureRandom by name", () -> draws(SecureRandom.getInstance("SHA1PRNG")));
    all.put("ThreadLocalRandom", () -> draws(ThreadLocalRandom.current()));
    all.put("default generator", () -> draws(RandomGenerator.getDefault()));
    all.put(
        "hash of a record",
        () -> new Outer(1, new Inner(new Plain()), new Plain(), new Plain(), "a").hashCode());
    all.put("interrupted take", JdkVersions::takeWhileInterrupted);
    return all;
  }

  /** A generator may keep a second Gaussian, which must not reach the next run. */
  private static List<Number> draws(RandomGenerator random) {
    return List.of(
        random.longs(4).sum(),
        random.nextLong(300),
        random.nextInt(300),
        random.nextDouble(),
        random.nextGaussian());
  }

  private static int takeWhileInterrupted() throws InterruptedException {
    BlockingDeque<Integer> deque = new LinkedBlockingDeque<>();
    Thread.currentThread().interrupt();
    deque.put(7);
    int taken = deque.take();
    return Thread.interrupted() ? taken : -1;
  }
}
