package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import labkit.course.intake.Roster;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.RosterFile;
import labkit.grader.grades.RosterFile.Owner;
import org.apache.commons.lang3.StringUtils;

/** Whose results a folder holds. */
record Enrollment(ResultsFolder results) {

  Roster roster() throws IOException {
    Comparator<String> order =
        ignoresCase() ? String.CASE_INSENSITIVE_ORDER : Comparator.naturalOrder();
    return new Roster(RosterFile.read(results.path()).rows(), rowFolders(), order);
  }

  Map<String, Path> rowFolders() throws IOException {
    Map<String, Path> rows = new TreeMap<>();
    for (Path folder : ResultsFolder.subfolders(results.path())) {
      rows.put(folder.getFileName().toString(), folder);
    }
    rows.keySet().removeIf(id -> id.startsWith("."));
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

  /** Records who owns these rows. Call it with the folder's lock. */
  void enroll(Map<String, Owner> owners) throws IOException {
    RosterFile before = RosterFile.read(results.path());
    RosterFile after = before.with(owners);
    if (!after.equals(before)) {
      after.write(results.path());
    }
  }
}
