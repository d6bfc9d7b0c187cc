package labkit.simulator.hooks;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the data races in one run from its accesses and happens-before edges, using vector clocks.
 * Each thread owns a <em>slot</em>, an index into those clocks. The static methods for threads do
 * nothing when race detection is off.
 */
public final class RaceDetector {

  // The JDK releases whose internal synchronization the hooks are known to cover.
  private static final int FIRST_JDK = 25;
  private static final int LAST_JDK = 27;

  /** A dead thread's clock slot is reused after this many more threads have died. */
  private static final int SLOT_REUSE_DELAY = 128;

  /** The thread that is running; null between time slices, and when race detection is off. */
  static @Nullable ThreadState running;

  /** The latest run's detector; null if race detection is off. */
  static @Nullable RaceDetector current;

  private static int runCount;

  /** The classes that rewritten code and the simulator refer to. */
  private static final List<Class<?>> PRELOADED =
      List.of(
          Access.class,
          AccessContext.class,
          AccessSite.class,
          ThreadDescriptor.class,
          ArrayHooks.class,
          CollectionHooks.class,
          DataRace.class,
          FieldHooks.class,
          HandleHooks.class,
          HappensBeforeHooks.class,
          HeldLocks.class,
          KeyClocks.class,
          MapHooks.class,
          MessageHooks.class,
          ObjectHooks.class,
          DataRace.Stack.class,
          StaticFieldHooks.class,
          ThreadState.class,
          VariableState.class);

  final int runNumber = ++runCount; // within this JVM
  final ShadowTable shadows = new ShadowTable(); // the detector's state for each object
  final AccessStacks stacks;

  // Released by every write through a handle, and by every release fence; see HandleHooks.
  final SyncObject handleWrites = new SyncObject();
  final SyncObject releaseFences = new SyncObject();

  int slotCount; // the length of the vector clocks

  /** Dead threads whose slots have not been reused yet, oldest first. */
  final Deque<ThreadState> deadThreads = new ArrayDeque<>();

  private final Map<DataRace.Key, DataRace> races = new LinkedHashMap<>();

  private RaceDetector(List<DataRace> knownRaces) {
    stacks = new AccessStacks(knownRaces);
  }

  /** Preloads the detector's classes, because hooks must not trigger class loading. */
  public static void load(ClassLoader loader) {
    try {
      for (Class<?> type : PRELOADED) {
        Class.forName(type.getName(), true, loader);
      }
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("cannot load one of the race detector's classes", e);
    }
    ObjectNames.load();
    // Called only to load the classes that they use.
    TrackedCollections.isSynchronizedWrapper(List.of());
    TrackedCollections.isAccessOrdered(null);
  }

  /** Why race detection does not work on a JDK release; empty if it does. */
  public static Optional<String> whyUnsupported(int release) {
    return release >= FIRST_JDK && release <= LAST_JDK
        ? Optional.empty()
        : Optional.of(
            ("race detection does not work on JDK %d; install JDK %d and run make"
                    + " JAVA_HOME=/path/to/that/jdk ...")
                .formatted(release, FIRST_JDK));
  }

  /** Throws unless we can store IDs in object headers, and they survive garbage collection. */
  public static void selfTest() {
    ShadowTable table = new ShadowTable();
    Object[] objects = {new Object(), new int[1], new Object()};
    ShadowState[] entries = new ShadowState[objects.length];
    for (int i = 0; i < objects.length; i++) {
      entries[i] = table.getOrCreate(objects[i]);
    }
    System.gc(); // moves the objects
    for (int i = 0; i < objects.length; i++) {
      // An object's ID takes the place of its hash.
      if (table.find(objects[i]) != entries[i]
          || objects[i].hashCode() != i + ShadowTable.FIRST_ID) {
        throw new IllegalStateException("the race detector cannot assign ids to objects");
      }
    }
    table.clear();
  }

  /** Starts a run, which captures stack traces for the races known from an earlier one. */
  public static void beginRun(List<DataRace> knownRaces) {
    if (current != null) {
      current.shadows.clear();
    }
    current = new RaceDetector(knownRaces);
    running = null;
  }

  static RaceDetector current() {
    return Objects.requireNonNull(current);
  }

