package labkit.handout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
 * @param withheld the tests that any assignment withholds, since a handout also has the tests of
 *     the labs that it builds on
 */
record CoursePlans(Optional<Path> chosen, List<String> parts, Set<String> withheld) {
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
    List<Path> all = new ArrayList<>(assignments.plans());
    chosen.ifPresent(all::add);
    if (all.isEmpty()) {
      return new CoursePlans(chosen, parts.orElse(DEFAULT_PARTS), Set.of());
    }

    TestList tests = TestList.read(project);
    Set<String> withheld = new TreeSet<>();
    List<Path> matching = new ArrayList<>();
    for (Path file : all) {
      PlanFile.requireUniqueKeys(file); // or a second "changes" could hide the first
      Plan plan = PlanFile.readUnchecked(file);
      plan.adaptations().withheldTests().stream().filter(tests::has).forEach(withheld::add);
      if (parts.isEmpty() || !Collections.disjoint(parts.get(), partsOf(plan, tests))) {
        matching.add(file);
      }
    }
    if (chosen.isEmpty() && !matching.isEmpty()) {
      chosen = Optional.of(assignments.onlyPlan(matching));
    }
    List<String> included =
        parts.isPresent()
            ? parts.get()
            : partsOf(PlanFile.readUnchecked(chosen.orElseThrow()), tests);
    return new CoursePlans(chosen, included, withheld);
  }

  private static List<String> partsOf(Plan plan, TestList tests) {
    return plan.keepingTests(tests::has).labs(tests).stream().map(Lab::part).distinct().toList();
  }
}
