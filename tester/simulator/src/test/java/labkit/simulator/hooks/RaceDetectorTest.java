package labkit.simulator.hooks;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the detector against the definition of a data race, on synthetic runs. */
class RaceDetectorTest {

  private static final int RUNS = 3_000;
  private static final int STEPS = 60;
  private static final int VARIABLES = 4;
  private static final int SYNCS = 3;
  private static final int LENGTH = 20;
  private static final int ARRAY_STEPS = 12;

  /** Enough threads that clock slots are reused many times. */
  private static final int LONG_RUN = 20_000;

  private static final int MAX_CONCURRENT = 20;

  private final List<ThreadState> threads = new ArrayList<>();
  private final List<Integer> alive = new ArrayList<>();
  private final Map<Integer, VariableState> variables = new HashMap<>();
  private final Map<Integer, SyncObject> syncs = new HashMap<>();
  private final RaceOracle oracle = new RaceOracle();

  RaceDetectorTest() {
    RaceDetector.beginRun(List.of());
  }

  @AfterEach
  void clearRunningThread() {
    RaceDetector.setRunning(null);
  }

  private static int site(int variable) {
    return new AccessSite("", "Some.java", variable, "Some", "run").register("v" + variable);
  }

  private static Access.Kind kind(boolean isWrite) {
    return isWrite ? Access.Kind.WRITE : Access.Kind.READ;
  }

  private static ThreadState newThread(@Nullable ThreadState parent, int number) {
    return requireNonNull(
        RaceDetector.onThreadStart(parent, new HeldLocks(new FakeThread(number))));
  }

  private int start(int parent) {
    ThreadState parentState = parent < 0 ? null : threads.get(parent);
    int number = threads.size();
    threads.add(newThread(parentState, number));
    if (parent >= 0) {
      oracle.fork(parent, number);
    }
    alive.add(number);
    return number;
  }

  private void end(int thread) {
    RaceDetector.onThreadEnd(threads.get(thread));
    alive.remove(Integer.valueOf(thread)); // by value, not by index
  }

  private void join(int thread, int ended) {
    RaceDetector.setRunning(threads.get(thread));
    RaceDetector.onJoin(threads.get(ended));
    oracle.joined(thread, ended);
  }

  private void access(int thread, int variable, boolean isWrite) {
    ThreadState state = threads.get(thread);
    RaceDetector.setRunning(state);
    VariableState used = variables.computeIfAbsent(variable, _ -> new VariableState());
    used.access(kind(isWrite), state, site(variable), null, -1);
    oracle.access(thread, variable, isWrite);
  }

  private void acquire(int thread, int sync) {
    threads.get(thread).acquire(syncs.computeIfAbsent(sync, _ -> new SyncObject()));
    oracle.acquire(thread, sync);
  }

  private void release(int thread, int sync) {
    threads.get(thread).release(syncs.computeIfAbsent(sync, _ -> new SyncObject()));
    oracle.release(thread, sync);
  }

  private Set<Integer> racyVariables() {
    return RaceDetector.races().stream()
        .map(race -> Integer.parseInt(race.variable().substring(1)))
        .collect(Collectors.toSet());
  }

  private void step(Random random) {
    int thread = alive.get(random.nextInt(alive.size()));
    switch (random.nextInt(10)) {
      case 0 -> start(thread);
      case 1 -> endAnother(random, thread);
      case 2, 3 -> acquire(thread, random.nextInt(SYNCS));
      case 4, 5 -> release(thread, random.nextInt(SYNCS));
      case 6, 7 -> access(thread, random.nextInt(VARIABLES), true);
      default -> access(thread, random.nextInt(VARIABLES), false);
    }
  }

  private void endAnother(Random random, int thread) {
    int other = alive.get(random.nextInt(alive.size()));
    if (other != thread) {
      end(other);
      if (random.nextBoolean()) {
        join(thread, other);
      }
    }
  }

