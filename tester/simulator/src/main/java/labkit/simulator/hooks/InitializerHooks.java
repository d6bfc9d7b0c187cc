package labkit.simulator.hooks;

import java.lang.StackWalker.StackFrame;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Resets static state in standalone mode ({@code @SimulatedTest}). Each run initializes a class
 * when it first uses that class, as a fresh JVM would (JLS 12.4.2), so a run does not depend on the
 * runs before it.
 *
 * <p>In a process's first run, the JVM itself calls some initializers, and a thread cannot be
 * suspended inside those. To make later runs match, no initializer is preempted, and its loops take
 * no virtual time.
 */
public final class InitializerHooks {

  /** The name of the method that reruns a class's static initializer. */
  public static final String RESET_METHOD_NAME = "$simulator$reset";

  /** A class, and the runs in which its initializer last started and last completed; 0 if none. */
  private static final class Entry {
    final String name;
    final int id;
    int startedInRun;
    int completedInRun;
    @Nullable MethodHandle initializer;
    @Nullable Throwable failure;

    Entry(String name, int id) {
      this.name = name;
      this.id = id;
    }
  }

  private static final Map<String, Entry> BY_NAME = new HashMap<>();

  /** Contains a thread once for each initializer on its stack. */
  private static final List<Thread> INITIALIZING = new ArrayList<>();

  private static volatile Entry[] byId = new Entry[1024];
  private static int currentRun = 1;

  private InitializerHooks() {}

  /** Marks every class as uninitialized. */
  public static void beginRun() {
    currentRun++;
    INITIALIZING.clear();
  }

  /** The ID by which rewritten code refers to a simulated class. */
  public static synchronized int idOf(String internalName) {
    String className = internalName.replace('/', '.');
    Entry entry = BY_NAME.get(className);
    if (entry == null) {
      entry = new Entry(className, BY_NAME.size());
      BY_NAME.put(className, entry);
      Entry[] entries = entry.id < byId.length ? byId : Arrays.copyOf(byId, 2 * entry.id);
      entries[entry.id] = entry;
      byId = entries;
    }
    return entry.id;
  }

  /** How many static initializers the calling thread is inside. */
  public static int initializerDepth() {
    return INITIALIZING.isEmpty() ? 0 : Collections.frequency(INITIALIZING, Thread.currentThread());
  }

  // ---- Hooks, which rewritten code calls. The forName hooks replace Class.forName.

  /**
   * Initializes a class if this run has not yet done so. Called before each use of its static
   * fields, static methods or constructors.
   */
  public static void ensureInitialized(int id) {
    Entry entry = byId[id];
    // An unsimulated thread may run an initializer for the first time, but never reruns one.
    if (entry.completedInRun != currentRun && (entry.startedInRun == 0 || Hooks.isActive())) {
      initialize(entry);
    }
  }

  public static Class<?> forName(String name) throws ClassNotFoundException {
    return forName(name, true, ClassLoader.getSystemClassLoader());
  }

  public static Class<?> forName(String name, boolean initialize, @Nullable ClassLoader loader)
      throws ClassNotFoundException {
    Class<?> type = Class.forName(name, initialize, loader);
    Entry entry = initialize ? find(name) : null;
    if (entry != null && ClassLoader.getSystemClassLoader().equals(type.getClassLoader())) {
      ensureInitialized(entry.id);
    }
    return type;
  }

  /**
   * Stands in for a class's static initializer. If rewritten code triggered it, this does nothing:
   * that code calls {@link #ensureInitialized} next, where the initializer is free to block. For
   * any other trigger, such as reflection, it runs the initializer now.
   */
  public static void onFirstUse(int id) {
    boolean isFromRewrittenCode =
        StackWalker.getInstance()
            .walk(frames ->
                frames
                    .skip(2) // this hook and the static initializer
                    .map(StackFrame::getClassName)
                    .dropWhile(Class.class.getName()::equals)
                    .limit(1)
                    .anyMatch(caller ->
                        caller.equals(InitializerHooks.class.getName()) || find(caller) != null));
    if (!isFromRewrittenCode) {
      ensureInitialized(id);
    }
  }

  /** Called when an initializer starts; for enums and interfaces, also by the original one. */
  public static void enterInitializer(int id) {
    byId[id].startedInRun = currentRun;
    byId[id].failure = null;
    INITIALIZING.add(Thread.currentThread());
    HappensBeforeHooks.recomputeInitializerDepth();
  }

  public static void exitInitializer(int id) {
    byId[id].completedInRun = byId[id].failure == null ? currentRun : 0;
    INITIALIZING.remove(Thread.currentThread());
    HappensBeforeHooks.recomputeInitializerDepth();
  }

  // ---- Helpers

  private static synchronized @Nullable Entry find(String className) {
    return BY_NAME.get(className);
  }

  private static void initialize(Entry entry) {
    Hooks.monitorEnter(entry);
    try {
      MethodHandle initializer =
          entry.initializer == null ? findInitializer(entry) : entry.initializer;
      entry.initializer = initializer;
      if (entry.startedInRun != currentRun) {
        runInitializer(entry, initializer);
      } else if (entry.failure != null) {
        Error error = new NoClassDefFoundError("Could not initialize class " + entry.name);
        error.initCause(entry.failure);
        throw error;
      }
    } finally {
      Hooks.monitorExit(entry);
    }
  }

  private static void runInitializer(Entry entry, MethodHandle initializer) {
    enterInitializer(entry.id);
    try {
      initializer.invokeExact();
    } catch (Throwable thrown) {
      entry.failure = thrown;
      throw thrown instanceof Error error ? error : new ExceptionInInitializerError(thrown);
    } finally {
      exitInitializer(entry.id);
    }
  }

  private static MethodHandle findInitializer(Entry entry) {
    MethodType noArguments = MethodType.methodType(void.class);
    try {
      Class<?> type = Class.forName(entry.name, true, ClassLoader.getSystemClassLoader());
      return MethodHandles.privateLookupIn(type, MethodHandles.lookup())
          .findStatic(type, RESET_METHOD_NAME, noArguments);
    } catch (ReflectiveOperationException _) { // the class has no static state
      return MethodHandles.empty(noArguments);
    }
  }
}
