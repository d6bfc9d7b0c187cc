package labkit.simulator.hooks;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

/**
 * Reads and writes the identity hash in an object's mark word, the first word of its header, where
 * the JVM stores the hash on first use. The bit position is found by probing.
 */
final class MarkWord {

  private static final long MARK_WORD_OFFSET = 0;
  private static final long HASH_MASK = 0x7FFF_FFFF;
  private static final long LOCK_MASK = 0b11;

  /** The lock bits of an inflated lock, whose mark word the JVM has moved into the monitor. */
  private static final long INFLATED = 0b10;

  private static final MethodHandle GET = unsafeMethod("getLong", Object.class, long.class);
  private static final MethodHandle COMPARE_AND_SET =
      unsafeMethod("compareAndSetLong", Object.class, long.class, long.class, long.class);
  private static final int HASH_SHIFT = findShift();

  private MarkWord() {}

  private static MethodHandle unsafeMethod(String name, Class<?>... parameters) {
    Class<?> unsafe = JdkMembers.loadClass("jdk.internal.misc.Unsafe");
    return JdkMembers.call(() ->
        MethodHandles.lookup()
            .unreflect(unsafe.getMethod(name, parameters))
            .bindTo(unsafe.getMethod("getUnsafe").invoke(null)));
  }

  /** Requires -XX:hashCode=2, with which every hash is 1, so hashing sets only the lowest bit. */
  private static int findShift() {
    Object probe = new Object();
    long before = get(probe);
    int hash = System.identityHashCode(probe);
    long bit = get(probe) ^ before;
    if (hash != 1 || Long.bitCount(bit) != 1) {
      throw new IllegalStateException("cannot find where this JDK stores identity hash codes");
    }
    return Long.numberOfTrailingZeros(bit);
  }

  /** Zero if the object has no hash yet, and negative if its lock is {@link #INFLATED}. */
  static int hash(Object object) {
    long word = get(object);
    return (word & LOCK_MASK) == INFLATED ? -1 : (int) (word >>> HASH_SHIFT & HASH_MASK);
  }

  /** Also true if the object's lock is inflated, since the hash cannot be set then. */
  static boolean hasHash(Object object) {
    return hasHash(get(object));
  }

  private static boolean hasHash(long word) {
    return (word & LOCK_MASK) == INFLATED || (word & HASH_MASK << HASH_SHIFT) != 0;
  }

  /** Sets a positive hash, unless {@link #hasHash(Object)} is already true. */
  static void setHash(Object object, int hash) {
    long word = get(object);
    while (!hasHash(word) && !compareAndSet(object, word, word | (long) hash << HASH_SHIFT)) {
      word = get(object);
    }
  }

  static void clearHash(Object object) {
    long word = get(object);
    while ((word & LOCK_MASK) != INFLATED
        && !compareAndSet(object, word, word & ~(HASH_MASK << HASH_SHIFT))) {
      word = get(object);
    }
  }

  private static long get(Object object) {
    try {
      return (long) GET.invokeExact(object, MARK_WORD_OFFSET);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean compareAndSet(Object object, long expected, long word) {
    try {
      return (boolean) COMPARE_AND_SET.invokeExact(object, MARK_WORD_OFFSET, expected, word);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