  @Test
  void findsExactlyTheRacyVariables() {
    int racy = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      RaceDetectorTest run = new RaceDetectorTest();
      Random random = new Random(seed);
      run.start(-1);
      run.start(0);
      for (int i = 0; i < STEPS; i++) {
        run.step(random);
      }
      assertThat(run.racyVariables()).as("seed %d", seed).isEqualTo(run.oracle.racy());
      racy += run.racyVariables().size();
    }
    assertThat(racy).isBetween(RUNS, VARIABLES * RUNS - RUNS / 2);
  }

  /** Sharing one variable among an array's elements must neither hide nor add races. */
  @Test
  void treatsArrayElementsAsSeparateVariables() {
    int racy = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      RaceDetectorTest run = new RaceDetectorTest();
      Random random = new Random(seed);
      IndexedElements elements = new IndexedElements();
      List.of(-1, 0, 0).forEach(run::start);
      for (int i = 0; i < ARRAY_STEPS; i++) {
        int thread = random.nextInt(run.threads.size());
        run.acquire(thread, 0);
        run.accessElements(thread, elements, random);
        if (random.nextInt(ARRAY_STEPS) > 0) { // otherwise its accesses stay unpublished
          run.release(thread, 0);
        }
      }
      boolean isFound = !RaceDetector.races().isEmpty();
      assertThat(isFound).as("seed %d", seed).isEqualTo(!run.oracle.racy().isEmpty());
      racy += isFound ? 1 : 0;
    }
    assertThat(racy).isBetween(RUNS / 5, RUNS * 4 / 5);
  }

  private void accessElements(int thread, IndexedElements elements, Random random) {
    ThreadState state = threads.get(thread);
    RaceDetector.setRunning(state);
    boolean isWrite = random.nextBoolean();
    if (random.nextBoolean()) {
      elements.accessAll(kind(isWrite), state, site(0), null);
      IntStream.range(0, LENGTH).forEach(index -> oracle.access(thread, index, isWrite));
    } else {
      int index = random.nextInt(LENGTH);
      elements.element(index).access(kind(isWrite), state, site(0), null, index);
      oracle.access(thread, index, isWrite);
    }
  }

  /** Each variable has its own lock, so nothing races. */
  @Test
  void reportsNoFalseRaceWhenSlotsAreReused() {
    Random random = new Random(1);
    List<ThreadState> threads = new ArrayList<>();
    threads.add(newThread(null, 0));
    for (int i = 1; i < LONG_RUN; i++) {
      ThreadState parent = threads.get(random.nextInt(threads.size()));
      threads.add(newThread(parent, i));
      for (int uses = 0; uses < 3; uses++) {
        accessUnderLock(threads.get(random.nextInt(threads.size())), random);
      }
      if (threads.size() > MAX_CONCURRENT) {
        RaceDetector.onThreadEnd(threads.remove(random.nextInt(threads.size())));
      }
    }
    assertThat(racyVariables()).isEmpty();
  }

  private void accessUnderLock(ThreadState thread, Random random) {
    int variable = random.nextInt(VARIABLES);
    VariableState used = variables.computeIfAbsent(variable, _ -> new VariableState());
    SyncObject lock = syncs.computeIfAbsent(variable, _ -> new SyncObject());
    RaceDetector.setRunning(thread);
    thread.acquire(lock);
    used.access(kind(random.nextBoolean()), thread, site(variable), null, -1);
    thread.release(lock);
  }

  @Test
  void reportsBothAccesses() {
    start(-1);
    start(0);
    access(0, 7, true);
    access(1, 7, false);
    DataRace race = RaceDetector.races().getFirst();
    assertThat(race.first().access().kind()).isEqualTo(Access.Kind.WRITE);
    assertThat(race.second().access().kind()).isEqualTo(Access.Kind.READ);
    assertThat(race.first().access().context().thread().number()).isZero();
    assertThat(race.second().access().context().thread().number()).isOne();
    assertThat(race.key().field()).isEqualTo("v7");
  }

  @Test
  void eachReaderIsComparedWithTheWriter() {
    List.of(-1, 0, 0, 0).forEach(this::start);
    access(0, 1, false);
    access(1, 1, false);
    release(0, 0);
    acquire(3, 0);
    access(3, 1, true); // ordered after the first reader only
    assertThat(racyVariables()).containsExactly(1);
    assertThat(RaceDetector.races().getFirst().first().access().context().thread().number())
        .isOne();
  }

  @Test
  void ordersAHandlerOnlyAfterItsServersConstruction() {
    start(-1);
    access(0, 1, true);
    RaceDetector.setRunning(threads.get(0));
    SyncObject published = RaceDetector.publishConstruction();
    access(0, 2, true);
    int handler = start(0);
    RaceDetector.setRunning(threads.get(handler));
    RaceDetector.onHandlerStart(published);
    access(handler, 1, true);
    assertThat(racyVariables()).isEmpty();
    access(handler, 2, true);
    assertThat(racyVariables()).containsExactly(2);
  }

  /** A test thread calls a server that another thread constructed. */
  @Test
  void keepsACallersOwnHistoryWhenItEntersAServer() {
    start(-1);
    int caller = start(0);
    access(0, 1, true);
    RaceDetector.setRunning(threads.get(0));
    SyncObject published = RaceDetector.publishConstruction();
    access(caller, 3, true);
    RaceDetector.setRunning(threads.get(caller));
    RaceDetector.acquireConstruction(published);
    access(caller, 1, true);
    access(caller, 3, true);
    assertThat(racyVariables()).isEmpty();
    access(0, 2, true);
    access(caller, 2, true);
    assertThat(racyVariables()).containsExactly(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {25, 26, 27})
  void supportsTheseJdkReleases(int release) {
    assertThat(RaceDetector.whyUnsupported(release)).isEmpty();
  }

  @Test
  void explainsHowToSwitchToASupportedJdk() {
    assertThat(RaceDetector.whyUnsupported(28))
        .get()
        .asString()
        .contains("JDK 28", "JDK 25", "JAVA_HOME=");
  }
}
