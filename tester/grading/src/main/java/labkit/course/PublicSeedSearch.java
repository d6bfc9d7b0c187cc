package labkit.course;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.TestName;
import labkit.course.reports.FeedbackView;
import labkit.course.reports.MissingParts;
import labkit.course.results.ClassResults;
import labkit.engine.Pool;
import labkit.engine.Pool.Job;
import labkit.engine.Runner;
import labkit.grader.GradingSettings;
import labkit.grader.RowAccess;
import labkit.grader.SandboxedReplay;
import labkit.grader.Signals;
import labkit.grader.TimeLimit;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.JsonFile.BrokenFileException;
import labkit.grader.grades.NoteGroup;
import labkit.grader.grades.NotedRuns;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.ReplaysFile.Replay;
import labkit.grader.grades.ReplaysFile.SeedSource;
import labkit.grader.grades.RunNote;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Cost;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.TestResult.FailureGroup;
import labkit.grader.submissions.Submission;
import labkit.verdict.ReplayLine;
import labkit.verdict.TaskResult;
import org.jspecify.annotations.Nullable;

/**
 * After grading, searches the public seeds (1, 2, 3 and so on) for runs that reproduce a
 * submission's failures and notes, so that students can debug without learning the secret seeds
 * used for grading. The bug to fix first also gets its suspect lines.
 *
 * <p>The search never changes a grade. After an error it prints the reason, and rerunning the
 * command resumes the search.
 */
final class PublicSeedSearch {

  /** Limits the search, because a run that is stuck in an endless loop can take minutes. */
  private static final Duration MAX_TIME_PER_TEST = Duration.ofMinutes(2);

  /**
   * How far the search goes.
   *
   * @param budgetSeconds the CPU time per submission; null to derive it from the cost of grading
   */
  record SearchLimits(int lastSeed, @Nullable Integer budgetSeconds, Optional<TimeLimit> time) {

    private static final double SHARE_OF_GRADING = 0.25;

    /** Enough to warm up a worker and try a few seeds, however small the plan is. */
    private static final double MIN_SECONDS = 10;

    long budgetMs(Cost grading) {
      double derived = Math.max(MIN_SECONDS, SHARE_OF_GRADING * grading.cpuSeconds());
      return Math.round(1000 * (budgetSeconds == null ? derived : budgetSeconds.doubleValue()));
    }
  }

  private final GradingSettings settings;
  private final int lastSeed;
  private final SearchBudget budget;
  private final GradingProgress progress;
  private final SubmissionResult result;
  private final RowAccess row;
  private final Path folder;

  // Guarded by this.
  private final List<Replay> replays = new ArrayList<>();
  private final Map<Replay, Integer> seeds = new HashMap<>(); // of the failures
  private int testsLeft;

  private PublicSeedSearch(
      GradingSettings settings,
      SearchLimits limits,
      GradingProgress progress,
      SubmissionResult result,
      RowAccess row) {
    this.settings = settings.within(limits.time());
    this.row = row;
    lastSeed = limits.lastSeed();
    budget = new SearchBudget(limits.budgetMs(result.cost()));
    this.progress = progress;
    this.result = result;
    folder = settings.resultsFolder().submissionFolder(result.id());
  }

  /** Searches within the limits, starting with the submissions whose runs are fastest. */
  static void run(
      GradingSettings settings, List<Submission> submissions, SearchLimits limits, int threads)
      throws IOException, InterruptedException {
    Map<String, Submission> byId =
        submissions.stream().collect(Collectors.toMap(Submission::id, it -> it));
    Set<String> ids = byId.keySet();
    try (GradingProgress progress =
        new GradingProgress("submissions searched for public seeds", ids.size(), 0)) {
      Pool pool = settings.newPool(e -> reportAborted(e, progress));
      List<Job> jobs = new ArrayList<>();
      try {
        ClassResults all = ClassResults.read(settings.resultsFolder().path());
        MissingParts missingParts = new MissingParts(all, settings.testList());
        Set<String> withheld = settings.testList().withheldBy(settings.plan().adaptations());
        for (SubmissionResult result : fastestFirst(all, ids)) {
          Submission submission = Objects.requireNonNull(byId.get(result.id()));
          if (submission.hash().equals(result.submissionHash())) {
            RowAccess row = new RowAccess(settings, submission);
            new PublicSeedSearch(settings, limits, progress, result, row)
                .createJobs(missingParts, withheld)
                .forEach(job -> jobs.add(row.onCompiledCode(job, pool)));
          }
        }
      } catch (IOException e) {
        reportAborted(e, progress);
      }
      limits.time().ifPresent(time -> time.atEnd(pool::stop));
      Signals.runInterruptibly(pool::stop, () -> pool.run(jobs, threads));
    }
  }

