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
 * Finds the data races of one run from its accesses and happens-before edges. All static methods do
 * nothing if races are not looked for.
 */
public final class RaceDetector {

  // The releases of the JDK in which it is known what orders the accesses of two threads.
  private static final int FIRST_JDK = 25;
  private static final int LAST_JDK = 27;

  /** So many more threads die before the slot of a dead one is reused: see {@link #predecessor}. */
  private static final int REST_OF_SLOT = 128;

  /** The thread that runs; null if none does, or races are not looked for. */
  static @Nullable ThreadState running;

  /** That of the latest run; null if races are not looked for. */
  static @Nullable RaceDetector current;

  private static int runs;

  /** Classes to which rewritten code and the simulation refer. */
  private static final List<Class<?>> CALLED =
      List.of(
          Access.class,
          AccessContext.class,
          AccessSite.class,
          Actor.class,
          ArrayHooks.class,
          CollectionHooks.class,
          DataRace.class,
          FieldHooks.class,
          HappensBeforeHooks.class,
          HeldLocks.class,
          MapHooks.class,
          MessageHooks.class,
          DataRace.Stack.class,
          ThreadState.class,
          VariableState.class);

  /** Counts the runs of this JVM. */
  final int run = ++runs;

  final ShadowTable objects = new ShadowTable();

  /** The stacks of accesses that raced in an earlier run. */
  final AccessStacks stacks;

  /** Whether there are views of concurrent maps. */
  boolean hasViewsOfMaps;

  /** How many slots the vector clocks have. */
  int slots;

  /** The dead threads whose slots are not reused yet, the oldest first. */
  final Deque<ThreadState> dead = new ArrayDeque<>();

  private final Map<DataRace.Pair, DataRace> races = new LinkedHashMap<>();

  private RaceDetector(List<DataRace> earlier) {
    stacks = new AccessStacks(earlier);
  }

  /**
   * Loads all classes of the detector, also through the given loader: hooks cannot load classes.
   */
  public static void load(ClassLoader loader) {
    try {
      for (Class<?> called : CALLED) {
        Class.forName(called.getName(), true, loader);
      }
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("cannot load one of the race detector's classes", e);
    }
    ObjectNames.prepare();
    TrackedCollections.isSynchronizedWrapper(List.of());
    TrackedCollections.isChangedByReading(null);
  }

  /** Why races cannot be looked for with a release of the JDK; empty if they can. */
  public static Optional<String> whyNot(int release) {
    return release >= FIRST_JDK && release <= LAST_JDK
        ? Optional.empty()
        : Optional.of(
            ("race detection does not work on JDK %d; install JDK %d and run make"
                    + " JAVA_HOME=/path/to/that/jdk ...")
                .formatted(release, FIRST_JDK));
  }

  /**
   * Checks that objects can be numbered in this JVM, and that an object keeps its number.
   *
   * @throws IllegalStateException if not
   */
  public static void tryOut() {
    ShadowTable trial = new ShadowTable();
    Object[] objects = {new Object(), new int[1], new Object()};
    ShadowState[] entries = new ShadowState[objects.length];
    for (int i = 0; i < objects.length; i++) {
      entries[i] = trial.of(objects[i]);
    }
    System.gc(); // objects move
    for (int i = 0; i < objects.length; i++) {
      if (trial.find(objects[i]) != entries[i] || objects[i].hashCode() != i + 2) {
        throw new IllegalStateException("the race detector cannot assign ids to objects");
      }
    }
    trial.forget();
  }

  /**
   * Begins a run in which races are looked for.
   *
   * @param earlier the races of an earlier run of the same seed: the stacks of their accesses are
   *     kept
   */
  public static void begin(List<DataRace> earlier) {
    if (current != null) {
      current.objects.forget();
    }
    current = new RaceDetector(earlier);
    running = null;
  }

  static RaceDetector current() {
    return Objects.requireNonNull(current);
  }

  /** The races found until now, one for each pair of places. */
  public static List<DataRace> races() {
    return current == null ? List.of() : List.copyOf(current.races.values());
  }

  // ---- threads

  /**
   * A thread starts another one.
   *
   * @param held of the new thread, kept by the caller
   * @return the state of the new thread; null if races are not looked for
   */
  public static @Nullable ThreadState started(@Nullable ThreadState parent, HeldLocks held) {
    if (current == null) {
      return null;
    }
    ThreadState child = new ThreadState(current, held);
    if (parent != null) {
      parent.forks(child);
    }
    return child;
  }

  /**
   * A dead thread whose slot a new one takes; null if there is none. A run can have a million
   * threads, most of them for one RPC, so a later thread continues the count of a dead one.
   *
   * <p>A thread that knows the later one then seems to know the dead one, too: a race with so old
   * an access may be missed, but no false race is reported.
   */
  @Nullable ThreadState predecessor() {
    return dead.size() > REST_OF_SLOT ? dead.removeFirst() : null;
  }

  /** From now on this thread runs; null: none of the code under test. */
  public static void resumed(@Nullable ThreadState thread) {
    running = thread;
  }

  /** The thread will never run again. */
  public static void ended(@Nullable ThreadState thread) {
    if (thread != null) {
      thread.dies();
    }
  }

  /** The thread that runs has seen that another one has ended. */
  public static void joined(@Nullable ThreadState ended) {
    ThreadState thread = running;
    if (thread != null
        && ended != null
        && thread != ended
        && ended.isDead()
        && thread.ignoringEdges == 0) {
      thread.learn(ended);
    }
  }

  /**
   * What the running thread knows when it has constructed a server. Threads that serve calls there
   * know it, too: see {@link #serves}.
   */
  public static SyncObject published() {
    SyncObject sync = new SyncObject();
    ThreadState thread = running;
    if (thread != null) {
      thread.release(sync);
    }
    return sync;
  }

  /**
   * The running thread begins to serve a call from another host. The network is no edge, so it
   * knows only what was published.
   */
  public static void serves(@Nullable SyncObject published) {
    ThreadState thread = running;
    if (thread != null) {
      thread.forgetAll();
      joins(published);
    }
  }

  /** The running thread begins to run on another host: it knows what was published there, too. */
  public static void joins(@Nullable SyncObject published) {
    ThreadState thread = running;
    if (thread != null && published != null) {
      thread.acquire(published);
    }
  }

  void found(Object variable, Access first, Access second, @Nullable Object owner, int index) {
    ThreadState thread = running;
    running = null; // what is accessed here does not count
    try {
      DataRace.Pair pair = DataRace.Pair.of(first, second);
      if (!races.containsKey(pair)) {
        races.put(
            pair,
            new DataRace(
                owner == null ? second.site().what() : objects.nameOf(owner),
                owner == null ? "" : owner.getClass().getSimpleName(),
                index,
                side(first, stacks.of(variable, first)),
                side(second, DataRace.Stack.now(second.context().actor()))));
      }
    } finally {
      running = thread;
    }
  }

  private DataRace.Side side(Access access, DataRace.@Nullable Stack stack) {
    List<String> locks =
        Arrays.stream(access.context().locks())
            .filter(HeldLocks::isUsers)
            .map(lock -> ObjectNames.ofLock(lock, objects.nameOf(lock)))
            .toList();
    return new DataRace.Side(access, locks, Optional.ofNullable(stack));
  }
}
