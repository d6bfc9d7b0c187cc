package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import labkit.UsageException;
import labkit.course.reports.ClassReport;
import labkit.course.reports.Exports;
import labkit.course.reports.SubmissionLink;
import labkit.course.results.ClassResults;
import labkit.files.GeneratedFolder;
import labkit.grader.ResultsFolder;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.JsonFile;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.SubmissionResult;

/**
 * Stops a command before it does any work, if it would end up replacing a file that someone has
 * added to a results folder or edited there. {@link GraderFiles} checks again as it writes.
 */
record EditGuard(ResultsFolder results) {

  /** For a command that rewrites these submissions' folders, and all tables and pages. */
  void checkReportsAnd(Collection<String> ids) throws IOException {
    checkRows(ids);
    GraderFiles files = new GraderFiles(results.path());
    for (Path table : Exports.tableFiles(Exports.Format.CSV, results.path())) {
      files.requireUnedited(table);
    }
    files.requireUnedited(results.path().resolve(ClassReport.NAME));
    for (String id : results.ids()) {
      Path row = results.submissionFolder(id);
      new GraderFiles(row).requireUnedited(row.resolve(SubmissionLink.FEEDBACK_PAGE));
    }
  }

  /** For a command that rewrites only these submissions' folders. */
  void checkRows(Collection<String> ids) throws IOException {
    requireUsable(ids);
    adoptEarlierFiles();
    for (String id : ids) {
      Path row = results.submissionFolder(id);
      Path result = row.resolve(SubmissionResult.NAME);
      if (new GraderFiles(row).isEdited(result)
          && JsonFile.tryRead(result, SubmissionResult.class).isPresent()) {
        throw GraderFiles.refusal(result);
      }
    }
  }

  /**
   * A folder that has never held results may hold other files, but not under the grader's names.
   */
  void requireUsable(Collection<String> ids) throws IOException {
    if (results.isInitialized() || results.hasRows()) {
      return;
    }
    for (String id : ids) {
      Path path = results.submissionFolder(id);
      if (!new GraderFiles(path).hasChecksums()
          && !GeneratedFolder.open(path).changes().isEmpty()) {
        throw new UsageException(
            "%s is not a results folder, and grading would overwrite %s; choose another folder with --out"
                .formatted(results.path(), path));
      }
    }
  }

  // ---- Folders from kits that recorded no checksums

  /** Verifies the tables against the results, and saves copies of the other files. */
  void adoptEarlierFiles() throws IOException {
    Path out = results.path();
    GraderFiles files = new GraderFiles(out);
    if (results.isInitialized() && !files.hasChecksums()) {
      ClassResults all = ClassResults.read(out);
      for (Exports.Format format : Exports.Format.TABLES) {
        for (Map.Entry<Path, String> table : Exports.tables(format, all).entrySet()) {
          if (GraderFiles.holds(table.getKey(), table.getValue())) {
            files.record(table.getKey());
          }
        }
      }
      for (String name : List.of(PlanFile.NAME, ClassReport.NAME, SlurmCommand.FOLDER)) {
        files.adopt(out.resolve(name));
      }
      System.err.println(
          "note: an earlier kit wrote %s; in case you edited its files, copies are kept in subfolders named %s"
              .formatted(out, GraderFiles.BACKUP_FOLDER));
    }
    for (Path row : results.rowFolders().values()) {
      if (Files.exists(row.resolve(SubmissionResult.NAME))
          || Files.exists(row.resolve(IntakeFile.NAME))) {
        adoptRow(row);
      }
    }
  }

  private static void adoptRow(Path row) throws IOException {
    GraderFiles files = new GraderFiles(row);
    if (files.hasChecksums()) {
      return;
    }
    files.adopt(new StoredCode(row).sources());
    for (String name :
        List.of(SubmissionResult.NAME, SubmissionLink.FEEDBACK_PAGE, ResultsFolder.EXPORTS)) {
      files.adopt(row.resolve(name));
    }
  }
}
