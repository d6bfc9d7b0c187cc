package labkit.simulator.rewriting;

import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import labkit.Standalone;
import labkit.simulator.hooks.Hooks;
import labkit.simulator.hooks.InitializerHooks;
import org.jspecify.annotations.Nullable;

/**
 * The static state of the code under test, which must not leak from run to run.
 *
 * <p>All classes that can be reached from the tests are initialized once, in a run that does
 * nothing else. Each real run begins by running the same initializers again, in the order in which
 * they had ended. The classes stay loaded, and their compiled code stays, too.
 *
 * <p>The constants of an enum and the fields of an interface cannot be assigned again, so the
 * objects to which they refer are reset field by field. This does not reset what an interface's
 * constant holds in an immutable collection or a record, nor objects to which an enum's constructor
 * has passed {@code this}.
 */
public final class StaticState {

  /** The packages of the JDK that build/sim.args opens. */
  private static final Set<String> OPENED =
      Set.of(
          "java.util",
          "java.util.concurrent",
          "java.util.concurrent.atomic",
          "java.util.concurrent.locks");

  /** The classes that simulations of this JVM have initialized, in this order. */
  private static final List<Class<?>> INITIALIZED = new ArrayList<>();

  private static final List<FailedInitializer> FAILED = new ArrayList<>();

  private final ClassLoader loader;
  private final List<String> roots;
  private final List<MethodHandle> initializers = new ArrayList<>();

  /**
   * @param roots the names of the classes with which a run begins
   */
  public StaticState(ClassLoader loader, List<String> roots) {
    this.loader = loader;
    this.roots = List.copyOf(roots);
  }

  /** Initializes the classes for the first time. */
  public void initialize() throws ClassNotFoundException {
    Hooks.initializedEarly().forEach(this::resetInEachRun);
    Set<String> reachable = reachable();
    for (Class<?> type : INITIALIZED) { // for other roots, which share classes with these
      if (reachable.contains(type.getName())) {
        resetInEachRun(type);
      }
    }
    for (String name : reachable) {
      try {
        Class.forName(name, true, loader);
      } catch (LinkageError e) {
        // As in real time, only code that uses the class fails.
        if (!isCausedByEarlierFailure(e)) {
          FAILED.add(FailedInitializer.of(name, e));
        }
      }
    }
  }

  private static boolean isCausedByEarlierFailure(LinkageError error) {
    return error instanceof NoClassDefFoundError
        && error.getCause() instanceof ExceptionInInitializerError;
  }

  /** The classes that could not be initialized. The JVM never tries a second time. */
  public static List<FailedInitializer> failedInitializers() {
    return List.copyOf(FAILED);
  }

  /** A static initializer has ended for the first time. */
  public void initialized(Class<?> type) {
    INITIALIZED.add(type);
    resetInEachRun(type);
  }

  private void resetInEachRun(Class<?> type) {
    try {
      Method initializer = type.getDeclaredMethod(InitializerHooks.RESET);
      initializer.setAccessible(true);
      initializers.add(MethodHandles.lookup().unreflect(initializer));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " was not rewritten", e);
    }
  }

  /** Runs all initializers again. */
  public void reset() throws Throwable {
    for (MethodHandle initializer : List.copyOf(initializers)) {
      initializer.invokeExact();
    }
  }

  /** Resets an object by copying all fields or elements of a new one. */
  @SuppressWarnings("ReferenceEquality")
  public static void renew(@Nullable Object fresh, @Nullable Object old) {
    if (fresh == null || old == null || fresh == old || fresh.getClass() != old.getClass()) {
      return;
    }
    if (old.getClass().isArray()) {
      int length = Math.min(Array.getLength(fresh), Array.getLength(old));
      System.arraycopy(fresh, 0, old, 0, length);
      return;
    }
    for (Class<?> type = old.getClass(); isMutable(type); type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          copy(field, fresh, old);
        }
      }
    }
  }

  /** Not the JDK's values, which may be shared, nor records, which the JVM protects. */
  private static boolean isMutable(@Nullable Class<?> type) {
    return type != null
        && type != Object.class
        && type != Enum.class
        && !type.isRecord()
        && !type.isHidden()
        && ((Standalone.isOn()
                ? !type.getModule().isNamed()
                : type.getModule() != Object.class.getModule())
            || (OPENED.contains(type.getPackageName())
                && !type.getName().startsWith("java.util.ImmutableCollections")));
  }

  private static void copy(Field field, Object from, Object to) {
    try {
      field.setAccessible(true);
      field.set(to, field.get(from));
    } catch (IllegalAccessException | InaccessibleObjectException e) {
      Hooks.refuse("a constant that holds a " + to.getClass().getName());
    }
  }

  /** The roots and the classes under test that they refer to, directly or not. */
  private Set<String> reachable() {
    Set<String> found = new LinkedHashSet<>(roots);
    Deque<String> toRead = new ArrayDeque<>(roots);
    while (!toRead.isEmpty()) {
      String next = toRead.remove();
      ClassModel model =
          ClassFiles.parse(loader, next.replace('.', '/'))
              .orElseThrow(() -> new IllegalArgumentException("there is no class " + next));
      for (PoolEntry entry : model.constantPool()) {
        if (entry instanceof ClassEntry named
            && !named.asSymbol().isArray()
            && CodeUnderTest.contains(loader, named.asInternalName())) {
          String name = named.asInternalName().replace('/', '.');
          if (found.add(name)) {
            toRead.add(name);
          }
        }
      }
    }
    return found;
  }
}
