package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.grader.WorkQueue.Job;
import labkit.grader.marks.ClassResults;
import labkit.grader.marks.DecidedRun;
import labkit.grader.marks.DecidedRun.GradingIdentity;
import labkit.grader.marks.DecidedRun.RunKey;
import labkit.grader.marks.JsonFile.BrokenFileException;
import labkit.grader.marks.Plan.RaftChoice;
import labkit.grader.marks.ReplaysFile;
import labkit.grader.marks.ReplaysFile.Replay;
import labkit.grader.marks.ReplaysFile.Seed;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.TestResult;
import labkit.grader.marks.TestResult.FailureGroup;
import labkit.grader.reports.ClassCode;
import labkit.grader.submissions.MachineException;
import labkit.grader.submissions.Submission;

/**
 * When all marks are made, looks for public seeds with which a submission fails as with the hidden
 * ones. So students can see their failures without knowing the seeds of their marks.
 *
 * <p>It changes no mark. If it fails, it prints why, and the same command continues it.
 */
final class PublicSeedSearch {

  /** After so much time, the failures of a test stay without a command: loops can take minutes. */
  private static final Duration MOST_FOR_A_TEST = Duration.ofMinutes(2);

  private final GradingSettings settings;
  private final int lastSeed;
  private final GradingProgress progress;
  private final SubmissionResult result;
  private final Path folder;

  // Guarded by this.
  private final List<Replay> known = new ArrayList<>();
  private int testsLeft;

  private PublicSeedSearch(
      GradingSettings settings, int lastSeed, GradingProgress progress, SubmissionResult result) {
    this.settings = settings;
    this.lastSeed = lastSeed;
    this.progress = progress;
    this.result = result;
    folder = settings.out().folder(result.id());
  }

  /** Searches for the failures of these submissions, first of those whose runs are short. */
  static void run(GradingSettings settings, List<Submission> submissions, int lastSeed, int threads)
      throws IOException, InterruptedException {
    EqualSubmissions equal = new EqualSubmissions(settings.out(), submissions);
    Set<String> ids = equal.first().stream().map(Submission::id).collect(Collectors.toSet());
    try (GradingProgress progress =
        new GradingProgress("submissions searched for public seeds", ids.size(), 0)) {
      List<Job> jobs = new ArrayList<>();
      try {
        ClassResults all = ClassResults.read(settings.out().path());
        ClassCode code = new ClassCode(all);
        for (SubmissionResult result : quickestFirst(all, ids)) {
          jobs.addAll(new PublicSeedSearch(settings, lastSeed, progress, result).jobs(code));
        }
      } catch (IOException e) {
        hasEnded(e, progress);
      }
      WorkQueue queue = new WorkQueue(settings::newRunner, e -> hasEnded(e, progress));
      Signals.during(queue::stop, () -> queue.run(jobs, threads));
    }
    equal.shareReplays();
  }

  private static List<SubmissionResult> quickestFirst(ClassResults all, Set<String> ids) {
    return all.results().stream()
        .filter(result -> ids.contains(result.id()))
        .sorted(
            Comparator.comparingDouble(
                result -> result.cost().cpuSeconds() / Math.max(1, result.cost().runs())))
        .toList();
  }

  private static void hasEnded(Exception e, GradingProgress progress) {
    progress.clear();
    System.err.println(
        "the search for public seeds stopped early (grades are not affected): " + e.getMessage());
  }

  /** A job for each test whose search is missing. There are none for parts that are not written. */
  private synchronized List<Job> jobs(ClassCode code) throws IOException {
    List<TestResult> tests = List.of();
    try {
      ReplaysFile before = ReplaysFile.read(folder, result);
      known.addAll(before.lines());
      if (!settings.classPaths(result.id()).isEmpty()) {
        tests =
            result.tests().stream()
                .filter(test -> isMissing(test, before) && !code.isUnwritten(result, test))
                .toList();
      }
    } catch (BrokenFileException _) {
      // Reported when the results are read.
    }
    testsLeft = tests.size();
    if (testsLeft == 0) {
      progress.finished();
    }
    return tests.stream().<Job>map(test -> runner -> add(find(test, runner))).toList();
  }

  /** Writes the lines in the order of the tests, whichever was finished first. */
  private synchronized void add(List<Replay> found) throws IOException {
    List<String> order = result.tests().stream().map(TestResult::name).toList();
    known.addAll(found);
    known.sort(Comparator.comparingInt(line -> order.indexOf(line.test())));
    new ReplaysFile(result.submission(), known).write(folder);
    testsLeft--;
    if (testsLeft == 0) {
      progress.finished();
    }
  }

  private static boolean isMissing(TestResult test, ReplaysFile known) {
    return test.failures().stream().anyMatch(failure -> !known.has(test.name(), failure));
  }

  /**
   * The classes on which the command will run at the student's machine: with the student's own
   * Raft, unless there is none or the plan does not use it.
   */
  private String classPath(Lab lab) {
    Map<RaftChoice, String> classPaths = settings.classPaths(result.id());
    boolean hasOwnRaft = Files.isDirectory(folder.resolve("src").resolve("raft"));
    boolean isOnGiven = settings.plan().rafts(lab).contains(RaftChoice.GIVEN);
    String own = classPaths.get(RaftChoice.OWN);
    return own == null || (isOnGiven && !hasOwnRaft)
        ? Objects.requireNonNull(classPaths.get(RaftChoice.GIVEN))
        : own;
  }

  /**
   * Runs a test with one seed after another until each kind of its failures has occurred. Returns a
   * line for each kind, without a command if no seed shows it.
   */
  private List<Replay> find(TestResult test, SubmissionRunner runner) throws MachineException {
    Lab lab = settings.lab(test.name());
    String classPath = classPath(lab);
    GradingIdentity identity = settings.marks().identity(result.submission());
    Map<String, FailureGroup> wanted = new HashMap<>();
    List<Replay> lines = new ArrayList<>();
    for (FailureGroup failure : test.failures()) {
      if (failure.kind().equals(DecidedRun.NOT_DETERMINISTIC)) {
        lines.add(line(test, failure, "")); // no seed shows it for sure
      } else {
        wanted.put(
            DecidedRun.likeness(failure.kind(), failure.firstWrong(), failure.reason()), failure);
      }
    }
    long endNanos = System.nanoTime() + MOST_FOR_A_TEST.toNanos();
    for (int seed = 1;
        seed <= lastSeed && !wanted.isEmpty() && System.nanoTime() < endNanos;
        seed++) {
      RunKey key = new RunKey(test.name(), RaftChoice.OWN, seed);
      DecidedRun run = runner.run(classPath, identity, lab, key, seed);
      progress.run();
      FailureGroup failure = run.hasFailed() ? wanted.remove(run.likeness()) : null;
      if (failure != null) {
        lines.add(line(test, failure, settings.testList().replay("", test.name(), seed)));
      }
    }
    wanted.values().forEach(failure -> lines.add(line(test, failure, "")));
    return lines;
  }

  private static Replay line(TestResult test, FailureGroup failure, String command) {
    return new Replay(test.name(), failure.run(), Seed.PUBLIC, command);
  }
}
