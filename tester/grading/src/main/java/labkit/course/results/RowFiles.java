package labkit.course.results;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import labkit.course.results.Row.Upload;
import labkit.files.FileChecksum;
import labkit.files.FileTree;
import labkit.grader.ResultsFolder;
import labkit.grader.SubmissionBuild;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.DecisionFile;
import labkit.grader.grades.FileFormat.UnknownFormatException;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.JsonFile;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.submissions.Submission;
import org.apache.commons.io.function.IOSupplier;
import org.apache.commons.lang3.StringUtils;

/** Writes the files that show a {@link Row}, and remembers what they were computed from. */
record RowFiles(ResultsFolder results, String id) {

  private static final String CACHE = ".cache.json";

  /** Holds a row's earlier grades, numbered from the oldest. */
  private static final String REPLACED = "replaced";

  private static final List<String> DERIVED =
      List.of(
          SubmissionResult.NAME,
          IntakeFile.NAME,
          AboutFile.NAME,
          StudentsFile.NAME,
          AuditFile.NAME,
          DecisionFile.NAME);

  private static final int MAX_MESSAGE_LENGTH = 1_000;

  /**
   * Spares a command from reading a whole class's uploads and runs. It only saves time, because
   * each part is used only while the hash of its inputs is the same.
   *
   * @param filesChecksum of the derived files, as they were written
   */
  record Cache(String uploadInputs, Upload upload, String inputs, String filesChecksum) {}

  private Path folder() {
    return results.submissionFolder(id);
  }

  Optional<Cache> readCache() throws IOException {
    try {
      return JsonFile.tryRead(folder().resolve(CACHE), Cache.class);
    } catch (UnknownFormatException _) {
      return Optional.empty();
    }
  }

  /** The stored result, if all derived files are as these inputs left them. */
  Optional<SubmissionResult> findResult(Cache cache, String inputs) throws IOException {
    return cache.inputs.equals(inputs) && cache.filesChecksum.equals(checksum())
        ? SubmissionResult.tryRead(folder())
        : Optional.empty();
  }

  private String checksum() throws IOException {
    ShortHash hash = new ShortHash();
    for (String name : DERIVED) {
      Path file = folder().resolve(name);
      hash.add(Files.isRegularFile(file) ? FileChecksum.of(file) : "");
    }
    return hash.toString();
  }

  /** Call this last, so that a crash cannot vouch for old files. */
  void writeCache(String uploadInputs, Upload upload, String inputs) throws IOException {
    JsonFile.writeCache(
        folder().resolve(CACHE), new Cache(uploadInputs, upload, inputs, checksum()));
  }

  void write(Row row) throws IOException {
    Path folder = folder();
    keepReplacedGrade(row);
    GraderFiles files = new GraderFiles(folder);
    if (row.decision().isPresent()) {
      files.write(folder.resolve(DecisionFile.NAME), row.decision().get().text());
    } else {
      files.delete(folder.resolve(DecisionFile.NAME));
    }
    row.intake().write(folder);
    row.about().write(folder);
    row.students().write(folder);
    row.audit().write(folder);
    results.store(row.result());
  }

  /** Saves a finished grade that other code or other tests are about to replace. */
  private void keepReplacedGrade(Row row) throws IOException {
    SubmissionResult now = row.result();
    SubmissionResult earlier = SubmissionResult.tryRead(folder()).orElse(null);
    if (earlier == null || earlier.status() == Status.INCOMPLETE) {
      return;
    }
    boolean hasOtherCode = !earlier.submissionHash().equals(now.submissionHash());
    if (hasOtherCode) {
      results.announce(describeReplacement(earlier, row.intake(), keep(earlier)));
    } else if (!earlier.kitHash().equals(now.kitHash()) && now.status() == Status.INCOMPLETE) {
      keep(earlier);
    }
  }

  private Path keep(SubmissionResult earlier) throws IOException {
    Path parent = folder().resolve(REPLACED);
    // The suffix keeps two people's numbers apart.
    String suffix = "-" + ShortHash.of(earlier.withoutCost().toString()).substring(0, 8);
    List<Path> kept = FileTree.entries(parent);
    Path copy =
        kept.stream()
            .filter(path -> path.toString().endsWith(suffix))
            .findFirst()
            .orElse(parent.resolve((kept.size() + 1) + suffix));
    for (String name : List.of("src", "feedback", SubmissionResult.NAME)) {
      if (Files.exists(folder().resolve(name))
          && Files.notExists(copy.resolve(SubmissionResult.NAME))) {
        FileTree.copy(
            folder().resolve(name), copy.resolve(name), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    return copy;
  }

  private String describeReplacement(SubmissionResult earlier, IntakeFile now, Path copy)
      throws IOException {
    return PlainText.sanitizeLine(
        "%s: replacing the earlier grade (%s%s), because %s; it is kept in %s"
            .formatted(
                id,
                StringUtils.defaultIfEmpty(earlier.score(), "awaiting review"),
                IntakeFile.read(folder()).map(intake -> ", from " + intake.source()).orElse(""),
                now.status() == Status.REVIEW
                    ? "the submission now needs review"
                    : now.source() + " has other code",
                copy),
        MAX_MESSAGE_LENGTH);
  }

  /**
   * Restores the sources of a row that has been compiled elsewhere, if copying has mixed them with
   * another version's. A row that is in use or has been edited is left to the grader.
   */
  void restoreSources(String submissionHash, IOSupplier<Submission> submission) throws IOException {
    StoredCode code = new StoredCode(folder());
    if (code.hash().equals(submissionHash)
        || !new GraderFiles(folder()).editsIn(code.sources()).isEmpty()) {
      return;
    }
    try (Closeable lock = results.locks().tryLockRow(id).orElse(null)) {
      if (lock != null) {
        Submission files = submission.get();
        SubmissionBuild.recordSources(folder(), files);
        code.storeSources(files);
      }
    }
  }
}
