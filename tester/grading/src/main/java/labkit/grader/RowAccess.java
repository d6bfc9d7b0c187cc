package labkit.grader;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.KitJar;
import labkit.Lab;
import labkit.engine.Pool;
import labkit.engine.Pool.Job;
import labkit.grader.grades.JsonFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.ShortHash;
import labkit.grader.submissions.Submission;
import org.apache.commons.io.function.IORunnable;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One command's access to one student's row. The command's work is <i>current</i> until a later
 * command gives the row another upload, or the folder another plan; from then on, nothing that it
 * finds may be stored. See {@link ResultsLocks}. Thread-safe.
 */
public final class RowAccess {
  private final GradingSettings settings;
  private final Submission submission;
  private final ResultsLocks locks;
  private final Path inputsFile;
  private final String inputs;

  // Guarded by this.
  private @Nullable Closeable rowLock;
  private int claims;

  public RowAccess(GradingSettings settings, Submission submission) throws IOException {
    this.settings = settings;
    this.submission = submission;
    locks = settings.resultsFolder().locks();
    inputsFile = settings.resultsFolder().submissionFolder(id()).resolve(ResultsFolder.INPUTS);
    inputs = hashInputs() + "\n";
  }

  public String id() {
    return submission.id();
  }

  // ---- Which upload the row has

  private String hashInputs() throws IOException {
    ShortHash hash = new ShortHash().add(Files.readAllBytes(KitJar.HOME.buildFile("allowed")));
    List<Object> parts =
        List.of(
            submission.hash(),
            submission.uploadHash(),
            submission.name(),
            submission.refusals(),
            submission.notes(),
            settings.plan().allowedCode(id()),
            settings.kit().hash(),
            settings.labs().stream().map(Lab::name).sorted().toList(),
            settings.rafts().stream().sorted().toList());
    parts.forEach(part -> hash.add(part.toString()));
    return hash.toString();
  }

  /** Whether the row has this upload, with the same settings for compiling it. */
  public boolean isRecorded() throws IOException {
    return Files.exists(inputsFile) && inputs.equals(Files.readString(inputsFile));
  }

  /** Makes this the row's upload. Call it with the folder's lock. */
  public void record() throws IOException {
    JsonFile.writeText(inputsFile, inputs);
  }

  /** The answer may be out of date at once, unless the caller holds the folder's lock. */
  public boolean isCurrent() throws IOException {
    Path planFile = settings.resultsFolder().planFile();
    return (Files.notExists(inputsFile) || isRecorded())
        && PlanFile.tryRead(planFile, settings.testList()).map(this::gradesAlike).orElse(true);
  }

  private boolean gradesAlike(Plan stored) {
    return stored.hash().equals(settings.plan().hash())
        && stored.waivedTests(id()).equals(settings.plan().waivedTests(id()));
  }

  /** Holds the folder's lock during a change; empty, with nothing done, if it is not current. */
  public <T> Optional<T> callIfCurrent(IOSupplier<T> change) throws IOException {
    return locks.call(() -> isCurrent() ? Optional.of(change.get()) : Optional.empty());
  }

  public void runIfCurrent(IORunnable change) throws IOException {
    locks.run(() -> {
      if (isCurrent()) {
        change.run();
      }
    });
  }

  // ---- The row's lock, which this command's threads share

  /** False if another command is working on the row. Each claim needs one {@link #release}. */
  public synchronized boolean tryClaim() throws IOException {
    if (rowLock == null) {
      rowLock = locks.tryLockRow(id()).orElse(null);
    }
    claims += rowLock == null ? 0 : 1;
    return rowLock != null;
  }

  public synchronized void release() throws IOException {
    Closeable held = rowLock;
    if (held != null && --claims == 0) {
      rowLock = null;
      held.close();
    }
  }

  /** Waits for the row, and claims it. False if the pool has been stopped first. */
  public boolean awaitClaim(Pool pool) throws IOException {
    return ProcessLock.await(
        () -> tryClaim() ? Optional.of(true) : Optional.of(false).filter(_ -> pool.isStopped()),
        "waiting for another command to finish grading " + id());
  }

  /** A job that runs the compiled code, and is skipped if that is no longer this upload's. */
  public Job onCompiledCode(Job job, Pool pool) {
    return runner -> {
      if (awaitClaim(pool)) {
        try {
          if (isCurrent() && new SubmissionBuild(settings, submission).isCompiled()) {
            job.run(runner);
          }
        } finally {
          release();
        }
      }
    };
  }
}
