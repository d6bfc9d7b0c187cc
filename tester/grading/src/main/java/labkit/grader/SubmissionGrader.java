package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import labkit.engine.Runner;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.JournalWriter;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.submissions.Submission;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.Sandbox;
import org.apache.commons.io.function.IOConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Grades one submission of a class: compiles it, keeps its {@link SubmissionRuns} in a journal, and
 * writes the result.
 */
public final class SubmissionGrader {

  private final GradingSettings settings;
  private final Submission submission;
  private final Path folder;
  private final SubmissionBuild build;
  private final RowAccess row;
  private final GradingIdentity inputHashes;

  private final SubmissionRuns runs;

  private volatile @Nullable JournalWriter journalWriter;
  private volatile @Nullable String whyPostponed;

  public SubmissionGrader(
      GradingSettings settings,
      Submission submission,
      Optional<RunOrder> order,
      IOConsumer<Runner> onRunFinished,
      int expectedThreads)
      throws IOException {
    this.settings = settings.forSubmission(submission.hash());
    this.submission = submission;
    row = new RowAccess(settings, submission);
    runs =
        new SubmissionRuns(this.settings, submission.id(), order, onRunFinished, expectedThreads);
    build = new SubmissionBuild(settings, submission);
    folder = build.folder();
    inputHashes =
        settings.calculator().scorerFor(submission.hash()).gradingIdentity(submission.hash());
  }

  /** The journal in the submission's folder, which counts only runs of exactly the same files. */
  private final class OwnJournal implements RunStore {

    @Override
    public RunJournal read() throws IOException {
      return RunJournal.read(folder, inputHashes, settings.plan().isolation());
    }

    @Override
    public GradingIdentity identityOf(RunKey key) {
      return inputHashes;
    }

    @Override
    public Optional<StoredRun> runAndAdd(GradedRequest request, Runner runner) throws IOException {
      try {
        StoredRun run = request.runOn(runner);
        Objects.requireNonNull(journalWriter).add(run);
        return Optional.of(run);
      } catch (InconclusiveException e) {
        postpone(Objects.requireNonNull(e.getMessage()));
        return Optional.empty();
      }
    }
  }

  /** Leaves the remaining runs to the next grading run. */
  private void postpone(String reason) {
    whyPostponed = reason;
    runs.stop();
  }

  public RowAccess row() {
    return row;
  }

  /** Drops the remaining runs if their results could not be stored, to make way for new ones. */
  public void stopUnlessCurrent() throws IOException {
    if (!row.isCurrent()) {
      postpone("another command has changed the upload or the plan");
    }
  }

  /** Its jobs may be claimed once {@link #prepare} has returned. */
  public SubmissionRuns runs() {
    return runs;
  }

  // ---- Before the runs

  /**
   * Compiles if necessary, queues the missing runs, and returns any problems in the journal. The
   * caller must have claimed the {@link #row}.
   */
  public synchronized List<String> prepare(Sandbox sandbox) throws IOException {
    Files.createDirectories(folder);
    row.runIfCurrent(() -> new StudentsFile(submission.students()).write(folder));
    new StoredCode(folder).store(settings.plan().adaptations());
    if (submission.isRefused()) {
      compile(sandbox);
      runs.reorder();
      return List.of();
    }
    runs.queueMissingFrom(new OwnJournal());
    if (runs.isDone() && build.isUpToDate()) {
      return runs.journal().problems();
    }
    if (compile(sandbox).isRunnable()) {
      journalWriter = JournalWriter.create(folder);

      // Its replays are now stale.
      row.runIfCurrent(() -> Files.deleteIfExists(folder.resolve(ReplaysFile.NAME)));
    } else {
      runs.stop();
    }
    return runs.journal().problems();
  }

  private IntakeFile compile(Sandbox sandbox) throws IOException {
    IntakeFile intake = build.compileAndVerify(sandbox);
    row.runIfCurrent(() -> intake.write(folder));
    return intake;
  }

  // ---- After the runs

  /** Computes and writes the result, using only the files in the submission's folder. */
  public synchronized SubmissionResult writeResult() throws IOException {
    return write(settings.calculator().compute(intake()).postponedBecause(whyPostponed));
  }

  /** Why the runs so far would not be a fair grade; empty if the submission used up the time. */
  public synchronized Optional<String> excuseForExceeding(TimeLimit limit) {
    return Optional.ofNullable(whyPostponed)
        .or(() -> limit.findExcuse(runs.progress(), runs.failedRunTime()));
  }

  /** Like {@link #writeResult}, but a submission that used up the time gets a grade. */
  public synchronized SubmissionResult writeResultAfter(TimeLimit limit) throws IOException {
    if (runs.progress().stream().allMatch(PartProgress::isFinished) || !intake().isRunnable()) {
      return writeResult();
    }
    excuseForExceeding(limit).ifPresent(this::postpone);
    return whyPostponed == null ? write(scoreSoFar()) : writeResult();
  }

  private SubmissionResult scoreSoFar() throws IOException {
    return settings
        .calculator()
        .scorerFor(submission.hash())
        .scoreSoFar(intake(), runs.journal())
        .forReviewIfUndecided(settings.plan());
  }

  private SubmissionResult write(SubmissionResult result) throws IOException {
    closeJournal();
    settings.calculator().write(result);
    return result;
  }

  public void closeJournal() throws IOException {
    if (journalWriter != null) {
      journalWriter.close();
    }
  }

  private IntakeFile intake() throws IOException {
    return IntakeFile.read(folder)
        .orElseThrow(() -> new IOException(folder + " has no " + IntakeFile.NAME));
  }

  /** Call this once all runs are done. */
  public SubmissionAudit newAudit() throws IOException {
    return new SubmissionAudit(
        settings,
        intake(),
        settings.calculator().audits(intake()),
        file -> row.runIfCurrent(() -> file.write(folder)));
  }
}
