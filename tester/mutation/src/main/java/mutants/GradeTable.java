package mutants;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.LabPart;
import org.apache.commons.lang3.Validate;

/**
 * {@code make mutant-grades}: prints the share of each part's points that the default plan gives to
 * mutants, correct solutions, partial solutions and the skeleton. Reuses earlier runs.
 */
final class GradeTable {

  /** A mutant that earns more than this share of its part is not penalized enough. */
  private static final double MAX_SHARE = 0.9;

  private static final String NONE = "none";

  private GradeTable() {}

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, GradeTable::print);
  }

  static int print(TableOptions options) throws Exception {
    List<PatchedSolution> solutions = new ArrayList<>(Catalog.bases());
    Catalog.unfinished().stream()
        .filter(solution -> solution.base() == BaseSolution.REFERENCE)
        .forEach(solutions::add);
    solutions.addAll(Catalog.nonRaceMutants());
    CoursePlan course = CoursePlan.read();
    Plan plan = course.plan();
    String kitHash = KitClasses.open(ProjectLayout.CURRENT).hash();
    int lastSeed = options.lastSeed.orElse(1);
    List<String> parts = options.tests.stream().flatMap(all -> Stream.of(all.split(","))).toList();
    List<String> planParts = plan.parts().stream().map(LabPart::name).toList();
    Validate.isTrue(planParts.containsAll(parts), "WITH must name parts among %s", planParts);
    System.out.println(header(plan));
    List<MeasuredGrades> all =
        options.printRows(
            options.select(solutions),
            solution -> {
              MeasuredGrades grades =
                  MeasuredGrades.measure(solution, course, kitHash, lastSeed, parts);
              System.err.println(solution + ": measured");
              return grades;
            },
            grades -> row(grades, plan));
    TableOptions.requireAny(all.stream().filter(grades -> grades.runs() > 0).toList());
    String underpenalized = titles(all, GradeTable::isUnderpenalized);
    String wronglyPenalized = titles(all, GradeTable::isWronglyPenalized);
    System.out.printf(
        "%n%d solutions; mutants above 90%% of their part: %s; correct solutions below 100%%: %s%n",
        all.size(), underpenalized, wronglyPenalized);
    System.out.println("with skipped runs: " + titles(all, grades -> grades.skips().total() > 0));
    return underpenalized.equals(NONE) && wronglyPenalized.equals(NONE) ? 0 : 1;
  }

  private static boolean isUnderpenalized(MeasuredGrades grades) {
    return grades.solution().detector().failsWithoutRaceDetection()
        && grades.shareOfMutatedPart() > MAX_SHARE;
  }

  private static boolean isWronglyPenalized(MeasuredGrades grades) {
    PatchedSolution solution = grades.solution();
    return solution.patches().isEmpty()
        && solution.base() != BaseSolution.SKELETON
        && grades.shares().values().stream().anyMatch(share -> share < 1);
  }

  private static String titles(List<MeasuredGrades> all, Predicate<MeasuredGrades> filter) {
    List<String> titles =
        all.stream().filter(filter).map(grades -> grades.solution().title()).toList();
    return titles.isEmpty() ? NONE : String.join(", ", titles);
  }

  private static String header(Plan plan) {
    String names = plan.parts().stream().map(LabPart::name).collect(Collectors.joining(" | "));
    return "| solution | %s | runs | skipped |%n| --- |%s --- |"
        .formatted(names, " ---: |".repeat(plan.parts().size() + 1));
  }

  private static String row(MeasuredGrades grades, Plan plan) {
    String cells =
        plan.parts().stream()
            .map(part -> grades.cell(part.name()))
            .collect(Collectors.joining(" | "));
    return "| `%s` | %s | %d | %s |"
        .formatted(grades.solution(), cells, grades.runs(), grades.skips().describe());
  }
}
