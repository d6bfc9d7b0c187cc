package labkit.grader;

import static labkit.command.HandoutGrader.EXIT_INTERRUPTED;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.command.HandoutGrader.Request;
import labkit.grader.WorkQueue.Job;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.Audits;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.submissions.KitClasses;
import labkit.grader.submissions.Submission;
import labkit.runner.ProgressLine;
import labkit.runner.UsageException;
import org.jspecify.annotations.Nullable;

/**
 * {@code make grade} in a handout: the grader's own steps on the student's working copy, with
 * public seeds and no sandbox. The journal of runs answers for unchanged code, and resumes an
 * interrupted command.
 */
final class SelfGrading {

  private static final int EXIT_FAILED = 1;

  /** How long the results for a version of the code are kept after their last use. */
  private static final Duration MAX_AGE = Duration.ofDays(2);

  private final Request request;
  private final HandoutCourse course;
  private final Submission submission;
  private final GradingSettings settings;
  private final PartByPart order;
  private final int threads;
  private final SubmissionGrader grader;
  private final AtomicReference<@Nullable Exception> error = new AtomicReference<>();

  /** Separate, because stopping a queue is final, and the audit may follow an early stop. */
  private final WorkQueue runQueue;

  private final WorkQueue auditQueue;

  // Guarded by this.
  private final ProgressLine progress;
  private boolean hasAnnouncedFailure;

  SelfGrading(Request request) throws IOException {
    this.request = request;
    course = HandoutCourse.read(request.project());
    order = new PartByPart(selectedParts());
    submission =
        HandoutCourse.readSolution(request.solution(), course.plan().labs(course.testList()));
    KitClasses kit = KitClasses.ofHandout(request.project());
    Plan plan = course.planFor(submission);
    ResultsFolder results = new ResultsFolder(request.project().graderTarget().resolve("own"));
    settings =
        new GradingSettings(plan, course.testList(), kit, SeedKey.PUBLIC, Isolation.NONE, results);
    threads = Math.min(request.jobs(), MemoryBudget.of(plan.limits()).maxParallelRuns());
    grader = new SubmissionGrader(settings, submission, Optional.of(order), this::onRun, threads);
    progress = ProgressLine.onStderr(request.isTerminal());
    runQueue = new WorkQueue(this::newRunner, this::abort);
    auditQueue = new WorkQueue(this::newRunner, this::abort);
  }

  /** The parts whose names match {@code -run} or, if there are none, that have a test that does. */
  private Set<String> selectedParts() {
    List<LabPart> parts = course.plan().parts();
    List<LabPart> chosen =
        parts.stream().filter(part -> request.selection().matcher(part.name()).find()).toList();
    if (chosen.isEmpty()) {
      chosen =
          parts.stream()
              .filter(part ->
                  part.tests().stream()
                      .anyMatch(it -> request.selection().matcher(it.name()).find()))
              .toList();
    }
    if (chosen.isEmpty()) {
      throw new UsageException(
          "-run %s selects no graded part; choose from %s"
              .formatted(
                  request.selection(),
                  parts.stream().map(LabPart::name).collect(Collectors.joining(", "))));
    }
    Set<String> names = new HashSet<>(chosen.stream().map(LabPart::name).toList());
    for (LabPart part : parts.reversed()) {
      if (names.contains(part.name())) {
        names.addAll(part.needs()); // its points depend on them
      }
    }
    return names;
  }

  /** A handout has no reference solution, so the student's own classes stand in for it. */
  private SubmissionRunner newRunner() {
    return settings.newRunner(
        settings.kit().classPath(folder(), settings.rafts().iterator().next()));
  }

  private Path folder() {
    return settings.resultsFolder().submissionFolder(submission.id());
  }

