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

/** The detector says of made-up runs what the definition of a race says. */
class RaceDetectorTest {

  private static final int RUNS = 3_000;
  private static final int STEPS = 60;
  private static final int VARIABLES = 4;
  private static final int SYNCS = 3;
  private static final int LENGTH = 20;
  private static final int STEPS_OF_ARRAY = 12;

  /** A run with so many threads that the places of the dead are given anew again and again. */
  private static final int LONG_RUN = 20_000;

  private static final int MAX_CONCURRENT = 20;

  private final List<ThreadState> threads = new ArrayList<>();
  private final List<Integer> alive = new ArrayList<>();
  private final Map<Integer, VariableState> variables = new HashMap<>();
  private final Map<Integer, SyncObject> syncs = new HashMap<>();
  private final Traces traces = new Traces();

  RaceDetectorTest() {
    RaceDetector.begin(List.of());
  }

  @AfterEach
  void nothingRuns() {
    RaceDetector.resumed(null);
  }

  private static int site(int variable) {
    return new AccessSite("", "Some.java", variable, "Some", "run").register("v" + variable);
  }

  private static Access.Kind kind(boolean isWrite) {
    return isWrite ? Access.Kind.WRITE : Access.Kind.READ;
  }

  private static ThreadState started(@Nullable ThreadState parent, int number) {
    return requireNonNull(RaceDetector.started(parent, new HeldLocks(new TestActor(number))));
  }

  private int start(int parent) {
    ThreadState by = parent < 0 ? null : threads.get(parent);
    int number = threads.size();
    threads.add(started(by, number));
    if (parent >= 0) {
      traces.fork(parent, number);
    }
    alive.add(number);
    return number;
  }

  private void end(int thread) {
    RaceDetector.ended(threads.get(thread));
    alive.remove(Integer.valueOf(thread)); // not what stands at this index
  }

  private void join(int thread, int ended) {
    RaceDetector.resumed(threads.get(thread));
    RaceDetector.joined(threads.get(ended));
    traces.joined(thread, ended);
  }

  private void access(int thread, int variable, boolean isWrite) {
    ThreadState state = threads.get(thread);
    RaceDetector.resumed(state);
    VariableState used = variables.computeIfAbsent(variable, _ -> new VariableState());
    used.access(kind(isWrite), state, site(variable), null, -1);
    traces.access(thread, variable, isWrite);
  }

  private void acquire(int thread, int sync) {
    threads.get(thread).acquire(syncs.computeIfAbsent(sync, _ -> new SyncObject()));
    traces.acquire(thread, sync);
  }

  private void release(int thread, int sync) {
    threads.get(thread).release(syncs.computeIfAbsent(sync, _ -> new SyncObject()));
    traces.release(thread, sync);
  }

  private Set<Integer> found() {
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
  void findsTheVariablesThatRaceAndNoOthers() {
    int racy = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      RaceDetectorTest run = new RaceDetectorTest();
      Random random = new Random(seed);
      run.start(-1);
      run.start(0);
      for (int i = 0; i < STEPS; i++) {
        run.step(random);
      }
      assertThat(run.found()).as("seed %d", seed).isEqualTo(run.traces.racy());
      racy += run.found().size();
    }
    assertThat(racy).isBetween(RUNS, VARIABLES * RUNS - RUNS / 2);
  }

