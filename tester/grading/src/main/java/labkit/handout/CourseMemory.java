package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import labkit.ProjectLayout;
import labkit.files.AtomicFile;
import labkit.grader.Assignments;
import labkit.grader.grades.ShortHash;
import org.apache.commons.lang3.StringUtils;

/**
 * What a checkout has learned from the students' repository about the labs that its course assigns
 * and the tests that it withholds. A zip or a new repository has no record to start from, so it
 * starts from this.
 */
record CourseMemory(Assignments assignments, ProjectLayout project) {

  private static final String LAB = "lab ";

  private Path file() {
    return assignments.defaultPlan().resolveSibling(".course");
  }

  void remember(Course course, Path clone) throws IOException {
    Set<String> labs = new TreeSet<>(course.plannedLabs());
    labs.addAll(course.labNumbers());
    List<String> lines = new ArrayList<>(List.of(originOf(clone)));
    labs.forEach(lab -> lines.add(LAB + lab));
    course.withheld().forEach(name -> lines.add(SecretNames.mask(name)));
    assignments.hideFromGit(file());
    AtomicFile.write(file(), String.join("\n", lines) + "\n");
  }

  private static String originOf(Path clone) throws IOException {
    return "from " + ShortHash.of(clone.toRealPath().toString());
  }

  /** For an empty repository. If the memory came from it, that update has been discarded. */
  Course recallFor(Path clone) throws IOException {
    boolean wasDiscarded =
        Files.exists(file()) && Files.readAllLines(file()).contains(originOf(clone));
    return wasDiscarded ? Course.EMPTY : recall();
  }

  /** A course that has published nothing yet. */
  Course recall() throws IOException {
    String text = Files.exists(file()) ? Files.readString(file()) : "";
    UnaryOperator<String> unmask = SecretNames.unmasking(text, project);
    Set<String> labs = new TreeSet<>();
    Set<String> withheld = new TreeSet<>();
    for (String line : text.lines().toList()) {
      if (SecretNames.isMask(line)) {
        withheld.add(unmask.apply(line));
      } else if (line.startsWith(LAB)) {
        labs.add(StringUtils.substringAfter(line, LAB));
      }
    }
    return new Course(List.of(), labs, withheld, Map.of(), null);
  }
}
