package labkit.simulator.hooks;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

/**
 * Reads and writes the identity hash of an object in its mark word, the first word of its header.
 * The JVM stores the hash there when it is first asked for. A trial finds its position in the word.
 */
final class MarkWord {

  private static final long OFFSET = 0;
  private static final long HASH_BITS = 0x7FFF_FFFF;
  private static final long LOCK_BITS = 3;

  /** The JVM has made a monitor for the object, and keeps the mark word there. */
  private static final long HAS_MONITOR = 2;

  private static final MethodHandle GET = ofUnsafe("getLong", Object.class, long.class);
  private static final MethodHandle COMPARE_AND_SET =
      ofUnsafe("compareAndSetLong", Object.class, long.class, long.class, long.class);
  private static final int SHIFT = findShift();

  private MarkWord() {}

  private static MethodHandle ofUnsafe(String name, Class<?>... parameters) {
    Class<?> unsafe = JdkMembers.type("jdk.internal.misc.Unsafe");
    return JdkMembers.call(() ->
        MethodHandles.lookup()
            .unreflect(unsafe.getMethod(name, parameters))
            .bindTo(unsafe.getMethod("getUnsafe").invoke(null)));
  }

  /** With -XX:hashCode=2 every hash is 1: asking for it sets exactly its lowest bit. */
  private static int findShift() {
    Object trial = new Object();
    long before = get(trial);
    int hash = System.identityHashCode(trial);
    long bit = get(trial) ^ before;
    if (hash != 1 || Long.bitCount(bit) != 1) {
      throw new IllegalStateException("cannot find where this JDK stores identity hash codes");
    }
    return Long.numberOfTrailingZeros(bit);
  }

  /** The hash; zero: it has none yet; negative: the JVM keeps it elsewhere. */
  static int hash(Object object) {
    long word = get(object);
    return (word & LOCK_BITS) == HAS_MONITOR ? -1 : (int) (word >>> SHIFT & HASH_BITS);
  }

  /** Whether somebody has asked for the object's hash, or the JVM keeps it elsewhere. */
  static boolean isTaken(Object object) {
    return isTaken(get(object));
  }

  private static boolean isTaken(long word) {
    return (word & LOCK_BITS) == HAS_MONITOR || (word & HASH_BITS << SHIFT) != 0;
  }

  /** Gives the object a hash, which must be positive, if it has none. */
  static void setHash(Object object, int hash) {
    long word = get(object);
    while (!isTaken(word) && !compareAndSet(object, word, word | (long) hash << SHIFT)) {
      word = get(object);
    }
  }

  /** Removes the hash from the object. */
  static void clearHash(Object object) {
    long word = get(object);
    while ((word & LOCK_BITS) != HAS_MONITOR
        && !compareAndSet(object, word, word & ~(HASH_BITS << SHIFT))) {
      word = get(object);
    }
  }

  private static long get(Object object) {
    try {
      return (long) GET.invokeExact(object, OFFSET);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean compareAndSet(Object object, long expected, long word) {
    try {
      return (boolean) COMPARE_AND_SET.invokeExact(object, OFFSET, expected, word);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
