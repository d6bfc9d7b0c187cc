package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.TestName;
import labkit.grader.BatchScheduler.Turn;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.workers.Jit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which runs a submission gets, in which order, and on which thread. */
@Tag("long") // opening the kit may compile the labs' tests
class BatchSchedulerTest {

  // Two tests of Lab 3, and one of Lab 4.
  private static final String ELECTION = "TestInitialElection3A";
  private static final String AGREEMENT = "TestBasicAgree3B";
  private static final String RSM = "TestBasic4A";

  @SuppressWarnings("NullAway.Init") // set before all tests
  private static SampleSettings samples;

  @TempDir private Path folder;

  private final RunJournal journal = new RunJournal();
  private Optional<RunOrder> order = Optional.empty();
  private String raft = "own";
  private int threads = 1;

  @BeforeAll
  static void openKit() throws Exception {
    samples = SampleSettings.open();
  }

  @Test
  void runsEverySeedOnceAndFinishesOneLabBeforeTheNext() throws IOException {
    assertThat(runAll(scheduler(2, ELECTION, RSM, AGREEMENT), _ -> true))
        .containsExactly(
            own(ELECTION, 1),
            own(ELECTION, 2),
            own(AGREEMENT, 1),
            own(AGREEMENT, 2),
            own(RSM, 1),
            own(RSM, 2));
  }

  @Test
  void runsOnlyWhatTheJournalLacks() throws IOException {
    IntStream.of(1, 3).forEach(k -> journal.add(RunFixtures.passed(ELECTION, k)));
    IntStream.rangeClosed(1, 4).forEach(k -> journal.add(RunFixtures.passed(RSM, k)));

    assertThat(runAll(scheduler(4, ELECTION, RSM), _ -> true))
        .containsExactly(own(ELECTION, 2), own(ELECTION, 4));
  }

  @Test
  void stopsATestThatFailsFromTheStart() throws IOException {
    assertThat(runAll(scheduler(50, ELECTION), _ -> false)).hasSize(10);
  }

  @Test
  void triesTheKitsRaftOnlyAfterAFailureOnTheStudents() throws IOException {
    raft = "both";
    String passing = "TestConcurrent4A";

    assertThat(runAll(scheduler(1, RSM, passing), key -> !key.equals(own(RSM, 1))))
        .containsExactlyInAnyOrder(
            own(RSM, 1), own(passing, 1), new RunKey(RSM, RaftImplementation.GIVEN, 1));
  }

  @Test
  void threadsShareABatchOnlyWhileItHasEnoughSeedsLeft() throws IOException {
    BatchScheduler scheduler = scheduler(6, ELECTION);
    SeedBatch batch = scheduler.claimBatch().orElseThrow();
    assertThat(scheduler.claimSeedNumber(batch)).hasValue(1);

    assertThat(scheduler.claimBatch()).isEmpty();
    assertThat(scheduler.shareBatch()).hasValue(batch);
    assertThat(scheduler.claimSeedNumber(batch)).hasValue(2);
    assertThat(scheduler.shareBatch()).isEmpty();
  }

  @Test
  void anUnfinishedBatchIsQueuedAgainOnceItsLastThreadHasLeft() throws IOException {
    BatchScheduler scheduler = scheduler(6, ELECTION);
    SeedBatch batch = scheduler.claimBatch().orElseThrow();
    assertThat(scheduler.shareBatch()).isPresent();

    scheduler.leaveBatch(batch);
    assertThat(scheduler.claimBatch()).isEmpty();
    assertThat(scheduler.isDone()).isFalse();

    scheduler.leaveBatch(batch);
    assertThat(scheduler.claimBatch()).hasValue(batch);
  }

  @Test
  void aSeedWithoutAResultIsHandedOutAgain() throws IOException {
    BatchScheduler scheduler = scheduler(2, ELECTION);
    SeedBatch batch = scheduler.claimBatch().orElseThrow();

    scheduler.finishRun(batch, scheduler.claimSeedNumber(batch).orElseThrow(), Optional.empty());

    assertThat(scheduler.claimSeedNumber(batch)).hasValue(1);
  }

  @Test
  void aThreadKeepsItsLabAndAnotherTakesADifferentOne() throws IOException {
    BatchScheduler scheduler = scheduler(1, ELECTION, AGREEMENT, RSM, "TestConcurrent4A");

    assertThat(claimTest(scheduler)).isEqualTo(ELECTION);
    assertThat(claimTestOnNewThread(scheduler)).isEqualTo(RSM);
    assertThat(claimTest(scheduler)).isEqualTo(AGREEMENT);
  }

  @Test
  void stoppingEndsEveryTurnAndHandsOutNothingMore() throws IOException {
    BatchScheduler scheduler = scheduler(10, ELECTION, RSM);
    Turn turn = scheduler.beginTurn(scheduler.claimBatch().orElseThrow());
    assertThat(scheduler.isOver(turn)).isFalse();

    scheduler.stop();

    assertThat(scheduler.isOver(turn)).isTrue();
    assertThat(scheduler.claimBatch()).isEmpty();
    assertThat(scheduler.shareBatch()).isEmpty();
    assertThat(scheduler.isDone()).as("while a run is in progress").isFalse();
    scheduler.leaveBatch(turn.batch());
    assertThat(scheduler.isDone()).isTrue();
  }

