package labkit.simulator.hooks;

import java.security.SecureRandom;
import java.security.SecureRandomSpi;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The hooks for random numbers, which come from the seed of the simulation. The JDK has generators
 * and counters that all threads share: each call would shift the numbers of the other threads.
 */
public final class RandomHooks {

  private RandomHooks() {}

  /** A random number on a simulated thread, elsewhere zero. */
  public static long randomLong() {
    return Hooks.active().randomLong();
  }

  public static UUID randomUUID() {
    return Hooks.isActive()
        ? new UUID(randomLong() & ~0xF000L | 0x4000L, randomLong() & ~(0xC0L << 56) | (0x80L << 56))
        : UUID.randomUUID();
  }

  public static double random() {
    return Hooks.isActive() ? new Random(randomLong()).nextDouble() : Math.random();
  }

  public static void shuffle(List<?> list) {
    if (Hooks.isActive()) {
      Collections.shuffle(list, new Random(randomLong()));
    } else {
      Collections.shuffle(list);
    }
  }

  /** The seed of a new generator, which the JDK takes from a counter. */
  public static long nextSeed(AtomicLong counter, long step) {
    return Hooks.isActive() ? randomLong() : counter.getAndAdd(step);
  }

  public static int nextSeed(AtomicInteger counter, int step) {
    return Hooks.isActive() ? (int) randomLong() : counter.addAndGet(step);
  }

  /** Zero in a simulation: a seed made of the time would depend on all that happened before. */
  public static long nanoTimeForSeed() {
    return Hooks.isActive() ? 0 : System.nanoTime();
  }

  /** Where the iteration of an immutable set begins. The JDK draws this at each start of a JVM. */
  public static long salt() {
    return 0x9E37_79B9L;
  }

  public static boolean isReversed() {
    return false;
  }

  /** Fills the array with random bytes if the thread is simulated; returns whether it did. */
  public static boolean fills(byte[] bytes) {
    if (!Hooks.isActive()) {
      return false;
    }
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) randomLong();
    }
    return true;
  }

  /** So many random bytes on a simulated thread, elsewhere null. */
  public static byte @Nullable [] randomBytes(int count) {
    byte[] bytes = new byte[Hooks.isActive() ? count : 0];
    return fills(bytes) ? bytes : null;
  }

  /** Replaces {@link SecureRandom} in rewritten code. */
  public static final class SeededSecureRandom extends SecureRandom {

    public SeededSecureRandom() {
      super(new Source(), null);
    }

    /** Ignores the seed: in the original, too, it only adds to the randomness. */
    public SeededSecureRandom(byte[] seed) {
      this();
    }
  }

  private static final class Source extends SecureRandomSpi {

    @Override
    protected void engineSetSeed(byte[] seed) {}

    @Override
    protected void engineNextBytes(byte[] bytes) {
      if (!fills(bytes)) {
        new SecureRandom().nextBytes(bytes);
      }
    }

    @Override
    protected byte[] engineGenerateSeed(int count) {
      byte[] seed = new byte[count];
      engineNextBytes(seed);
      return seed;
    }
  }
}