  /** Like {@link #running}, for hooks in JDK classes, which real threads call too. */
  static @Nullable ThreadState caller() {
    ThreadState thread = running;
    return thread != null && Thread.currentThread().isVirtual() ? thread : null;
  }

  /** The races found so far, one for each field and pair of source locations. */
  public static List<DataRace> races() {
    return current == null ? List.of() : List.copyOf(current.races.values());
  }

  // ---- Threads

  /**
   * Creates a new thread's state, or returns null if race detection is off.
   *
   * @param heldLocks the new thread's locks, which the caller keeps up to date
   */
  public static @Nullable ThreadState onThreadStart(
      @Nullable ThreadState parent, HeldLocks heldLocks) {
    if (current == null) {
      return null;
    }
    ThreadState child = new ThreadState(current, heldLocks);
    if (parent != null) {
      parent.fork(child);
    }
    return child;
  }

  /**
   * Returns a dead thread whose clock slot a new thread can take over, or null. A run can have a
   * million threads, most of which serve a single RPC, so slots must be reused.
   *
   * <p>Synchronizing with the new thread then appears to synchronize with the dead one too. That
   * can hide a race with a very old access, but never invents one.
   */
  @Nullable ThreadState pollReusableDeadThread() {
    return deadThreads.size() > SLOT_REUSE_DELAY ? deadThreads.removeFirst() : null;
  }

  public static void setRunning(@Nullable ThreadState thread) {
    running = thread;
  }

  /** Called when a thread terminates or its host (simulated machine) crashes. */
  public static void onThreadEnd(@Nullable ThreadState thread) {
    if (thread != null) {
      thread.markDead();
    }
  }

  /** After a join or isAlive(): creates an edge from the other thread if it has ended. */
  public static void onJoin(@Nullable ThreadState other) {
    ThreadState thread = running;
    if (thread != null
        && other != null
        && thread != other
        && other.isDead()
        && thread.ignoreEdgesDepth == 0) {
      thread.join(other);
    }
  }

  /**
   * Call after constructing a server. Passing the result to {@link #onHandlerStart} or {@link
   * #acquireConstruction} creates a happens-before edge from the construction.
   */
  public static SyncObject publishConstruction() {
    SyncObject sync = new SyncObject();
    ThreadState thread = running;
    if (thread != null) {
      thread.release(sync);
    }
    return sync;
  }

  /**
   * The running thread starts serving an RPC. The network creates no edges, so the handler is
   * ordered only after its server's construction.
   */
  public static void onHandlerStart(@Nullable SyncObject construction) {
    ThreadState thread = running;
    if (thread != null) {
      thread.resetClock();
      acquireConstruction(construction);
    }
  }

  /** Orders the running thread after a server's construction, before it runs that server's code. */
  public static void acquireConstruction(@Nullable SyncObject construction) {
    ThreadState thread = running;
    if (thread != null) {
      thread.acquire(construction);
    }
  }

  /**
   * Records a race, unless one is already known for the same field and source locations.
   *
   * @param variable identifies the variable, to look up the first access's stack
   * @param container the array or collection; null for a field
   * @param index the index in the container; -1 if the variable is not an indexed element
   */
  void report(Object variable, Access first, Access second, @Nullable Object container, int index) {
    ThreadState thread = running;
    running = null; // ignore the accesses made while reporting
    try {
      DataRace.Key key = DataRace.Key.of(first, second);
      if (!races.containsKey(key)) {
        races.put(
            key,
            new DataRace(
                container == null ? second.site().field() : shadows.nameOf(container),
                container == null ? "" : ObjectNames.typeOf(container),
                index,
                side(first, stacks.stackOf(variable, first)),
                side(second, DataRace.Stack.now(second.context().thread()))));
      }
    } finally {
      running = thread;
    }
  }

  private DataRace.Side side(Access access, DataRace.@Nullable Stack stack) {
    List<String> locks =
        Arrays.stream(access.context().locks())
            .filter(HeldLocks::isUserLock)
            .map(lock -> ObjectNames.describeLock(lock, shadows.nameOf(lock)))
            .toList();
    return new DataRace.Side(access, locks, Optional.ofNullable(stack));
  }
}
