package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import labkit.MoreOf;
import labkit.ProjectLayout;
import labkit.course.intake.Batch;
import labkit.course.intake.BatchReader;
import labkit.engine.Reply;
import labkit.files.FileTree;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.SampleSettings;
import labkit.grader.ScriptedMachine;
import labkit.grader.ScriptedMachine.Run;
import labkit.grader.TimeLimit;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.submissions.Submission;
import mutants.Week;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * Whatever the order of results, crashes, interruptions and overlapping graders, a submission gets
 * the same result as on a healthy machine, or it is incomplete. A seed fixes which runs meet which
 * faults, but not how the grader's threads interleave.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
@SuppressWarnings("NullAway.Init") // the fields are set before all tests
class SameGradeOrIncompleteTest {

  /** It has enough seeds for threads to share a test, and stops tests early. */
  private static final String PLAN =
      """
      {"name": "p", "seeds": 7, "raft": "both", "isolation": "none", "audit": "none",
       "stops": {"firstFailed": 2, "alike": 2}, "parts": [
        {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 4}]},
        {"name": "4A", "tests": [{"name": "TestBasic4A", "points": 6}]}]}
      """;

  private static final List<String> IDS = List.of("crashes", "flaky", "right");
  private static final Duration TIME_LIMIT = Duration.ofHours(1);
  private static final String FIX = "raft/Fix.java";
  private static final int OVERLAPPING_GRADERS = 3;
  private static final int SEEDS = 12;
  private static final int FAULTY_ATTEMPTS = 3;

  private Path folder;
  private SampleSettings samples;
  private Plan plan;
  private Path submissions;
  private Path healthy;

  /** The class after {@code flaky} has fixed its bug, and its results on a healthy machine. */
  private Path resubmitted;

  private Path healthyResubmitted;
  private volatile Path lastImported;

  @BeforeAll
  void gradeOnAHealthyMachine(@TempDir Path temporary) throws Exception {
    folder = temporary;
    samples = SampleSettings.open();
    plan = samples.plan(PLAN, folder);
    for (String id : IDS) {
      GradingTestBase.writeStubs(folder.resolve("class").resolve(id), "raft", "rsm");
    }
    submissions = folder.resolve("class");
    healthy = folder.resolve("healthy");
    grade(healthy, healthyMachine(), 1, Optional.empty());

    assertThat(expected("right").points()).hasValue(10);
    assertThat(expected("flaky").points().orElseThrow()).isStrictlyBetween(0.0, 10.0);
    assertThat(expected("crashes").points().orElseThrow()).isStrictlyBetween(0.0, 10.0);

    resubmitted = folder.resolve("late");
    FileTree.copy(submissions, resubmitted);
    Files.writeString(resubmitted.resolve("flaky").resolve(FIX), "package raft; class Fix {}");
    healthyResubmitted = folder.resolve("resubmitted");
    GradingSettings settings =
        samples.create(plan, Files.createDirectories(healthyResubmitted), healthyMachine());
    GradeCommand.captureOutput(() -> importAndGrade(settings, resubmitted, 1));
    assertThat(SubmissionResult.read(healthyResubmitted.resolve("flaky")).points()).hasValue(10);
  }

  @Test
  void faultsNeverChangeAGrade() throws Exception {
    check(0, SEEDS);
  }

  @Test
  @MoreOf("faultsNeverChangeAGrade")
  void faultsNeverChangeAGradeOnThisWeeksSeeds() throws Exception {
    check(1000L * (Week.current().number() + 1), 3 * SEEDS);
  }

  /** Each grader has its own faults, and either version of one student's upload. */
  @Test
  void overlappingGradersNeverChangeAGrade() throws Exception {
    for (long seed = 0; seed < SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Path out = Files.createDirectories(folder.resolve("overlap-" + seed));
      List<Callable<Integer>> graders = new ArrayList<>();
      for (int i = 0; i < OVERLAPPING_GRADERS; i++) {
        ScriptedMachine machine =
            random.nextBoolean() ? healthyMachine() : new FaultyScript(random.nextLong()).install();
        GradingSettings settings = samples.create(plan, out, machine);
        Path batch = random.nextBoolean() ? submissions : resubmitted;
        int threads = random.nextInt(1, 4);
        long delayNanos = random.nextInt(150_000_000);
        graders.add(() -> {
          LockSupport.parkNanos(delayNanos);
          return importAndGrade(settings, batch, threads);
        });
      }
      lastImported = submissions;
      String errors = GradeCommand.captureOutput(() -> runAtOnce(graders)).err();

      assertThat(errors.lines().filter(line -> line.contains("rerun the same command")))
          .allMatch(line -> line.startsWith("the grader is interrupted;"));
      List<SubmissionResult> right =
          storedResults(lastImported.equals(submissions) ? healthy : healthyResubmitted);
      assertThat(storedResults(out))
          .as("seed %d", seed)
          .hasSize(IDS.size())
          .allMatch(result -> result.status() == Status.INCOMPLETE || right.contains(result));
      GradingSettings resumed = samples.create(plan, out, healthyMachine());
      GradeCommand.captureOutput(() -> importAndGrade(resumed, lastImported, 2));
      assertThat(storedResults(out)).as("seed %d", seed).isEqualTo(right);
    }
  }

