package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import labkit.grader.compilation.StoredClasses;
import labkit.grader.compilation.StoredCode;
import labkit.grader.compilation.SubmissionPreparation;
import labkit.grader.compilation.SubmissionPreparation.Prepared;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.BuildRecord;
import labkit.grader.grades.GraderFiles;
import labkit.grader.submissions.Submission;
import labkit.sandbox.Sandbox;

/** Compiles and verifies a submission in its folder of the results, and knows when it need not. */
public record SubmissionBuild(GradingSettings settings, Submission submission) {

  public Path folder() {
    return settings.resultsFolder().submissionFolder(submission.id());
  }

  /** Whether the folder has this code's sources, and the classes from a complete build. */
  boolean isUpToDate() throws IOException {
    return isCompiled()
        && SubmissionPreparation.isComplete(folder())
        // Someone may have removed a source, as a refusal tells them to.
        && new StoredCode(folder()).hash().equals(submission.hash());
  }

  boolean isCompiled() throws IOException {
    return new StoredClasses(folder()).areFrom(submission.hash())
        && !settings.classPaths(submission.id()).isEmpty();
  }

  /**
   * Returns the outcome, for the caller to record.
   *
   * @throws InconclusiveException if the machine prevents one
   */
  BuildRecord compileAndVerify(Sandbox sandbox, String inputs) throws IOException {
    requireUnedited();
    // Before compiling, so that an interrupted run leaves nothing that looks edited.
    recordSources(folder(), submission);
    StoredClasses classes = new StoredClasses(folder());
    classes.removeLabel();
    Prepared prepared =
        new SubmissionPreparation(settings.kit(), sandbox, settings.rafts())
            .build(
                submission,
                folder(),
                settings.plan().allowedCode(submission.id()),
                settings.labs());
    if (prepared.intake().isRunnable()) {
      classes.label(submission.hash());
    }
    List<String> notes = new ArrayList<>(prepared.about().notes());
    notes.removeAll(new AboutFile("", "", List.of(), submission.notes()).notes());
    return new BuildRecord(inputs, prepared.intake().status(), prepared.intake().why(), notes);
  }

  // ---- The stored sources, which someone may edit

  /** Records that the grader is about to write these sources to a row. */
  public static void recordSources(Path row, Submission submission) throws IOException {
    GraderFiles files = new GraderFiles(row);
    for (Map.Entry<Path, byte[]> file :
        submission.filesAt(new StoredCode(row).sources()).entrySet()) {
      files.record(file.getKey(), file.getValue());
    }
  }

  /**
   * Compiling replaces the stored sources. That loses nothing if a file is written back as it is.
   */
  public void requireUnedited() throws IOException {
    if (submission.isRefused()) {
      return;
    }
    Path row = folder();
    Map<Path, byte[]> sources = submission.filesAt(new StoredCode(row).sources());
    for (Path file : new GraderFiles(row).editsIn(new StoredCode(row).sources())) {
      byte[] next = sources.get(file);
      if (next == null || !isCopyOf(next, file)) {
        throw GraderFiles.refusal(file);
      }
    }
  }

  /** Until a row has been compiled, a crash or a full disk can have cut a file short. */
  private boolean isCopyOf(byte[] source, Path file) throws IOException {
    byte[] stored = Files.readAllBytes(file);
    int mismatch = Arrays.mismatch(source, stored);
    return mismatch < 0 || (mismatch == stored.length && !isCompiled());
  }
}