  /** The elements of an array that are kept as one race where they would if each were alone. */
  @Test
  void elementsRaceAsIfEachWereByItself() {
    int racy = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      RaceDetectorTest run = new RaceDetectorTest();
      Random random = new Random(seed);
      IndexedElements elements = new IndexedElements();
      List.of(-1, 0, 0).forEach(run::start);
      for (int i = 0; i < STEPS_OF_ARRAY; i++) {
        int thread = random.nextInt(run.threads.size());
        run.acquire(thread, 0);
        run.accessElements(thread, elements, random);
        if (random.nextInt(STEPS_OF_ARRAY) > 0) { // else what it has done is not told
          run.release(thread, 0);
        }
      }
      boolean isFound = !RaceDetector.races().isEmpty();
      assertThat(isFound).as("seed %d", seed).isEqualTo(!run.traces.racy().isEmpty());
      racy += isFound ? 1 : 0;
    }
    assertThat(racy).isBetween(RUNS / 5, RUNS * 4 / 5);
  }

  private void accessElements(int thread, IndexedElements elements, Random random) {
    ThreadState state = threads.get(thread);
    RaceDetector.resumed(state);
    boolean isWrite = random.nextBoolean();
    if (random.nextBoolean()) {
      elements.all(kind(isWrite), state, site(0), null);
      IntStream.range(0, LENGTH).forEach(index -> traces.access(thread, index, isWrite));
    } else {
      int index = random.nextInt(LENGTH);
      elements.element(index).access(kind(isWrite), state, site(0), null, index);
      traces.access(thread, index, isWrite);
    }
  }

  /** Each variable has a lock of its own: nothing races, whoever takes the place of whom. */
  @Test
  void makesNothingUpWhenPlacesAreGivenAnew() {
    Random random = new Random(1);
    List<ThreadState> threads = new ArrayList<>();
    threads.add(started(null, 0));
    for (int i = 1; i < LONG_RUN; i++) {
      ThreadState parent = threads.get(random.nextInt(threads.size()));
      threads.add(started(parent, i));
      for (int uses = 0; uses < 3; uses++) {
        usesAVariable(threads.get(random.nextInt(threads.size())), random);
      }
      if (threads.size() > MAX_CONCURRENT) {
        RaceDetector.ended(threads.remove(random.nextInt(threads.size())));
      }
    }
    assertThat(found()).isEmpty();
  }

  private void usesAVariable(ThreadState thread, Random random) {
    int variable = random.nextInt(VARIABLES);
    VariableState used = variables.computeIfAbsent(variable, _ -> new VariableState());
    SyncObject lock = syncs.computeIfAbsent(variable, _ -> new SyncObject());
    RaceDetector.resumed(thread);
    thread.acquire(lock);
    used.access(kind(random.nextBoolean()), thread, site(variable), null, -1);
    thread.release(lock);
  }

  @Test
  void tellsBothAccesses() {
    start(-1);
    start(0);
    access(0, 7, true);
    access(1, 7, false);
    DataRace race = RaceDetector.races().getFirst();
    assertThat(race.first().access().kind()).isEqualTo(Access.Kind.WRITE);
    assertThat(race.second().access().kind()).isEqualTo(Access.Kind.READ);
    assertThat(race.first().access().context().actor().number()).isZero();
    assertThat(race.second().access().context().actor().number()).isOne();
    assertThat(race.pair().what()).isEqualTo("v7");
  }

  @Test
  void eachReaderIsComparedWithTheWriter() {
    List.of(-1, 0, 0, 0).forEach(this::start);
    access(0, 1, false);
    access(1, 1, false);
    release(0, 0);
    acquire(3, 0);
    access(3, 1, true); // knows the first reader only
    assertThat(found()).containsExactly(1);
    assertThat(RaceDetector.races().getFirst().first().access().context().actor().number()).isOne();
  }

  @Test
  void aHandlerKnowsOnlyItsServer() {
    start(-1);
    access(0, 1, true);
    RaceDetector.resumed(threads.get(0));
    SyncObject published = RaceDetector.published();
    access(0, 2, true);
    int handler = start(0);
    RaceDetector.resumed(threads.get(handler));
    RaceDetector.serves(published);
    access(handler, 1, true);
    assertThat(found()).isEmpty();
    access(handler, 2, true);
    assertThat(found()).containsExactly(2);
  }

  /** A test's thread that has not started the server calls it: the kit has handed it over. */
  @Test
  void whoJoinsAServerKnowsItAndWhatItKnewBefore() {
    start(-1);
    int caller = start(0);
    access(0, 1, true);
    RaceDetector.resumed(threads.get(0));
    SyncObject published = RaceDetector.published();
    access(caller, 3, true);
    RaceDetector.resumed(threads.get(caller));
    RaceDetector.joins(published);
    access(caller, 1, true);
    access(caller, 3, true);
    assertThat(found()).isEmpty();
    access(0, 2, true);
    access(caller, 2, true);
    assertThat(found()).containsExactly(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {25, 26, 27})
  void knowsTheseReleasesOfTheJdk(int release) {
    assertThat(RaceDetector.whyNot(release)).isEmpty();
  }

  @Test
  void saysWhichReleaseToInstallAndHowToChooseIt() {
    assertThat(RaceDetector.whyNot(28)).get().asString().contains("JDK 28", "JDK 25", "JAVA_HOME=");
  }
}
