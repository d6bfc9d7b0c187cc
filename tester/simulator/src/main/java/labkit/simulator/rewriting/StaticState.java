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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.events.OneLine;
import labkit.simulator.hooks.Hooks;
import labkit.simulator.hooks.InitializerHooks;
import labkit.usercode.RemoteThrowable;
import labkit.usercode.Standalone;
import labkit.usercode.UserCode;
import org.jspecify.annotations.Nullable;

/**
 * Resets the static state of the code under test, so that it cannot leak between runs.
 *
 * <p>A preparatory run initializes every class reachable from the tests. Each real run then starts
 * by repeating those initializers, in the order they finished. The classes stay loaded and keep
 * their JIT-compiled code.
 *
 * <p>Enum constants and interface fields cannot be reassigned, so their objects are reset field by
 * field. Two cases are missed: a mutable object inside an immutable collection or record that an
 * interface constant holds, and an object to which an enum constructor passed {@code this}.
 */
public final class StaticState {

  /**
   * A class under test that failed to initialize before the first run.
   *
   * @param thrown what its static initializer threw, or why the JVM rejected the class
   */
  public record FailedInitializer(String className, Throwable thrown) {

    static FailedInitializer of(String className, LinkageError error) {
      Throwable cause = error instanceof ExceptionInInitializerError ? error.getCause() : null;
      return new FailedInitializer(
          className, RemoteThrowable.safeToPrint(cause == null ? error : cause));
    }

    /** Whether the class comes from one of the solution's jars. */
    public boolean isInLibrary() {
      return !UserCode.jarOf(className).isEmpty();
    }

    public String describe() {
      return "static initialization of %s failed%s: %s"
          .formatted(
              className,
              UserCode.innermostLine(thrown.getStackTrace())
                  .map(place -> " at " + place)
                  .orElse(""),
              OneLine.of(thrown.toString()));
    }
  }

  /** The JDK packages that build/sim.args opens to reflection. */
  private static final Set<String> OPENED_PACKAGES =
      Set.of(
          "java.util",
          "java.util.concurrent",
          "java.util.concurrent.atomic",
          "java.util.concurrent.locks");

  /** Every class that a simulation in this JVM has initialized, in order. */
  private static final List<Class<?>> INITIALIZED = new ArrayList<>();

  private static final List<FailedInitializer> FAILED_INITIALIZERS = new ArrayList<>();

  private final ClassLoader loader;
  private final List<String> entryClassNames;

  /** By class name, in the order in which each run repeats them. */
  private final Map<String, MethodHandle> initializers = new LinkedHashMap<>();

  /** How many of the initializers the preparatory run found. The rest ran during a test. */
  private int preparedCount;

  public StaticState(ClassLoader loader, List<String> entryClassNames) {
    this.loader = loader;
    this.entryClassNames = List.copyOf(entryClassNames);
  }

  /** The preparatory run: initializes the classes, and collects their initializers for reset(). */
  public void initialize() throws ClassNotFoundException {
    // Classes that were initialized before the first simulation.
    Hooks.initializedEarly().forEach(this::registerInitializer);
    Set<String> reachable = findReachableClasses();
    // The JVM initializes a class only once, perhaps already for an earlier StaticState.
    for (Class<?> type : INITIALIZED) {
      if (reachable.contains(type.getName())) {
        registerInitializer(type);
      }
    }
    for (String name : reachable) {
      try {
        Class.forName(name, true, loader);
      } catch (LinkageError e) {
        // Carry on: as on a plain JVM, only code that uses the class should fail.
        if (!isCausedByEarlierFailure(e)) {
          FAILED_INITIALIZERS.add(FailedInitializer.of(name, e));
        }
      }
    }
    preparedCount = initializers.size();
  }

  /**
   * The classes whose initializers each run repeats, in order. Empty if that does not describe all
   * static state, because an initializer has failed or a test has initialized another class.
   */
  public List<String> order() {
    boolean isComplete = FAILED_INITIALIZERS.isEmpty() && initializers.size() == preparedCount;
    return isComplete ? List.copyOf(initializers.keySet()) : List.of();
  }

  /**
   * Adopts another JVM's {@link #order}, provided that it has the same classes. The order depends
   * on what a JVM ran before, and affects a run if, say, two initializers draw random numbers.
   */
  public boolean tryAdoptOrder(List<String> order) {
    if (order.isEmpty() || !Set.copyOf(order).equals(Set.copyOf(order()))) {
      return false;
    }
    order.forEach(name -> initializers.put(name, initializers.remove(name))); // moves it last
    return true;
  }

  private static boolean isCausedByEarlierFailure(LinkageError error) {
    return error instanceof NoClassDefFoundError
        && error.getCause() instanceof ExceptionInInitializerError;
  }

  /** The classes that failed to initialize. The JVM never retries them. */
  public static List<FailedInitializer> failedInitializers() {
    return List.copyOf(FAILED_INITIALIZERS);
  }

  /** Called when a class's original static initializer has finished. */
  public void onInitialized(Class<?> type) {
    INITIALIZED.add(type);
    registerInitializer(type);
  }

  private void registerInitializer(Class<?> type) {
    try {
      Method initializer = type.getDeclaredMethod(InitializerHooks.RESET_METHOD_NAME);
      initializer.setAccessible(true);
      initializers.put(type.getName(), MethodHandles.lookup().unreflect(initializer));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " was not rewritten", e);
    }
  }

  public void reset() throws Throwable {
    for (MethodHandle initializer : List.copyOf(initializers.values())) {
      initializer.invokeExact();
    }
  }

  /** Overwrites an object's fields or elements with a fresh one's. Called by rewritten code. */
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
    for (Class<?> type = old.getClass(); canOverwriteFields(type); type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          copy(field, fresh, old);
        }
      }
    }
  }

  /**
   * Whether we may overwrite a class's fields: true for non-JDK classes and for the JDK's mutable
   * collections, atomics and locks. Other JDK objects may be shared, and records are read-only.
   */
  private static boolean canOverwriteFields(@Nullable Class<?> type) {
    return type != null
        && type != Object.class
        && type != Enum.class
        && !type.isRecord()
        && !type.isHidden()
        && ((Standalone.isOn() // a @SimulatedTest in any project, rather than a lab
                ? !type.getModule().isNamed()
                : type.getModule() != Object.class.getModule())
            || (OPENED_PACKAGES.contains(type.getPackageName())
                && !type.getName().startsWith("java.util.ImmutableCollections")));
  }

  private static void copy(Field field, Object from, Object to) {
    try {
      field.setAccessible(true);
      field.set(to, field.get(from));
    } catch (IllegalAccessException | InaccessibleObjectException e) {
      // In a simulation, this throws to report an unsupported feature.
      Hooks.refuse("a constant that holds a " + to.getClass().getName());
    }
  }

  /** The entry classes and every class under test that they refer to, transitively. */
  private Set<String> findReachableClasses() {
    Set<String> found = new LinkedHashSet<>(entryClassNames);
    Set<String> seen = new HashSet<>(); // locating a class searches the whole class path
    Deque<String> toRead = new ArrayDeque<>(entryClassNames);
    while (!toRead.isEmpty()) {
      String next = toRead.remove();
      ClassModel model =
          ClassFiles.parse(loader, next.replace('.', '/'))
              .orElseThrow(() -> new IllegalArgumentException("there is no class " + next));
      for (PoolEntry entry : model.constantPool()) {
        if (entry instanceof ClassEntry named
            && seen.add(named.asInternalName())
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
