package labkit.course;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import labkit.files.AtomicFile;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.RowAccess;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.RunJournal;
import labkit.grader.submissions.Submission;

/**
 * Runs identical submissions only once. A learning management system exports a team's submission
 * once per member, so the first is graded and its copies share its runs.
 */
final class DuplicateSubmissions {

  private final GradingSettings settings;
  private final List<Submission> originals = new ArrayList<>();
  private final List<Submission> copies = new ArrayList<>();
  private final Map<String, Submission> byHash = new HashMap<>();

  DuplicateSubmissions(GradingSettings settings, List<Submission> all) {
    this.settings = settings;
    for (Submission each : all) {
      boolean isCopy = !each.isRefused() && byHash.putIfAbsent(each.hash(), each) != null;
      (isCopy ? copies : originals).add(each);
    }
  }

  /** The first of each set of identical submissions, and every one that was refused as invalid. */
  List<Submission> originals() {
    return originals;
  }

  List<Submission> copies() {
    return copies;
  }

  /** Gives the copies their original's runs and audit (reruns with one process per server). */
  void shareRuns() throws IOException {
    // A copy's existing journal (file of recorded runs) may have other runs, so keep it.
    copyToDuplicates(RunJournal.FILE_GLOB, /* overwrite= */ false);
    copyToDuplicates(AuditFile.NAME, /* overwrite= */ true);
  }

  /** Copies the commands that reproduce each original's failures to its duplicates. */
  void shareReplays() throws IOException {
    copyToDuplicates(ReplaysFile.NAME, /* overwrite= */ true);
  }

  private void copyToDuplicates(String glob, boolean overwrite) throws IOException {
    ResultsFolder results = settings.resultsFolder();
    for (Submission copy : copies) {
      Submission original = Objects.requireNonNull(byHash.get(copy.hash()));
      new RowAccess(settings, copy)
          .runIfCurrent(() -> {
            if (new RowAccess(settings, original).isCurrent()) {
              Path folder = Files.createDirectories(results.submissionFolder(copy.id()));
              copyFiles(results.submissionFolder(original.id()), glob, folder, overwrite);
            }
          });
    }
  }

  private static void copyFiles(Path from, String glob, Path folder, boolean overwrite)
      throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(from, glob)) {
      for (Path file : files) {
        Path target = folder.resolve(file.getFileName());
        if (overwrite || Files.notExists(target)) {
          AtomicFile.write(target, out -> Files.copy(file, out));
        }
      }
    }
  }
}
