package labkit.course.gradebook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import labkit.KitVersion;
import labkit.course.gradebook.GradebookFindings.Kind;
import labkit.course.reports.ClassReport;
import labkit.course.reports.Exports;
import labkit.course.reports.Exports.Format;
import labkit.course.reports.SubmissionLink;
import labkit.course.results.ClassResults;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import org.apache.commons.io.function.IOFunction;

/**
 * Lists the tables and pages that someone has edited in the results folder. The gradebook comes
 * from the stored results, so it includes no such edit. Checksums may be missing, because an
 * earlier kit wrote the folder or it was copied without its hidden files.
 */
record ManualEdits(ClassResults all, TestList testList, GradebookFindings findings) {

  /** The grader writes the class report after the pages, but copying them changes the order. */
  private static final Duration COPY_TIME = Duration.ofMinutes(1);

  void list() throws IOException {
    listTables();
    listPages();
  }

  private void listTables() throws IOException {
    Path out = all.resultsFolder();
    GraderFiles files = new GraderFiles(out);
    for (Format format : List.of(Format.CSV, Format.EXCEL)) {
      for (Map.Entry<Path, String> table : Exports.tables(format, all).entrySet()) {
        Path file = table.getKey();
        if (!differs(file, table.getValue())) {
          continue;
        }
        // A table that was taken over from an earlier kit has a checksum, even if it was edited.
        Path backup = out.resolve(GraderFiles.BACKUP_FOLDER).resolve(file.getFileName());
        if (!files.hasChecksums() || (Files.exists(backup) && Files.mismatch(backup, file) < 0)) {
          findings.add(Kind.UNUSED_EDIT, file + " (it differs from the stored results)");
        } else if (files.isEdited(file)) {
          findings.add(Kind.UNUSED_EDIT, file.toString());
        }
      }
    }
  }

  private void listPages() throws IOException {
    IOFunction<SubmissionResult, String> pages = ClassReport.feedback(all, testList);
    boolean hasUncheckedPages = false;
    for (SubmissionResult result : all.results()) {
      Path page = all.folder(result).resolve(SubmissionLink.FEEDBACK_PAGE);
      GraderFiles files = new GraderFiles(all.folder(result));
      if (files.hasChecksums()) {
        if (files.isEdited(page)) {
          findings.add(Kind.UNUSED_EDIT, page.toString());
        }
      } else if (Files.exists(page) && differs(page, pages.apply(result))) {
        if (KitVersion.number().equals(result.kitVersion())) {
          findings.add(Kind.UNUSED_EDIT, page + " (it differs from the stored results)");
        } else if (isNewerThanReport(page)) {
          findings.add(Kind.UNUSED_EDIT, page + " (it is newer than the class report)");
        } else {
          hasUncheckedPages = true;
        }
      }
    }
    if (hasUncheckedPages) {
      findings.addSummary(
          "Cannot tell whether the feedback pages that an earlier kit wrote in %s were edited; no edit is included."
              .formatted(all.resultsFolder()));
    }
  }

  private boolean isNewerThanReport(Path page) {
    long reportMs = all.resultsFolder().resolve(ClassReport.NAME).toFile().lastModified();
    return reportMs > 0 && page.toFile().lastModified() > reportMs + COPY_TIME.toMillis();
  }

  private static boolean differs(Path file, String expected) throws IOException {
    return Files.isRegularFile(file)
        && !Arrays.equals(Files.readAllBytes(file), expected.getBytes(UTF_8));
  }
}
