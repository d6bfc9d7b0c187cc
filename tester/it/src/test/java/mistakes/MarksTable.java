package mistakes;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.grader.marks.DefaultPlan;
import labkit.grader.marks.Plan;
import labkit.grader.marks.Plan.LabPart;
import labkit.grader.marks.TestList;
import labkit.grader.submissions.KitClasses;

/**
 * Prints the share of each part's points that the default plan gives to known mistakes, to right
 * solutions, to unfinished ones and to the skeleton. Continues earlier measurements.
 */
final class MarksTable {

  /** A mistake that earns more than this share of its part is hardly noticed. */
  private static final double MAX_SHARE = 0.9;

  private static final String NONE = "none";

  private MarksTable() {}

  public static void main(String[] arguments) throws Exception {
    Options.run(arguments, MarksTable::print);
  }

  private static int print(Options options) throws Exception {
    List<EditedSolution> solutions = new ArrayList<>(Catalogue.bases());
    Catalogue.unfinished().stream()
        .filter(solution -> solution.base() == Base.REFERENCE)
        .forEach(solutions::add);
    solutions.addAll(Catalogue.otherMistakes());
    TestList testList = TestList.read();
    Plan plan = DefaultPlan.of(testList, List.of("2", "3", "4", "5"), DefaultPlan.DEFAULT_SEEDS);
    String kit = KitClasses.open().hash();
    int lastSeed = options.lastSeed.orElse(1);
    List<String> parts = options.tests.stream().flatMap(all -> Stream.of(all.split(","))).toList();
    System.out.println(head(plan));
    List<MeasuredMarks> all =
        options.printRows(
            options.chosen(solutions),
            solution -> {
              MeasuredMarks marks =
                  MeasuredMarks.of(solution, plan, testList, kit, lastSeed, parts);
              System.err.println(solution + ": measured");
              return marks;
            },
            marks -> row(marks, plan));
    String unnoticed = titles(all, MarksTable::isUnnoticed);
    String punished = titles(all, MarksTable::isPunished);
    System.out.printf(
        "%n%d solutions; mistakes above 90 %% of their part: %s; right solutions below 100 %%: %s%n",
        all.size(), unnoticed, punished);
    return unnoticed.equals(NONE) && punished.equals(NONE) ? 0 : 1;
  }

  private static boolean isUnnoticed(MeasuredMarks marks) {
    return marks.solution().finder().isFailure() && marks.ofItsPart() > MAX_SHARE;
  }

  private static boolean isPunished(MeasuredMarks marks) {
    EditedSolution solution = marks.solution();
    return solution.changes().isEmpty()
        && solution.base() != Base.SKELETON
        && marks.shares().values().stream().anyMatch(share -> share < 1);
  }

  private static String titles(List<MeasuredMarks> all, Predicate<MeasuredMarks> which) {
    List<String> titles =
        all.stream().filter(which).map(marks -> marks.solution().title()).toList();
    return titles.isEmpty() ? NONE : String.join(", ", titles);
  }

  private static String head(Plan plan) {
    String names = plan.parts().stream().map(LabPart::name).collect(Collectors.joining(" | "));
    return "| solution | %s | runs |%n| --- |%s"
        .formatted(names, " ---: |".repeat(plan.parts().size() + 1));
  }

  private static String row(MeasuredMarks marks, Plan plan) {
    String cells =
        plan.parts().stream()
            .map(part -> marks.cell(part.name()))
            .collect(Collectors.joining(" | "));
    return "| `%s` | %s | %d |".formatted(marks.solution(), cells, marks.runs());
  }
}
