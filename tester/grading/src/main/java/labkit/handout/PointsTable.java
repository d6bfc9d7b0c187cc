package labkit.handout;

import java.util.List;
import java.util.function.Predicate;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.TestList;

/**
 * Tells students what a lab's parts are worth.
 *
 * @param parts as the class grader has them
 * @param isPublished whether the students' {@code make grade} has the test with this name
 */
record PointsTable(List<LabPart> parts, Predicate<String> isPublished) {

  String toMarkdown() {
    if (parts.isEmpty()) {
      return "Your course awards no points for this lab.";
    }
    List<PlannedTest> all = parts.stream().flatMap(part -> part.tests().stream()).toList();
    boolean lacksTests = !all.stream().map(PlannedTest::name).allMatch(isPublished);
    StringBuilder text = new StringBuilder();
    if (lacksTests) {
      text.append("| Graded part | Points | Points that `make grade` can check |\n");
      text.append("| --- | ---: | ---: |\n");
    } else {
      text.append("| Graded part | Points |\n| --- | ---: |\n");
    }
    parts.forEach(part -> text.append(row(escape(part.name()), part.tests(), lacksTests)));
    text.append(row("Total", all, lacksTests));
    String extra = points(all, TestList::isScenario);
    if (!extra.equals("0")) {
      text.append("\nOur [extra tests](students/concepts.md#kinds-of-tests) carry ");
      text.append("%s of the %s points.".formatted(extra, points(all, _ -> true)));
    }
    return text.toString().strip();
  }

  private String row(String name, List<PlannedTest> tests, boolean showsPublished) {
    return "| %s | %s |%s\n"
        .formatted(
            name,
            points(tests, _ -> true),
            showsPublished ? " " + points(tests, isPublished) + " |" : "");
  }

  private static String points(List<PlannedTest> tests, Predicate<String> counts) {
    return PlainText.formatNumber(
        tests.stream().filter(it -> counts.test(it.name())).mapToDouble(PlannedTest::points).sum(),
        2);
  }

  /** A plan may give a part any name. */
  private static String escape(String text) {
    return text.replaceAll("\\s+", " ").replaceAll("[\\\\`*_\\[\\]<>|&~$]", "\\\\$0");
  }
}
