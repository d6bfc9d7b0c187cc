package labkit.handout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.grader.Assignments;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.TestList;
import org.apache.commons.lang3.StringUtils;

/**
 * What the course's plans say about a handout.
 *
 * @param chosen the plan that it follows; empty if the course has none for these labs
 * @param parts the labs to include, such as 3 and 4
 * @param withheld each test that any plan withholds, and that plan, since a handout also has the
 *     tests of the labs that it builds on
 */
record CoursePlans(Optional<Path> chosen, List<String> parts, Map<String, Path> withheld) {
  private static final List<String> DEFAULT_PARTS = List.of("3", "4");

  /** Either of the plan and the labs determines the other, unless the user has typed both. */
  static CoursePlans find(
      ProjectLayout project,
      Assignments assignments,
      Optional<String> typedPlan,
      Optional<String> typedParts)
      throws IOException {
    Optional<List<String>> parts = typedParts.map(it -> List.of(StringUtils.split(it)));
    Optional<Path> chosen = typedPlan.map(assignments::planNamed);
    chosen.ifPresent(assignments::requireKnown);

    List<Path> known = assignments.knownPlans();
    List<Path> secretive = assignments.plansWithSecrets();
    if (chosen.isEmpty() && known.isEmpty() && secretive.isEmpty()) {
      return new CoursePlans(chosen, parts.orElse(DEFAULT_PARTS), Map.of());
    }

    TestList tests = TestList.read(project);
    if (chosen.isEmpty()) {
      List<Path> matching = new ArrayList<>();
      for (Path file : known) {
        if (parts.isEmpty() || !Collections.disjoint(parts.get(), gradedLabs(file, tests))) {
          matching.add(file);
        }
      }
      chosen = matching.isEmpty() ? chosen : Optional.of(assignments.onlyPlan(matching));
    }
    Map<String, Path> withheld = new TreeMap<>();
    for (Path file : Stream.concat(chosen.stream(), secretive.stream()).toList()) {
      PlanFile.requireUniqueKeys(file); // or a second "changes" could hide the first
      PlanFile.readUnchecked(file).adaptations().withheldTests().stream()
          .filter(tests::has)
          .forEach(test -> withheld.putIfAbsent(test, file));
    }
    if (parts.isEmpty() && chosen.isPresent()) {
      parts = Optional.of(labsToWrite(chosen.get(), project, tests));
    }
    return new CoursePlans(chosen, parts.orElse(DEFAULT_PARTS), withheld);
  }

  private static Plan read(Path file, TestList tests) throws IOException {
    return PlanFile.readUnchecked(file).keepingTests(tests::has);
  }

  private static List<String> gradedLabs(Path file, TestList tests) throws IOException {
    return read(file, tests).labs(tests).stream().map(Lab::part).toList();
  }

  /** The graded labs, and those whose code the plan expects students to submit with them. */
  private static List<String> labsToWrite(Path file, ProjectLayout project, TestList tests)
      throws IOException {
    Plan plan = read(file, tests);
    Set<String> parts = new TreeSet<>(gradedLabs(file, tests));
    Set<String> missing = Lab.precompiledPackages(plan.labs(tests));
    missing.retainAll(plan.submittedPackages(tests));
    for (Lab lab : Lab.all(project)) {
      if (missing.remove(lab.testPackage())) {
        parts.add(lab.part());
      }
    }
    return List.copyOf(parts);
  }

  /** A note for each test that is left out although the chosen plan does not withhold it. */
  List<String> notes() {
    return withheld.entrySet().stream()
        .filter(test -> !chosen.equals(Optional.of(test.getValue())))
        .map(test ->
            "%s is left out, because %s withholds it".formatted(test.getKey(), test.getValue()))
        .toList();
  }
}
