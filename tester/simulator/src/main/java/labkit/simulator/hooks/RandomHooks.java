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
 * Hooks that derive random numbers from the seed. The JDK's generators and seed counters are
 * shared, so a call on one thread would otherwise shift the numbers that other threads get.
 */
public final class RandomHooks {

  private RandomHooks() {}

  /** A seeded number in a simulation, and zero otherwise. Also replaces Random.seedUniquifier(). */
  public static long randomLong() {
    return Hooks.active().randomLong();
  }

  public static UUID randomUUID() {
    // The masks set the version (4) and variant bits of a random UUID.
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

  /** Replaces the shared counter from which the JDK seeds each new generator. */
  public static long nextSeed(AtomicLong counter, long step) {
    return Hooks.isActive() ? randomLong() : counter.getAndAdd(step);
  }

  public static int nextSeed(AtomicInteger counter, int step) {
    return Hooks.isActive() ? (int) randomLong() : counter.addAndGet(step);
  }

  /** Zero in a simulation, since a time-based seed would depend on everything that came before. */
  public static long nanoTimeForSeed() {
    return Hooks.isActive() ? 0 : System.nanoTime();
  }

  /** Pins the iteration order of immutable sets and maps, which the JDK randomizes at startup. */
  public static long immutableCollectionSalt() {
    return 0x9E37_79B9L;
  }

  /** Replaces the JDK's random choice of the direction in which those sets and maps iterate. */
  public static boolean isImmutableCollectionReversed() {
    return false;
  }

  /** Fills the array with seeded bytes. Returns false outside a simulation. */
  public static boolean tryFill(byte[] bytes) {
    if (!Hooks.isActive()) {
      return false;
    }
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) randomLong();
    }
    return true;
  }

  /** Seeded bytes in a simulation, and null otherwise. */
  public static byte @Nullable [] randomBytes(int count) {
    byte[] bytes = new byte[Hooks.isActive() ? count : 0];
    return tryFill(bytes) ? bytes : null;
  }

  /** Replaces {@link SecureRandom} in rewritten code. */
  public static final class SeededSecureRandom extends SecureRandom {

    public SeededSecureRandom() {
      super(new SeededSpi(), null);
    }

    /** Ignores the seed. A real SecureRandom's output is not determined by its seed either. */
    public SeededSecureRandom(byte[] seed) {
      this();
    }
  }

  private static final class SeededSpi extends SecureRandomSpi {

    @Override
    protected void engineSetSeed(byte[] seed) {}

    @Override
    protected void engineNextBytes(byte[] bytes) {
      if (!tryFill(bytes)) {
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
