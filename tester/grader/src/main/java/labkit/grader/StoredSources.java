package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import labkit.files.GeneratedFolder;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.IntakeFile;
import labkit.grader.submissions.Submission;

/** The copy of a submission's sources in its folder of the results, which someone may edit. */
public record StoredSources(GradingSettings settings, Submission submission) {

  /**
   * Compiling replaces the stored sources. That loses nothing if a file is written back as it is.
   */
  public void requireUnedited() throws IOException {
    if (submission.isRefused()) {
      return;
    }
    Path row = row();
    Map<Path, byte[]> sources = sourceFiles();
    StoredCode code = new StoredCode(row);
    for (Path folder : List.of(code.sources(), code.formerSources())) {
      for (Path file : new GraderFiles(row).editsIn(folder)) {
        byte[] next = sources.get(file);
        if (next == null || !isCopyOf(next, file, row)) {
          throw GraderFiles.refusal(file);
        }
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

  /** Call this before compiling, so that an interrupted run leaves nothing that looks edited. */
  void recordChecksums() throws IOException {
    GeneratedFolder row = GeneratedFolder.open(row());
    for (Map.Entry<Path, byte[]> file : sourceFiles().entrySet()) {
      row.record(file.getKey(), file.getValue());
    }
  }

  /** False if someone has removed a stored source, as a refusal tells them to. */
  boolean areComplete() {
    return sourceFiles().keySet().stream().allMatch(Files::exists);
  }

  /** The sources that compiling a submission stores in its folder. */
  private Map<Path, byte[]> sourceFiles() {
    return submission.filesAt(new StoredCode(row()).sources());
  }

  private Path row() {
    return settings.resultsFolder().submissionFolder(submission.id());
  }
}