  private static int runAtOnce(List<Callable<Integer>> graders) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Integer> grader : threads.invokeAll(graders)) {
        grader.get();
      }
    }
    return 0;
  }

  private int importAndGrade(GradingSettings settings, Path batch, int threads) throws Exception {
    return Grading.run(settings, importOnly(batch, settings), threads, Optional.empty())
        .orElseThrow()
        .exitStatus();
  }

  /** Makes this the only batch that counts. */
  private List<Submission> importOnly(Path source, GradingSettings settings) throws IOException {
    ResultsFolder results = settings.resultsFolder();
    return results
        .locks()
        .call(() -> {
          Worklist work = new Worklist(settings);
          try (Batch batch = new Batch(ProjectLayout.CURRENT, source)) {
            for (String id : IDS) {
              new BatchReader(batch, results)
                  .deliver(id, plan, settings.testList(), /* replacesEarlier= */ true);
              work.add(id);
            }
          }
          lastImported = source;
          return work.submissions();
        });
  }

  @Test
  void aJournalThatIsCutAtAnyByteIsIncompleteOrGivesTheSameGrade() throws Exception {
    Path out = folder.resolve("cut");
    GradeCommand.copy(healthy, out);
    GradingSettings settings = samples.create(plan, out, healthyMachine());
    IntakeFile intake = IntakeFile.read(out.resolve("crashes")).orElseThrow();
    SubmissionResult expected = expected("crashes");
    Path journal = journals(out.resolve("crashes")).getFirst();
    byte[] whole = Files.readAllBytes(journal);

    // Only the last line can matter, since the grade needs it.
    int lastLineBytes = Files.readAllLines(journal).getLast().length() + 1;
    for (int lost = 0; lost <= lastLineBytes + 2; lost++) {
      Files.write(journal, Arrays.copyOf(whole, whole.length - lost));
      SubmissionResult result = settings.calculator().earned(intake).result();
      if (lost <= 1) { // at most the line break
        assertThat(result.withoutCost()).isEqualTo(expected);
      } else {
        assertThat(result.status()).as("without %d bytes", lost).isEqualTo(Status.INCOMPLETE);
      }
    }
  }

  private void check(long firstSeed, int count) throws Exception {
    Set<Status> seen = EnumSet.noneOf(Status.class);
    for (long seed = firstSeed; seed < firstSeed + count; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Path out = folder.resolve("seed-" + seed);
      for (int attempt = 0; attempt < FAULTY_ATTEMPTS; attempt++) {
        ScriptedMachine machine = new FaultyScript(random.nextLong()).install();
        // A time limit also changes the order of the runs.
        Optional<TimeLimit> limit =
            random.nextBoolean()
                ? Optional.of(new TimeLimit(TIME_LIMIT, machine))
                : Optional.empty();
        grade(out, machine, random.nextInt(1, 5), limit);
        for (SubmissionResult result : storedResults(out)) {
          seen.add(result.status());
          if (result.status() != Status.INCOMPLETE) {
            assertThat(result).as("seed %d", seed).isEqualTo(expected(result.id()));
          }
        }
        loseWrites(out.resolve(IDS.get(random.nextInt(IDS.size()))), random);
      }
      assertThatGradingResumes(out, seed);
    }
    assertThat(seen).containsExactlyInAnyOrder(Status.GRADED, Status.INCOMPLETE);
  }

  private void assertThatGradingResumes(Path out, long seed) throws Exception {
    GradingSettings settings = grade(out, healthyMachine(), 2, Optional.empty());
    assertThat(storedResults(out)).as("seed %d", seed).isEqualTo(storedResults(healthy));
    for (String id : IDS) {
      assertThat(settings.calculator().journal(id, expected(id).submissionHash()).all())
          .extracting(StoredRun::key)
          .as("seed %d: no completed run is repeated", seed)
          .doesNotHaveDuplicates();
    }
  }

  /** What the submissions do on a healthy machine. */
  private static Reply behavior(Run run) {
    long seed = run.task().seed();
    boolean isLab4 = run.task().test().endsWith("4A");
    boolean isOwnRaft = run.classes().endsWith("own");
    return switch (run.submission()) {
      case String _ when isFixed(run) -> Reply.PASS;
      case "flaky" ->
          seed % 3 == 0 || (isLab4 && isOwnRaft) ? Reply.failure("no leader") : Reply.PASS;
      case "crashes" -> isLab4 && seed % 2 == 0 ? Reply.CRASH : Reply.PASS;
      default -> Reply.PASS;
    };
  }

  /** Goes by the sources that are in the row now, as a real worker goes by the classes there. */
  private static boolean isFixed(Run run) {
    return Files.exists(run.classes().resolve("../../src").resolve(FIX).normalize());
  }

  private static ScriptedMachine healthyMachine() {
    ScriptedMachine machine = new ScriptedMachine();
    machine.replyWith(SameGradeOrIncompleteTest::behavior);
    return machine;
  }

  /** Adds faults to the submissions' behavior. */
  private static final class FaultyScript {
    private final long seed;
    private final ScriptedMachine machine = new ScriptedMachine();
    private final Map<String, Integer> tries = new ConcurrentHashMap<>();
    private final AtomicInteger starts = new AtomicInteger();
    private volatile boolean isBroken;

    FaultyScript(long seed) {
      this.seed = seed;
    }

    ScriptedMachine install() {
      machine.replyWith(this::reply);
      machine.startOnlyIf(_ -> starts.incrementAndGet() != Math.floorMod(seed, 10));
      return machine;
    }

    private Reply reply(Run run) {
      String key = run.submission() + run.classes().getFileName() + run.task().test();
      int number = tries.merge(key + run.task().seed(), 1, Integer::sum);
      SplittableRandom random =
          new SplittableRandom(seed + Objects.hash(key, run.task().seed(), number));
      LockSupport.parkNanos(random.nextInt(1_000_000)); // lets other threads overtake
      int roll = random.nextInt(100);
      switch (roll) {
        case 0 -> throw new IllegalStateException("the grader is interrupted");
        case 1 -> machine.stall(TIME_LIMIT);
        case 2 -> isBroken = true;
        default -> {}
      }
      // A crash that recurs, and that spares the reference, would rightly count.
      if (isBroken || (roll >= 90 && number == 1)) {
        return Reply.CRASH;
      }
      return roll >= 10 && roll < 20 ? Reply.KILLED : behavior(run);
    }
  }

  /** Cuts a journal short at any byte, and may lose the result too, as a power failure could. */
  private static void loseWrites(Path row, SplittableRandom random) throws IOException {
    List<Path> journals = journals(row);
    if (!journals.isEmpty()) {
      Path journal = journals.get(random.nextInt(journals.size()));
      byte[] whole = Files.readAllBytes(journal);
      Files.write(journal, Arrays.copyOf(whole, random.nextInt(whole.length + 1)));
    }
    if (random.nextBoolean()) {
      Files.deleteIfExists(row.resolve(SubmissionResult.NAME));
    }
  }

  private static List<Path> journals(Path row) throws IOException {
    return Files.exists(row)
        ? FileTree.files(row).stream().filter(it -> it.toString().endsWith(".jsonl")).toList()
        : List.of();
  }

  private GradingSettings grade(
      Path out, ScriptedMachine machine, int threads, Optional<TimeLimit> limit) throws Exception {
    GradingSettings settings = samples.create(plan, Files.createDirectories(out), machine);
    String errors =
        GradeCommand.captureOutput(() ->
                Grading.run(settings, importOnly(submissions, settings), threads, limit)
                    .orElseThrow()
                    .exitStatus())
            .err();
    assertThat(errors.lines().filter(line -> line.contains("rerun the same command")))
        .allMatch(line -> line.startsWith("the grader is interrupted;"));
    assertThat(machine.runningWorkers()).isZero();
    return settings;
  }

  private SubmissionResult expected(String id) throws IOException {
    return SubmissionResult.read(healthy.resolve(id)).withoutCost();
  }

  private static List<SubmissionResult> storedResults(Path out) throws IOException {
    List<SubmissionResult> results = new ArrayList<>();
    for (String id : IDS) {
      if (Files.exists(out.resolve(id).resolve(SubmissionResult.NAME))) {
        results.add(SubmissionResult.read(out.resolve(id)).withoutCost());
      }
    }
    return results;
  }
}
