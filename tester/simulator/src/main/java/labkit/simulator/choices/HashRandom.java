package labkit.simulator.choices;

/** Derives pseudorandom numbers from hashes, so they do not depend on the order of draws. */
public final class HashRandom {

  private static final long GOLDEN_GAMMA = 0x9E37_79B9_7F4A_7C15L;

  private HashRandom() {}

  /** Hashes two numbers into one, using SplittableRandom's finalizer. */
  public static long mix(long a, long b) {
    long z = (a ^ (b * GOLDEN_GAMMA)) + GOLDEN_GAMMA + (b << 1);
    z = (z ^ (z >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D0_49BB_1331_11EBL;
    return z ^ (z >>> 31);
  }

  /** Maps a hash to a uniform number in [0, 1), using as many top bits as a double holds. */
  public static double toUnitInterval(long hash) {
    return (hash >>> 11) * 0x1.0p-53;
  }

  /** Uniform in [0, bound). */
  public static int below(long hash, int bound) {
    return (int) (toUnitInterval(hash) * bound);
  }

  /** Exponentially distributed with mean 1. */
  public static double exponential(long hash) {
    return -StrictMath.log(1 - toUnitInterval(hash));
  }

  /** Maps a fraction in [0, 1) to [min, max) on a logarithmic scale. */
  static double logUniform(double fraction, double min, double max) {
    return min * StrictMath.pow(max / min, fraction);
  }
}
