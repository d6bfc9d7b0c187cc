package labkit.grader;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import labkit.grader.marks.AuditFile;
import labkit.grader.marks.ReplaysFile;
import labkit.grader.marks.RunJournal;
import labkit.grader.submissions.Submission;

/**
 * Submissions with the same files: learning systems export that of a group once for each member.
 * One is run, and the others get what was found out about it.
 */
final class EqualSubmissions {

  private final OutFolder out;
  private final List<Submission> first = new ArrayList<>();
  private final List<Submission> copies = new ArrayList<>();
  private final Map<String, Submission> byHash = new HashMap<>();

  EqualSubmissions(OutFolder out, List<Submission> all) {
    this.out = out;
    for (Submission each : all) {
      boolean isCopy = !each.isRefused() && byHash.putIfAbsent(each.hash(), each) != null;
      (isCopy ? copies : first).add(each);
    }
  }

  /** One of each kind, and those that cannot be run. */
  List<Submission> first() {
    return first;
  }

  List<Submission> copies() {
    return copies;
  }

  /** Gives the copies the runs and the audit of the first one. */
  void shareRuns() throws IOException {
    share(RunJournal.FILES, false); // a journal may also have runs of earlier files
    share(AuditFile.NAME, true);
  }

  /** Gives the copies the commands that repeat the failures of the first one. */
  void shareReplays() throws IOException {
    share(ReplaysFile.NAME, true);
  }

  private void share(String names, boolean replaces) throws IOException {
    for (Submission copy : copies) {
      Path folder = Files.createDirectories(out.folder(copy.id()));
      Path from = out.folder(Objects.requireNonNull(byHash.get(copy.hash())).id());
      try (DirectoryStream<Path> files = Files.newDirectoryStream(from, names)) {
        for (Path file : files) {
          Path place = folder.resolve(file.getFileName());
          if (replaces || Files.notExists(place)) {
            Files.copy(file, place, StandardCopyOption.REPLACE_EXISTING);
          }
        }
      }
    }
  }
}
