package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import labkit.files.GeneratedFolder;
import labkit.grader.compilation.StoredCode;
import labkit.grader.compilation.SubmissionPreparation;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.IntakeFile;
import labkit.grader.submissions.Submission;
import labkit.sandbox.Sandbox;

/** Compiles and verifies a submission in its folder of the results, and knows when it need not. */
public record SubmissionBuild(GradingSettings settings, Submission submission) {

  public Path folder() {
    return settings.resultsFolder().submissionFolder(submission.id());
  }

  /**
   * Whether the folder already has runnable classes for these files. If anything else has changed,
   * such as the labs or the allowed classes, the intake has been replaced with a pending one; see
   * {@link ResultsFolder#INPUTS}.
   */
  boolean isUpToDate() throws IOException {
    return isCompiled()
        && SubmissionPreparation.isComplete(folder())
        // Someone may have removed a source, as a refusal tells them to.
        && sourceFiles().keySet().stream().allMatch(Files::exists);
  }

  boolean isCompiled() throws IOException {
    return IntakeFile.read(folder())
            .filter(IntakeFile::isRunnable)
            .filter(stored -> stored.submissionHash().equals(submission.hash()))
            .filter(stored -> stored.kitHash().equals(settings.kit().hash()))
            .isPresent()
        && !settings.classPaths(submission.id()).isEmpty();
  }

  IntakeFile compileAndVerify(Sandbox sandbox) throws IOException {
    requireUnedited();
    // Before compiling, so that an interrupted run leaves nothing that looks edited.
    GeneratedFolder row = GeneratedFolder.open(folder());
    for (Map.Entry<Path, byte[]> file : sourceFiles().entrySet()) {
      row.record(file.getKey(), file.getValue());
    }
    return new SubmissionPreparation(settings.kit(), sandbox, settings.rafts())
        .prepare(
            submission, folder(), settings.plan().allowedCode(submission.id()), settings.labs());
  }

  // ---- The stored sources, which someone may edit

  /**
   * Compiling replaces the stored sources. That loses nothing if a file is written back as it is.
   */
  public void requireUnedited() throws IOException {
    if (submission.isRefused()) {
      return;
    }
    Path row = folder();
    Map<Path, byte[]> sources = sourceFiles();
    for (Path file : new GraderFiles(row).editsIn(new StoredCode(row).sources())) {
      byte[] next = sources.get(file);
      if (next == null || !isCopyOf(next, file, row)) {
        throw GraderFiles.refusal(file);
      }
    }
  }

  /** Until a row has been compiled, a crash or a full disk can have cut a file short. */
  private static boolean isCopyOf(byte[] source, Path file, Path row) throws IOException {
    byte[] stored = Files.readAllBytes(file);
    int mismatch = Arrays.mismatch(source, stored);
    boolean isCompiled = IntakeFile.read(row).filter(it -> !it.isPending()).isPresent();
    return mismatch < 0 || (mismatch == stored.length && !isCompiled);
  }

  private Map<Path, byte[]> sourceFiles() {
    return submission.filesAt(new StoredCode(folder()).sources());
  }
}