  @Test
  void runsTheLowestRankFirstAndNoTestWithoutOne() throws IOException {
    order = Optional.of(_ -> Map.of(RSM, 1, ELECTION, 2));

    assertThat(runAll(scheduler(1, ELECTION, AGREEMENT, RSM), _ -> true))
        .containsExactly(own(RSM, 1), own(ELECTION, 1));
  }

  @Test
  void underATimeLimitEveryTestGetsOneSeedFirst() throws IOException {
    order = Optional.of(RunOrder::mostInformativeFirst);

    assertThat(runAll(scheduler(2, ELECTION, RSM), _ -> true))
        .extracting(RunKey::seedNumber)
        .containsExactly(1, 1, 2, 2);
  }

  @Test
  void aFirstLookStartsWithThePreferredSeed() throws IOException {
    order =
        Optional.of(
            new RunOrder() {
              @Override
              public Map<String, Integer> rank(List<PartProgress> parts) {
                return Map.of(ELECTION, -1);
              }

              @Override
              public OptionalInt firstSeedNumber(String test) {
                return OptionalInt.of(21);
              }
            });

    List<RunKey> runs = runAll(scheduler(40, ELECTION), _ -> true);

    assertThat(runs).hasSize(40).startsWith(own(ELECTION, 21), own(ELECTION, 1));
  }

  @Test
  void optimizesOnlyIfThereAreEnoughRunsToRepayIt() throws IOException {
    assertThat(firstTurn(scheduler(2, ELECTION)).jit()).isEqualTo(Jit.QUICK);
    assertThat(firstTurn(scheduler(500, ELECTION)).jit()).isNotEqualTo(Jit.QUICK);

    order = Optional.of(_ -> Map.of(ELECTION, -1));
    Turn firstLook = firstTurn(scheduler(500, ELECTION));
    assertThat(firstLook.jit()).isEqualTo(Jit.QUICK);
  }

  @Test
  void optimizesFromTheFirstLookIfNoFailureIsExpected() throws IOException {
    order =
        Optional.of(
            new RunOrder() {
              @Override
              public Map<String, Integer> rank(List<PartProgress> parts) {
                return Map.of(ELECTION, -1);
              }

              @Override
              public boolean expectsFailure() {
                return false;
              }
            });

    assertThat(firstTurn(scheduler(20, ELECTION)).jit()).isEqualTo(Jit.QUICK);
    assertThat(firstTurn(scheduler(250, ELECTION)).jit()).isEqualTo(Jit.LIGHT);
  }

  private BatchScheduler scheduler(int seeds, String... tests) throws IOException {
    String list =
        Stream.of(tests)
            .map(test ->
                "{\"name\": \"%s\", \"points\": 1, \"seeds\": %d}"
                    .formatted(test, TestName.of(test).isExploration() ? 1 : seeds))
            .collect(Collectors.joining(", "));
    Plan plan =
        samples.plan(
            "{\"name\": \"p\", \"raft\": \"%s\", \"parts\": [{\"name\": \"all\", \"tests\": [%s]}]}"
                .formatted(raft, list),
            folder);
    BatchScheduler scheduler =
        new BatchScheduler(samples.create(plan, folder, new ScriptedMachine()), order, threads);
    scheduler.queueRunsMissingFrom(journal);
    return scheduler;
  }

  /** Does what a single thread would, and returns its runs in order. */
  private static List<RunKey> runAll(BatchScheduler scheduler, Predicate<RunKey> passes) {
    List<RunKey> keys = new ArrayList<>();
    while (!scheduler.isDone()) {
      Turn turn = firstTurn(scheduler);
      SeedBatch batch = turn.batch();
      String test = batch.test().name();
      OptionalInt next = scheduler.claimSeedNumber(batch);
      assertThat(next).as("a queued batch has a seed to run").isPresent();
      while (next.isPresent()) {
        int number = next.getAsInt();
        keys.add(new RunKey(test, batch.raft(), number));
        StoredRun run =
            passes.test(keys.getLast())
                ? RunFixtures.passed(test, number)
                : RunFixtures.failed(test, number, "no leader");
        scheduler.finishRun(batch, number, Optional.of(RunFixtures.onRaft(batch.raft(), run)));
        next = scheduler.isOver(turn) ? OptionalInt.empty() : scheduler.claimSeedNumber(batch);
      }
      scheduler.leaveBatch(batch);
    }
    return keys;
  }

  private static Turn firstTurn(BatchScheduler scheduler) {
    return scheduler.beginTurn(scheduler.claimBatch().orElseThrow());
  }

  private static String claimTest(BatchScheduler scheduler) {
    return scheduler.claimBatch().orElseThrow().test().name();
  }

  private static String claimTestOnNewThread(BatchScheduler scheduler) {
    return CompletableFuture.supplyAsync(() -> claimTest(scheduler), Thread::startVirtualThread)
        .join();
  }

  private static RunKey own(String test, int seedNumber) {
    return new RunKey(test, RaftImplementation.OWN, seedNumber);
  }
}
