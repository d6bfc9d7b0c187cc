package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import labkit.course.intake.Roster;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.RosterFile;
import labkit.grader.grades.RosterFile.Owner;
import org.apache.commons.lang3.StringUtils;

/** Whose results a folder holds: each row's owner, and the rows of students who have left. */
record Enrollment(ResultsFolder results) {

  /** Holds the results of students who had no submission when the class was last graded. */
  static final String SET_ASIDE_FOLDER = ".left";

  /** Precedes the number of an older copy in that folder. No ID contains it. */
  private static final String COPY_SEPARATOR = "~";

  Roster roster() throws IOException {
    Comparator<String> order =
        ignoresCase() ? String.CASE_INSENSITIVE_ORDER : Comparator.naturalOrder();
    return new Roster(RosterFile.read(results.path()).rows(), rowFolders(), order);
  }

  /** Each row's folder, including the rows that were set aside. */
  Map<String, Path> rowFolders() throws IOException {
    Map<String, Path> all = rowsIn(results.path().resolve(SET_ASIDE_FOLDER));
    all.putAll(rowsIn(results.path()));
    return all;
  }

  private static Map<String, Path> rowsIn(Path parent) throws IOException {
    Map<String, Path> rows = new TreeMap<>();
    for (Path folder : ResultsFolder.subfolders(parent)) {
      rows.put(folder.getFileName().toString(), folder);
    }
    rows.keySet().removeIf(id -> id.startsWith(".") || id.contains(COPY_SEPARATOR));
    return rows;
  }

  /** Probes the nearest existing folder with letters in its name, since OUT may not exist yet. */
  private boolean ignoresCase() throws IOException {
    for (Path folder = results.path().toAbsolutePath();
        folder != null;
        folder = folder.getParent()) {
      String name = Objects.toString(folder.getFileName(), "");
      if (name.matches("[ -~]*[A-Za-z][ -~]*") && Files.exists(folder)) {
        Path twin = folder.resolveSibling(StringUtils.swapCase(name));
        return Files.exists(twin) && Files.isSameFile(folder, twin);
      }
    }
    return false;
  }

  /** Records who owns these rows, and brings back their results if they were set aside. */
  void enroll(Map<String, Owner> owners) throws IOException {
    RosterFile before = RosterFile.read(results.path());
    RosterFile after = before.with(owners);
    if (!after.equals(before)) { // so that parallel Slurm jobs only read the file
      after.write(results.path());
    }
    for (String id : owners.keySet()) {
      Path setAside = results.path().resolve(SET_ASIDE_FOLDER).resolve(id);
      if (Files.exists(setAside) && Files.notExists(results.submissionFolder(id))) {
        Files.move(setAside, results.submissionFolder(id));
      }
    }
  }

  /** Takes rows out of the tables, and returns the folder that keeps their results. */
  Path setAside(Collection<String> ids) throws IOException {
    Path parent = Files.createDirectories(results.path().resolve(SET_ASIDE_FOLDER));
    for (String id : ids) {
      Path target = parent.resolve(id);
      for (int copy = 1; Files.exists(target); copy++) {
        Path older = parent.resolve(id + COPY_SEPARATOR + copy);
        if (Files.notExists(older)) {
          Files.move(target, older);
        }
      }
      Files.move(results.submissionFolder(id), target);
    }
    return parent;
  }
}
