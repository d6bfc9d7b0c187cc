package labkit.simulator.hooks;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Identity hashes that differ from object to object, and are the same in each run of a seed. The
 * JVM's differ from process to process; build/sim.args makes them all equal, and these hooks give
 * an object its hash before it is first used. Threads that are not simulated are not affected.
 *
 * <p>Each class has its own count, in the order in which hashes are first asked for: what the JDK
 * does only once in a process must not change the hashes of other classes.
 */
public final class IdentityHashes {

  /** Odd, so that the products of different counts differ. */
  private static final int SPREAD = 0x9E37_79B1;

  private static final int FIRST_SWEEP = 1000;

  /**
   * Whether a class overrides hashCode(). The hash of a Class object never changes, either, nor
   * that of an open jar: the JDK keeps these in a map that outlives the run.
   */
  private static final ClassValue<Boolean> HAS_OWN_HASH =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return type == Class.class
              || ZipFile.class.isAssignableFrom(type)
              || overridesHashCode(type);
        }
      };

  /** The numbered objects. Some outlive the run, and the next one clears their hashes. */
  private static List<WeakReference<Object>> numbered = new ArrayList<>();

  private static Map<String, Integer> counts = new HashMap<>();
  private static int start;
  private static int sweepAt = FIRST_SWEEP;

  private IdentityHashes() {}

  /** Loads the classes that the hooks need, before the JDK's maps call them. */
  public static void load() {
    mayHash(new Object());
    give(new Object());
  }

  /** A run begins. */
  public static void begin(long seed) {
    for (WeakReference<Object> reference : numbered) {
      Object object = reference.get();
      if (object != null) {
        MarkWord.clearHash(object);
      }
    }
    numbered = new ArrayList<>();
    counts = new HashMap<>();
    start = Long.hashCode(seed * SPREAD);
    sweepAt = FIRST_SWEEP;
  }

  // ---- hooks

  /** hashCode() of the object is about to be called. */
  public static void mayHash(@Nullable Object object) {
    if (object != null
        && !(object instanceof String)
        && Hooks.isActive()
        && !HAS_OWN_HASH.get(object.getClass())) {
      give(object);
    }
  }

  /** The object's identity hash code is about to be used. */
  public static void number(@Nullable Object object) {
    if (object != null && !(object instanceof Class) && Hooks.isActive()) {
      give(object);
    }
  }

  public static int hashCode(Object object) {
    mayHash(object);
    return object.hashCode();
  }

  public static int identityHashCode(@Nullable Object object) {
    number(object);
    return System.identityHashCode(object);
  }

  /** The hash code of an enum's constant, made of its name: a constant outlives a run. */
  public static int hashOfEnum(Enum<?> constant) {
    Class<?> type = constant.getDeclaringClass();
    return type.getClassLoader() == null
        ? System.identityHashCode(constant)
        : 31 * type.getName().hashCode() + constant.name().hashCode();
  }

  public static String getName(Class<?> type) {
    return withFixedAddress(type, type.getName());
  }

  public static String getSimpleName(Class<?> type) {
    return withFixedAddress(type, type.getSimpleName());
  }

  public static String getTypeName(Class<?> type) {
    return withFixedAddress(type, type.getTypeName());
  }

  // ---- helpers

  /**
   * The name of a lambda's class ends with an address that differs from process to process. The
   * address is replaced rather than cut off, because libraries such as Awaitility parse the name.
   */
  private static String withFixedAddress(Class<?> type, String name) {
    return type.isHidden() && Hooks.isActive()
        ? name.substring(0, name.indexOf('/')).concat("/0x0000000000000000")
        : name;
  }

  /** Gives an object an identity hash, if it has none yet. */
  private static void give(Object object) {
    RaceDetector detector = RaceDetector.current;
    boolean hasNumber = detector != null && detector.objects.hasNumbered(object);
    if (MarkWord.isTaken(object) && !hasNumber) {
      return;
    }
    String name = nameOf(object.getClass());
    int count = counts.getOrDefault(name, 0) + 1; // no lambda: to link one, the JVM needs hashes
    counts.put(name, count);
    int hash = Math.max(1, (start + name.hashCode() + count * SPREAD) & Integer.MAX_VALUE);
    if (hasNumber) {
      RaceDetector.current().objects.rename(object, hash);
    } else {
      MarkWord.setHash(object, hash);
    }
    if (numbered.size() >= sweepAt) {
      sweep();
    }
    numbered.add(new WeakReference<>(object));
  }

  private static void sweep() {
    List<WeakReference<Object>> alive = new ArrayList<>();
    for (WeakReference<Object> reference : numbered) {
      if (reference.get() != null) {
        alive.add(reference);
      }
    }
    numbered = alive;
    sweepAt = FIRST_SWEEP + 2 * alive.size();
  }

  private static boolean overridesHashCode(Class<?> type) {
    for (Class<?> next = type; next != null && next != Object.class; next = next.getSuperclass()) {
      try {
        return next.getDeclaredMethod("hashCode").getParameterCount() == 0;
      } catch (NoSuchMethodException _) {
        // Perhaps a superclass declares it.
      } catch (LinkageError _) {
        return true; // its methods cannot be read: leave its hash code alone
      }
    }
    return false;
  }

  /** The name of a class; for a lambda's class, without the address in it. */
  private static String nameOf(Class<?> type) {
    String name = type.getName();
    return type.isHidden() ? name.substring(0, name.indexOf('/')) : name;
  }
}
