package labkit.course.intake;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.course.uploads.NameHints;
import labkit.course.uploads.SubmissionNames;
import labkit.course.uploads.SubmissionReader;
import labkit.course.uploads.Submitter;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.RosterFile;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.submissions.Lms;
import org.apache.commons.lang3.StringUtils;

/**
 * Decides which row of the results each student in an export gets. A row is normally named after
 * the student's own ID. It has another name only if the student was graded under that name before,
 * or if someone else already has the row.
 *
 * @param owners by row, as far as they are recorded
 * @param folders the stored results by row
 * @param rowOrder considers two rows equal if the file system would give them the same folder
 */
public record Roster(
    Map<String, Owner> owners, Map<String, Path> folders, Comparator<String> rowOrder) {

  /** Reads whose results a folder holds. */
  public static Roster of(ResultsFolder results) throws IOException {
    Comparator<String> order =
        ignoresCase(results.path()) ? String.CASE_INSENSITIVE_ORDER : Comparator.naturalOrder();
    return new Roster(RosterFile.read(results.path()).rows(), results.rowFolders(), order);
  }

  /** Probes the nearest existing folder with letters in its name, since OUT may not exist yet. */
  private static boolean ignoresCase(Path out) throws IOException {
    for (Path folder = out.toAbsolutePath(); folder != null; folder = folder.getParent()) {
      String name = Objects.toString(folder.getFileName(), "");
      if (name.matches("[ -~]*[A-Za-z][ -~]*") && Files.exists(folder)) {
        Path twin = folder.resolveSibling(StringUtils.swapCase(name));
        return Files.exists(twin) && Files.isSameFile(folder, twin);
      }
    }
    return false;
  }

  /** Assigns a batch's students to rows, without changing any file. */
  public SortedMap<String, Submitter> assign(Batch batch) throws IOException {
    Assignment assignment = new Assignment(batch.submitters, batch.export.labPackages());
    assignment.restoreRecordedRows();
    assignment.adoptUnrecordedRows();
    assignment.createRows();
    return assignment.rows;
  }

  private final class Assignment {

    private final List<Submitter> everyone;
    private final Set<String> labPackages;
    private final Map<String, Submitter> unassigned = new TreeMap<>(); // by ID
    private final SortedMap<String, Submitter> rows = new TreeMap<>();

    Assignment(List<Submitter> everyone, Set<String> labPackages) {
      this.everyone = everyone;
      this.labPackages = labPackages;
      everyone.forEach(each -> unassigned.put(each.id(), each));
    }

    private void give(String row, Submitter submitter) {
      if (!rows.containsKey(row) && unassigned.remove(submitter.id(), submitter)) {
        rows.put(row, submitter);
      }
    }

    void restoreRecordedRows() throws IOException {
      Map<String, String> rowById = new HashMap<>();
      Map<String, List<String>> rowsByAccount = new HashMap<>();
      owners.forEach((row, owner) -> {
        rowById.put(owner.id(), row);
        rowsByAccount.computeIfAbsent(owner.account(), _ -> new ArrayList<>()).add(row);
      });
      rowsByAccount.remove("");
      for (Submitter each : everyone) {
        Optional.ofNullable(rowById.get(each.id())).ifPresent(row -> give(row, each));
      }
      for (Submitter each : List.copyOf(unassigned.values())) {
        for (String row : rowsByAccount.getOrDefault(each.account(), List.of())) {
          if (each.name().lms() != Lms.MOODLE || isSameMoodleUser(row, each)) {
            give(row, each);
          }
        }
      }
    }

    /** A Moodle number alone proves nothing, because a group may have a participant's number. */
    private boolean isSameMoodleUser(String row, Submitter submitter) throws IOException {
      Path folder = folders.get(row);
      if (folder == null) {
        return false;
      }
      String name =
          StudentsFile.read(folder).students().stream().map(Student::name).findFirst().orElse("");
      // A single word may be "Participant" in a language that we do not know.
      return NameHints.mayBeSameStudent(name, submitter.name().name())
          || (!name.contains(" ")
              && SubmissionReader.read(submitter, labPackages).agreesWith(folder));
    }

    void createRows() {
      Set<String> taken = new TreeSet<>(rowOrder);
      taken.addAll(folders.keySet());
      taken.addAll(owners.keySet());
      taken.addAll(rows.keySet());
      for (Submitter submitter : List.copyOf(unassigned.values())) {
        String row = submitter.id();
        while (!taken.add(row)) {
          row = SubmissionNames.distinctId(row, submitter.id());
        }
        give(row, submitter);
      }
    }

    /** A row has no recorded owner if it was copied from another machine's results. */
    void adoptUnrecordedRows() {
      for (Submitter each : everyone) {
        if (folders.containsKey(each.id()) && !owners.containsKey(each.id())) {
          give(each.id(), each);
        }
      }
    }
  }
}