  /** Prints the table, and returns the exit status. */
  int run() throws IOException, InterruptedException {
    Path lockFile = FileTree.withParents(request.project().graderTarget().resolve("own.lock"));
    try (FileChannel lock =
        FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null) {
        System.err.println("waiting for another grade command in this folder to finish");
        lock.lock();
      }
      deleteOldResults();
      AuditFile.forgetFailures(folder());
      boolean isComplete = Signals.runInterruptibly(this::stop, this::runAndAudit);
      clearProgress();
      Exception cause = error.get();
      if (cause != null && isComplete) {
        throw new UsageException("Grading stopped: " + cause.getMessage());
      }
      Optional<IntakeFile> intake = IntakeFile.read(folder());
      // The signal may have killed the compiler, whose errors then mean nothing.
      if (!isComplete && intake.filter(IntakeFile::isRunnable).isEmpty()) {
        return EXIT_INTERRUPTED;
      }
      Standing standing = standing();
      System.out.print(new StandingReport(standing, course, request).format());
      return !isComplete ? EXIT_INTERRUPTED : standing.hasPassed() ? 0 : EXIT_FAILED;
    }
  }

  private void runAndAudit() throws IOException, InterruptedException {
    showProgress("compiling");
    Job prepare =
        runner -> {
          grader.prepare(runner.sandbox());
          // A JVM that is warming up keeps two cores busy, so the first verdict comes sooner if
          // the other workers wait for it.
          Optional<Job> first = grader.claimJob();
          if (first.isPresent()) {
            first.get().run(runner);
          }
          runQueue.add(grader, _ -> {});
        };
    runQueue.run(List.of(prepare), threads);
    if (auditQueue.isStopped()) {
      return;
    }
    SubmissionAudit audit = new SubmissionAudit(settings, grader.intake(), standing().audits());
    if (!audit.pendingTests().isEmpty()) {
      showProgress("audit: running the servers as separate processes");
      new AuditRounds(List.of(audit), _ -> {}).run(auditQueue, threads);
    }
  }

  private void stop() {
    auditQueue.stop();
    runQueue.stop();
  }

  private void abort(Exception cause) {
    if (!runQueue.isStopped() || !auditQueue.isStopped()) {
      error.compareAndSet(null, cause);
    }
    stop();
  }

  /** Scores the parts that have a verdict, and audits those that have had all their runs. */
  private Standing standing() throws IOException {
    List<PartProgress> parts = grader.progress();
    Plan decided = planOf(parts.stream().filter(Standing::hasVerdict));
    Plan finished = planOf(parts.stream().filter(PartProgress::isFinished));
    return new Standing(
        parts,
        order,
        grader.scoreSoFar(decided),
        Audits.read(folder(), finished, course.testList(), grader.scoreSoFar(finished)),
        AboutFile.read(folder()).map(AboutFile::notes).orElse(List.of()),
        settings);
  }

  private Plan planOf(Stream<PartProgress> parts) {
    List<String> tests =
        parts.flatMap(part -> part.part().tests().stream()).map(test -> test.name()).toList();
    return settings.plan().keepingTests(tests::contains);
  }

  // ---- Progress

  private synchronized void onRun() {
    Optional<PartProgress> current = order.current(grader.progress());
    if (current.isEmpty()) {
      runQueue.stop(); // another thread may have gone ahead to a part that no longer matters
      return;
    }
    PartProgress part = current.get();
    String name = part.part().name();
    if (!part.failures().isEmpty() && !hasAnnouncedFailure) {
      hasAnnouncedFailure = true;
      progress.clear();
      CompletedRun failure = part.failures().getFirst();
      System.err.printf(
          "%s fails. Finishing %s to count its points; press Ctrl-C to see the failure now.%n",
          failure.key().test(), name);
    }
    long finished = part.tests().stream().filter(test -> test.isFinished()).count();
    int runs = part.tests().stream().mapToInt(test -> test.runs().size()).sum();
    progress.show(
        "%s: %d runs, %d of %d tests finished"
            .formatted(name, runs, finished, part.tests().size()));
  }

  private synchronized void showProgress(String text) {
    progress.showNow(text);
  }

  private synchronized void clearProgress() {
    progress.clear();
  }

  private void deleteOldResults() throws IOException {
    Files.setLastModifiedTime(Files.createDirectories(folder()), FileTime.from(Instant.now()));
    FileTime cutoff = FileTime.from(Instant.now().minus(MAX_AGE));
    for (Path version : settings.resultsFolder().rowFolders().values()) {
      if (Files.getLastModifiedTime(version).compareTo(cutoff) < 0) {
        FileTree.delete(version);
      }
    }
  }
}
