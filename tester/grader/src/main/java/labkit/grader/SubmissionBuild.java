package labkit.grader;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.grader.compilation.SubmissionPreparation;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.IntakeFile;
import labkit.grader.sandbox.Sandbox;
import labkit.grader.submissions.Submission;

/** Compiles and verifies a submission in its folder of the results, and knows when it need not. */
record SubmissionBuild(GradingSettings settings, Submission submission, Path folder) {

  /** Whether the folder already has runnable classes for these files. */
  boolean isUpToDate() throws IOException {
    return !submission.isRefused() && reusableIntake().isPresent() && isCompiled();
  }

  /**
   * The stored outcome of compiling and verifying the same files with the same kit and allowed
   * classes; empty if it may be stale.
   */
  private Optional<IntakeFile> reusableIntake() throws IOException {
    Optional<AboutFile> about = AboutFile.read(folder);
    List<String> previouslyAllowed = about.map(AboutFile::allowedCode).orElse(List.of());
    return IntakeFile.read(folder)
        .filter(stored -> stored.submissionHash().equals(submission.hash()))
        .filter(stored -> submission.uploadHash().equals(stored.upload())) // or the notes differ
        .filter(_ -> about.map(submission::isDescribedBy).orElse(true))
        .filter(stored ->
            stored.kitHash().equals(settings.kit().hash())
                && previouslyAllowed.equals(allowedCode()))
        // A rejection may no longer hold under the current plan or list of allowed classes.
        .filter(IntakeFile::isRunnable);
  }

  private boolean isCompiled() throws IOException {
    return !settings.classPaths(submission.id()).isEmpty()
        && SubmissionPreparation.isUpToDate(folder, settings.labs())
        && new StoredSources(settings, submission).areComplete();
  }

  IntakeFile compileAndVerify(Sandbox sandbox) throws IOException {
    StoredSources sources = new StoredSources(settings, submission);
    sources.requireUnedited();
    sources.recordChecksums();
    IntakeFile intake =
        new SubmissionPreparation(settings.kit(), sandbox, settings.rafts())
            .prepare(submission, folder, allowedCode(), settings.labs());
    intake.write(folder);
    return intake;
  }

  private List<String> allowedCode() {
    return settings.plan().allowedCode(submission.id());
  }
}
