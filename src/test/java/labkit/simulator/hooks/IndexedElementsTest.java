package labkit.simulator.hooks;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Elements that are kept as one race where they would if each were kept by itself. */
class IndexedElementsTest {

  private static final int RUNS = 2_000;
  private static final int LENGTH = 20;
  private static final int STEPS = 12;
  private static final int THREADS = 3;
  private static final int SITE = new AccessSite("", "Some.java", 1, "Some", "run").register("");

  @AfterEach
  void nothingRuns() {
    RaceDetector.resumed(null);
  }

  private final Traces traces = new Traces();
  private final List<ThreadState> threads = new ArrayList<>();
  private final IndexedElements elements = new IndexedElements();
  private final SyncObject lock = new SyncObject();

  private void startAll() {
    RaceDetector.begin(List.of());
    for (int i = 0; i < THREADS; i++) {
      ThreadState parent = i == 0 ? null : threads.getFirst();
      threads.add(requireNonNull(RaceDetector.started(parent, new HeldLocks(new TestActor(i)))));
      if (i > 0) {
        traces.fork(0, i);
      }
    }
  }

  private void step(Random random) {
    int thread = random.nextInt(THREADS);
    ThreadState state = threads.get(thread);
    RaceDetector.resumed(state);
    state.acquire(lock);
    traces.acquire(thread, 0);
    access(thread, random);
    if (random.nextInt(STEPS) > 0) { // else what it has done is not told
      state.release(lock);
      traces.release(thread, 0);
    }
  }

  private void access(int thread, Random random) {
    boolean isWrite = random.nextBoolean();
    Access.Kind kind = isWrite ? Access.Kind.WRITE : Access.Kind.READ;
    if (random.nextBoolean()) {
      elements.all(kind, threads.get(thread), SITE, null);
      for (int i = 0; i < LENGTH; i++) {
        traces.access(thread, i, isWrite);
      }
    } else {
      int index = random.nextInt(LENGTH);
      elements.element(index).access(kind, threads.get(thread), SITE, null, index);
      traces.access(thread, index, isWrite);
    }
  }

  @Test
  void raceAsIfEachWereByItself() {
    int racy = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      IndexedElementsTest run = new IndexedElementsTest();
      Random random = new Random(seed);
      run.startAll();
      for (int i = 0; i < STEPS; i++) {
        run.step(random);
      }
      boolean isFound = !RaceDetector.races().isEmpty();
      assertThat(isFound).as("seed %d", seed).isEqualTo(!run.traces.racy().isEmpty());
      racy += isFound ? 1 : 0;
    }
    assertThat(racy).isBetween(RUNS / 5, RUNS * 4 / 5);
  }
}
