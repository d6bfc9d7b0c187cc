package labkit.simulator.hooks;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.TypeDescriptor;
import java.lang.ref.WeakReference;
import java.lang.runtime.ObjectMethods;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Assigns identity hashes that are distinct, yet the same in every run of a seed. The JVM's own
 * vary between processes, so build/sim.args makes them all 1, and these hooks overwrite an object's
 * hash before its first use. Only {@link #hashOfEnum} affects threads outside the simulation.
 *
 * <p>Each class has its own counter, so that the JDK's one-time work in a process does not shift
 * the hashes of other classes.
 */
public final class IdentityHashes {

  /** Scatters consecutive counts. It is odd, so different counts yield different products. */
  private static final int MULTIPLIER = 0x9E37_79B1;

  private static final int FIRST_PRUNE_SIZE = 1000;

  /**
   * Whether to leave a class's hashCode() alone, usually because it is overridden. Class objects
   * and open jars also keep their hashes, because the JDK stores them in maps that outlive the run.
   */
  private static final ClassValue<Boolean> KEEPS_OWN_HASH =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return type == Class.class
              || ZipFile.class.isAssignableFrom(type)
              || overridesHashCode(type);
        }
      };

  /** The objects hashed in this run. Some outlive it, so the next run clears their hashes. */
  private static List<WeakReference<Object>> hashed = new ArrayList<>();

  private static Map<String, Integer> countsByClassName = new HashMap<>();
  private static int seedOffset;
  private static int pruneAtSize = FIRST_PRUNE_SIZE;

  private IdentityHashes() {}

  /** Loads the classes that the hooks need, before the JDK's maps call them. */
  public static void load() {
    beforeHashCode(new Object());
    assignHash(new Object());
  }

  public static void beginRun(long seed) {
    for (WeakReference<Object> reference : hashed) {
      Object object = reference.get();
      if (object != null) {
        MarkWord.clearHash(object);
      }
    }
    hashed = new ArrayList<>();
    countsByClassName = new HashMap<>();
    seedOffset = Long.hashCode(seed * MULTIPLIER);
    pruneAtSize = FIRST_PRUNE_SIZE;
  }

  // ---- Hooks, which rewritten code calls before, or instead of, the JDK method

  public static void beforeHashCode(@Nullable Object object) {
    if (object != null
        && !(object instanceof String || object instanceof Integer || object instanceof Long)
        && !(object instanceof Record)
        && Hooks.isActive()
        && !KEEPS_OWN_HASH.get(object.getClass())) {
      assignHash(object);
    }
  }

  public static void beforeIdentityHash(@Nullable Object object) {
    if (object != null && !(object instanceof Class) && Hooks.isActive()) {
      assignHash(object);
    }
  }

  public static int hashCode(Object object) {
    beforeHashCode(object);
    return object.hashCode();
  }

  public static int identityHashCode(@Nullable Object object) {
    beforeIdentityHash(object);
    return System.identityHashCode(object);
  }

  /** Like {@link ObjectMethods#bootstrap}, but each component passes {@link #beforeHashCode}. */
  public static Object linkRecordHashCode(
      MethodHandles.Lookup lookup,
      String name,
      TypeDescriptor type,
      Class<?> recordClass,
      String names,
      MethodHandle... getters)
      throws Throwable {
    MethodHandle hook =
        MethodHandles.lookup()
            .findStatic(
                IdentityHashes.class,
                "withHash",
                MethodType.methodType(Object.class, Object.class));
    MethodHandle[] hooked = getters.clone();
    for (int i = 0; i < hooked.length; i++) {
      Class<?> component = hooked[i].type().returnType();
      if (!component.isPrimitive()) {
        hooked[i] =
            MethodHandles.filterReturnValue(
                hooked[i], hook.asType(MethodType.methodType(component, component)));
      }
    }
    return ObjectMethods.bootstrap(lookup, name, type, recordClass, names, hooked);
  }

  static @Nullable Object withHash(@Nullable Object component) {
    beforeHashCode(component);
    return component;
  }

  /** Derives a non-JDK enum constant's hash from its name, because it outlives the run. */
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

  // ---- Helpers

  /**
   * The name of a lambda's class ends with an address that differs from process to process. The
   * address is replaced rather than cut off, because libraries such as Awaitility parse the name.
   */
  private static String withFixedAddress(Class<?> type, String name) {
    return type.isHidden() && Hooks.isActive()
        ? name.substring(0, name.indexOf('/')).concat("/0x0000000000000000")
        : name;
  }

  /** Does nothing if the object already has a hash. */
  private static void assignHash(Object object) {
    ShadowTable shadows = StepHooks.shadows();
    boolean hasShadowId = shadows.hasId(object); // it is where the hash goes
    if (MarkWord.hasHash(object) && !hasShadowId) {
      return;
    }
    String name = nameOf(object.getClass());
    // Not merge: linking its lambda would reenter the hooks.
    int count = countsByClassName.getOrDefault(name, 0) + 1;
    countsByClassName.put(name, count);
    int hash = Math.max(1, (seedOffset + name.hashCode() + count * MULTIPLIER) & Integer.MAX_VALUE);
    if (hasShadowId) {
      shadows.replaceIdWithHash(object, hash);
    } else {
      MarkWord.setHash(object, hash);
    }
    if (hashed.size() >= pruneAtSize) {
      forgetCollected();
    }
    hashed.add(new WeakReference<>(object));
  }

  private static void forgetCollected() {
    List<WeakReference<Object>> alive = new ArrayList<>();
    for (WeakReference<Object> reference : hashed) {
      if (reference.get() != null) {
        alive.add(reference);
      }
    }
    hashed = alive;
    pruneAtSize = FIRST_PRUNE_SIZE + 2 * alive.size();
  }

  private static boolean overridesHashCode(Class<?> type) {
    for (Class<?> next = type; next != null && next != Object.class; next = next.getSuperclass()) {
      try {
        return next.getDeclaredMethod("hashCode").getParameterCount() == 0; // true if it exists
      } catch (NoSuchMethodException _) {
        // A superclass may declare it.
      } catch (LinkageError _) {
        return true; // its methods cannot be resolved, so leave its hash alone
      }
    }
    return false;
  }

  /** The class's name, without the address if it is a lambda's. */
  private static String nameOf(Class<?> type) {
    String name = type.getName();
    return type.isHidden() ? name.substring(0, name.indexOf('/')) : name;
  }
}