  private static List<SubmissionResult> fastestFirst(ClassResults all, Set<String> ids) {
    return all.results().stream()
        .filter(result -> ids.contains(result.id()))
        .sorted(
            Comparator.comparingDouble(
                result -> result.cost().cpuSeconds() / Math.max(1, result.cost().runs())))
        .toList();
  }

  private static void reportAborted(Exception e, GradingProgress progress) {
    progress.clear();
    System.err.println(
        "the search for public seeds stopped early (grades are not affected): " + e.getMessage());
  }

  /** Loads the replay commands found so far, and returns a job per test that needs a search. */
  private synchronized List<Job> createJobs(MissingParts missingParts, Set<String> withheld)
      throws IOException {
    List<TestResult> tests = List.of();
    try {
      ReplaysFile stored = ReplaysFile.read(folder, result);
      replays.addAll(stored.withoutRevealed().replays());
      boolean isCompiled = !settings.classPaths(result.id()).isEmpty();
      if (isCompiled) {
        tests =
            result.tests().stream()
                .filter(test -> needsSearch(test, stored) && !withheld.contains(test.name()))
                .filter(test -> !missingParts.needsMissingPart(result, test))
                // Frequent failures turn up at once, which leaves their time to the rare ones.
                .sorted(Comparator.comparingDouble(TestResult::rate))
                .toList();
      }
    } catch (BrokenFileException _) {
      // Reported when the results are read.
    }
    testsLeft = tests.size();
    budget.divideAmong(testsLeft);
    if (testsLeft == 0) {
      progress.countFinished();
    }
    return tests.stream()
        .<Job>map(test ->
            runner -> {
              if (storeReplays(searchSeeds(test, runner))) {
                addSuspects(missingParts, runner);
                progress.countFinished();
              }
            })
        .toList();
  }

  /**
   * Stores the commands in test order, regardless of which search finished first, and returns
   * whether this was the last.
   */
  private synchronized boolean storeReplays(List<Replay> found) throws IOException {
    List<String> order = result.tests().stream().map(TestResult::name).toList();
    replays.addAll(found);
    replays.sort(Comparator.comparingInt(replay -> order.indexOf(replay.test())));
    writeReplays();
    testsLeft--;
    return testsLeft == 0;
  }

  /** Keeps the commands that {@code reveal} has added, perhaps during the search. */
  private void writeReplays() throws IOException {
    row.runIfCurrent(() -> {
      List<Replay> all = new ArrayList<>(ReplaysFile.read(folder, result).replays());
      all.removeIf(replay -> replay.seed() == SeedSource.PUBLIC);
      all.addAll(replays);
      new ReplaysFile(result.submissionHash(), all).write(folder);
    });
  }

  /** Only for one bug, because tracing a run takes seconds. */
  private synchronized void addSuspects(MissingParts missingParts, Runner runner)
      throws IOException {
    ReplaysFile found = new ReplaysFile(result.submissionHash(), replays).withoutRevealed();
    Replay first = FeedbackView.firstReplay(result, found, missingParts).orElse(null);
    Integer seed = seeds.get(first);
    if (first == null || seed == null) {
      return;
    }
    Optional<TaskResult> rerun =
        new SandboxedReplay(settings, folder, raftFor(settings.lab(first.test())))
            .explain(first.test(), seed, runner);
    if (rerun.isEmpty()) {
      settings
          .resultsFolder()
          .announce(
              "%s: the feedback has no suspect lines, because the rerun of %s that finds them did not finish"
                  .formatted(result.id(), first.test()));
    } else if (rerun.get().kind() == TaskResult.Kind.FAILED) {
      replays.set(replays.indexOf(first), first.printing(rerun.get()));
      writeReplays();
    }
  }

  private boolean needsSearch(TestResult test, ReplaysFile stored) {
    return test.failures().stream().anyMatch(failure -> !stored.wasSearched(test.name(), failure))
        || shownNotes(test).stream().anyMatch(noted -> !stored.wasSearched(noted));
  }

