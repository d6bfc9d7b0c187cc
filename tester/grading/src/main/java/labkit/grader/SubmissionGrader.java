package labkit.grader;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import labkit.engine.Runner;
import labkit.grader.compilation.KitSnapshot;
import labkit.grader.compilation.StoredClasses;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.BuildRecord;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.JournalWriter;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StopRecord;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.submissions.Submission;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.Sandbox;
import org.apache.commons.io.function.IOConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Adds the facts that one submission of a class still lacks: it compiles the code, and keeps its
 * {@link SubmissionRuns} in a journal.
 */
public final class SubmissionGrader {

  private final GradingSettings settings;
  private final ResultCalculator calculator;
  private final String id;
  private final String hash;
  private final IntakeFile uncompiled;
  private final Path folder;
  private final SubmissionBuild build;
  private final RowAccess row;
  private final SubmissionRuns runs;

  private volatile KitSnapshot classes = KitSnapshot.EMPTY;
  private volatile @Nullable JournalWriter journalWriter;
  private volatile @Nullable String whyPostponed;

  public SubmissionGrader(
      GradingSettings settings,
      Submission submission,
      Optional<RunOrder> order,
      IOConsumer<Runner> onRunFinished,
      int expectedThreads)
      throws IOException {
    id = submission.id();
    hash = submission.hash();
    uncompiled = submission.intake(settings.kit().hash());
    this.settings = settings.forSubmission(hash);
    calculator = settings.calculator();
    row = new RowAccess(settings, submission);
    runs = new SubmissionRuns(this.settings, id, order, onRunFinished, expectedThreads);
    build = new SubmissionBuild(settings, submission);
    folder = build.folder();
  }

  private final class OwnJournal implements RunStore {

    private final Function<RunKey, GradingIdentity> identities = calculator.identities(hash);

    @Override
    public RunJournal read() throws IOException {
      return calculator.journal(id, hash);
    }

    @Override
    public GradingIdentity identityOf(RunKey key) {
      return identities.apply(key);
    }

    @Override
    public Optional<StoredRun> runAndAdd(GradedRequest request, Runner runner) throws IOException {
      try {
        StoredRun run = request.runOn(runner);
        if (!stopIfClassesChanged()) {
          Objects.requireNonNull(journalWriter).add(run);
          return Optional.of(run);
        }
      } catch (InconclusiveException e) {
        postpone(Objects.requireNonNull(e.getMessage()));
      }
      return Optional.empty();
    }
  }

  /** No lock keeps a person from deleting the row, or from copying another over it. */
  private boolean stopIfClassesChanged() {
    boolean haveChanged = classes.hasChanged();
    if (haveChanged) {
      postpone("its files changed during grading; rerun the grader to resume");
    }
    return haveChanged;
  }

  /** Leaves the remaining runs to the next grading run. */
  private void postpone(String reason) {
    whyPostponed = reason;
    runs.stop();
  }

  public RowAccess row() {
    return row;
  }

  /** Drops the remaining runs if the row has other code by now, to make way for that code's. */
  public void stopUnlessCurrent() throws IOException {
    if (!row.isCurrent()) {
      runs.stop();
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
    if (!uncompiled.isPending()) {
      runs.reorder();
      return List.of();
    }
    StopRecord.clear(folder, hash);
    new StoredCode(folder).store(settings.plan().adaptations());
    runs.queueMissingFrom(new OwnJournal());
    if (!runs.isDone() || !intake().isRunnable() || !build.isUpToDate()) {
      compile(sandbox);
    }
    return runs.journal().corruptLines();
  }

  private void compile(Sandbox sandbox) throws IOException {
    try {
      BuildRecord outcome = build.compileAndVerify(sandbox, calculator.buildInputs(id, hash));
      row.runIfCurrent(() -> outcome.addTo(folder));
      if (outcome.status() != Status.GRADED) {
        runs.stop();
      } else if (!runs.isDone()) {
        classes = KitSnapshot.EMPTY.with(List.of(new StoredClasses(folder).labelFile()));
        journalWriter = JournalWriter.create(folder);
        row.runIfCurrent(() -> ReplaysFile.forget(folder, unfinishedTests()));
      }
    } catch (InconclusiveException e) {
      postpone(Objects.requireNonNull(e.getMessage()));
    }
  }

  private Set<String> unfinishedTests() {
    return settings
        .plan()
        .tests()
        .filter(test -> settings.scorer().nextRaftToRun(test, runs.journal()).isPresent())
        .map(PlannedTest::name)
        .collect(Collectors.toSet());
  }

  // ---- After the runs

  /** Why the runs so far would not be a fair grade; empty if the submission used up the time. */
  public synchronized Optional<String> excuseForExceeding(TimeLimit limit) {
    return Optional.ofNullable(whyPostponed)
        .or(() -> limit.findExcuse(runs.progress(), runs.failedRunTime()));
  }

  /**
   * Closes the journal, and records why any runs are missing.
   *
   * @param exceeded the time limit, if that is what has ended the runs
   */
  public synchronized void finish(Optional<TimeLimit> exceeded) throws IOException {
    if (journalWriter != null) {
      journalWriter.close();
    }
    Optional<String> excuse = Optional.ofNullable(whyPostponed);
    boolean ranOutOfTime =
        exceeded.isPresent()
            && !runs.progress().stream().allMatch(PartProgress::isFinished)
            && intake().isRunnable();
    if (ranOutOfTime) {
      excuse = excuseForExceeding(exceeded.get());
    }
    if (ranOutOfTime || excuse.isPresent()) {
      StopRecord stop = new StopRecord(hash, excuse.orElse("time ran out"), excuse.isEmpty());
      row.runIfCurrent(() -> stop.addTo(folder));
    }
  }

  private IntakeFile intake() throws IOException {
    return ResultCalculator.afterBuild(uncompiled, calculator.findBuild(id, hash));
  }

  /** Call this once all runs are done. */
  public SubmissionAudit newAudit() throws IOException {
    IntakeFile intake = intake();
    return new SubmissionAudit(
        settings,
        intake,
        calculator.earned(intake).audits(),
        (test, failure, _) ->
            row.runIfCurrent(() -> calculator.recordAudit(id, hash, test, failure)));
  }

  /** Records what has kept the audit from finishing, if anything. */
  public void finish(SubmissionAudit audit) throws IOException {
    Optional<String> reason = audit.whyPostponed();
    if (reason.isPresent()) {
      row.runIfCurrent(
          () -> new StopRecord(hash, reason.get(), /* isOwnFault= */ false).addTo(folder));
    }
  }
}