  /** The notes for which the feedback gives this test's replay command. */
  private List<NotedRuns> shownNotes(TestResult test) {
    return NoteGroup.shownFor(result).stream()
        .map(NoteGroup::example)
        .filter(noted -> noted.test().equals(test.name()))
        .toList();
  }

  /**
   * Matches what the replay command will run on the student's machine: the student's own Raft, or
   * the kit's ({@code GIVEN}) if there is none or the plan does not use it.
   */
  private RaftImplementation raftFor(Lab lab) {
    boolean hasOwnRaft = new StoredCode(folder).hasOwnRaft();
    boolean allowsKitRaft = settings.plan().rafts(lab).contains(RaftImplementation.GIVEN);
    return !settings.rafts().contains(RaftImplementation.OWN) || (allowsKitRaft && !hasOwnRaft)
        ? RaftImplementation.GIVEN
        : RaftImplementation.OWN;
  }

  /**
   * Tries one seed after another until each group of similar failures or notes has been reproduced
   * or the test's share of the budget is spent. Returns a replay per group, with an empty command
   * if no seed reproduced it.
   */
  private List<Replay> searchSeeds(TestResult test, Runner runner) {
    Lab lab = settings.lab(test.name());
    String classPath = settings.kit().classPath(folder, raftFor(lab));
    GradingIdentity identity = settings.scorer().gradingIdentity(result.submissionHash());
    ReplayLine line = settings.testList().replayLine(test.name()).with(raftVariable());
    boolean isExploration = TestName.of(test.name()).isExploration(); // which has no secret seed
    Map<String, Replay> unreproduced = new LinkedHashMap<>(); // by grouping key
    List<Replay> found = new ArrayList<>();
    for (FailureGroup failure : test.failures()) {
      Replay replay = new Replay(test.name(), failure.run(), SeedSource.PUBLIC, "");
      if (failure.kind().equals(StoredRun.NOT_DETERMINISTIC)) {
        found.add(replay); // no seed reproduces it reliably
      } else if (isExploration) {
        found.add(reproduced(replay, line, 1));
      } else {
        unreproduced.put(failure.groupingKey(), replay);
      }
    }
    for (NotedRuns noted : shownNotes(test)) {
      String key = noted.note().groupingKey();
      Replay replay = new Replay(test.name(), noted.run(), SeedSource.PUBLIC, "", key);
      if (isExploration) {
        found.add(replay.withCommand(line.forNote(1, noted.note().scenario())));
      } else {
        unreproduced.put(key, replay);
      }
    }

    Duration deadline = settings.machine().now().plus(MAX_TIME_PER_TEST);
    SearchBudget.Share share = budget.takeShare();
    for (int seed = 1;
        seed <= lastSeed
            && !unreproduced.isEmpty()
            && share.allowsAnotherRun()
            && settings.machine().now().compareTo(deadline) < 0;
        seed++) {
      // The run is not stored, so the key's Raft is a placeholder. The class path selects the Raft.
      RunKey key = new RunKey(test.name(), RaftImplementation.OWN, seed);
      StoredRun run = settings.request(classPath, identity, key, seed).runOn(runner);
      share.charge(run.cpuMs());
      progress.countRun();
      for (String seen : groupingKeys(run)) {
        Replay replay = unreproduced.remove(seen);
        if (replay != null) {
          found.add(
              run.hasFailed()
                  ? reproduced(replay, line.with(run.hashVariable()), seed)
                  : replay.withCommand(line.forNote(seed, /* script= */ null)));
        }
      }
    }
    share.returnRemainder();
    found.addAll(unreproduced.values());
    return found;
  }

  private static List<String> groupingKeys(StoredRun run) {
    return run.hasFailed()
        ? List.of(run.groupingKey())
        : run.allNotes().stream().map(RunNote::groupingKey).toList();
  }

  /** The variable that selects the kit's Raft, if the command needs it. */
  private String raftVariable() {
    return settings.rafts().contains(RaftImplementation.OWN)
        ? ""
        : HiddenSeedReplays.kitRaftVariable(settings.plan(), folder).orElse("");
  }

  private synchronized Replay reproduced(Replay failure, ReplayLine line, int seed) {
    Replay replay = failure.withCommand(line.forSimulation(seed));
    seeds.put(replay, seed);
    return replay;
  }
}
