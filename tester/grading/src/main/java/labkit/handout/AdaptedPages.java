package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.Requirement;
import labkit.events.Plurals;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.TestList;
import org.apache.commons.lang3.StringUtils;

/**
 * Makes a handout's assignments agree with the course's plan.
 *
 * @param withheld the test methods that the course withholds
 * @param isPublished whether the students' {@code make grade} has the test with this name
 */
record AdaptedPages(
    Plan plan, Set<String> withheld, Predicate<String> isPublished, TestList testList) {

  /** Where an assignment shows its points. An instructor's own assignment need not have it. */
  private static final String POINTS = "<!-- points -->";

  private static final String ONLY_A_NOTE = "gets only a note, which costs no points";
  private static final String CODE = "(?s:```.*?```)|`[^`]*`|\\]\\([^)]*\\)";
  private static final Pattern SENTENCE_START = Pattern.compile("(\\A|[.?!]\\s+|\n\n|\n\\* )\\z");

  /** Adapts the assignment of a lab, which is a number or a custom lab's name. */
  void rewriteIn(Path handout, String lab) throws IOException {
    Path file = handout.resolve(LabPages.pageOf(lab));
    if (Files.exists(file)) {
      Files.writeString(file, adapt(lab, Files.readString(file)));
    }
  }

  /** Tells the instructor about each page that still names a withheld test. */
  static void noteMentions(Set<String> withheld, Path handout) throws IOException {
    for (Path page : SourceFiles.markdownIn(handout)) {
      String text = Files.readString(page);
      withheld.stream()
          .filter(test -> mention(test).matcher(text).find())
          .forEach(test ->
              HandoutWriter.printNote(
                  "%s mentions %s, which the course withholds"
                      .formatted(handout.relativize(page), test)));
    }
  }

  /** Changes each requirement where it stands. What has no such place follows the points. */
  String adapt(String lab, String assignment) {
    String page = assignment;
    List<String> remarks = remarksOnGrading(lab);
    for (Requirement requirement : changedRequirements(lab)) {
      Optional<String> changed =
          requirement.isDeadline() ? changeRow(requirement, page) : markAsNote(requirement, page);
      if (changed.isEmpty()) {
        HandoutWriter.printNote(
            "the words for %s in %s have been edited, so the change is stated at the top instead"
                .formatted(requirement, LabPages.pageOf(lab)));
        remarks.add(describe(requirement));
      }
      page = changed.orElse(page);
    }
    if (!page.contains(POINTS)) {
      return remarks.isEmpty() ? page : withSectionOfChanges(page, remarks);
    }
    for (String test : withheld) {
      page = withoutName(test, page);
    }
    String points = pointsTable(partsOf(lab));
    return page.replace(POINTS, (points + "\n\n" + String.join("\n", remarks)).strip());
  }

  private static String withSectionOfChanges(String page, List<String> changes) {
    String section =
        "\n## Your course's changes\n\nThese take precedence over the rest of this handout.\n\n* "
            + String.join("\n* ", changes)
            + "\n";
    int firstSection = page.indexOf("\n## ");
    return new StringBuilder(page)
        .insert(firstSection < 0 ? page.length() : firstSection, section)
        .toString();
  }

  private Optional<String> changeRow(Requirement deadline, String page) {
    String row = deadline.row();
    String changed =
        plan.adaptations()
            .limitOf(deadline)
            .map(limit ->
                StringUtils.substringBeforeLast(row, deadline.describeLimit())
                    + Requirement.describe(limit)
                    + StringUtils.substringAfterLast(row, deadline.describeLimit()))
            .orElse(row.replaceFirst(" \\|$", " (missing it " + ONLY_A_NOTE + ") |"));
    return Optional.of(page).filter(it -> it.contains(row)).map(it -> it.replace(row, changed));
  }

  /** Adds a sentence after the one that states the requirement, however that is wrapped. */
  private static Optional<String> markAsNote(Requirement requirement, String page) {
    String words =
        Stream.of(StringUtils.split(requirement.text()))
            .map(Pattern::quote)
            .collect(Collectors.joining("\\s+"));
    Matcher sentence = Pattern.compile(words + "(?s:.*?)\\.(?=\\s)").matcher(page);
    return sentence.find()
        ? Optional.of(sentence.replaceFirst("$0 In your course, a violation " + ONLY_A_NOTE + "."))
        : Optional.empty();
  }

  /** Students cannot run or read a withheld test. Commands, output and links stay as they are. */
  private static String withoutName(String test, String page) {
    return Pattern.compile(CODE + "|(" + mention(test) + ")")
        .matcher(page)
        .replaceAll(found -> {
          if (found.group(1) == null) {
            return "$0";
          }
          boolean startsSentence = SENTENCE_START.matcher(page).region(0, found.start()).find();
          return startsSentence ? "A withheld test" : "a withheld test";
        });
  }

  private static Pattern mention(String test) {
    return Pattern.compile("\\b" + Pattern.quote(TestList.methodName(test)) + "\\b");
  }

  private List<Requirement> changedRequirements(String lab) {
    return plan.adaptations().changedRequirements().keySet().stream()
        .map(Requirement::valueOf)
        .filter(it -> lab.equals(String.valueOf(it.lab())))
        .toList();
  }

  private List<LabPart> partsOf(String lab) {
    return plan.parts().stream()
        .filter(part -> part.tests().stream().anyMatch(test -> isIn(lab, test)))
        .toList();
  }

  private boolean isIn(String lab, PlannedTest test) {
    return testList.lab(test.name()).part().equals(lab);
  }

  private List<String> remarksOnGrading(String lab) {
    List<String> remarks = new ArrayList<>();
    List<String> tests = plan.tests().filter(it -> isIn(lab, it)).map(PlannedTest::name).toList();
    if (tests.isEmpty()) {
      return remarks;
    }
    if (tests.stream().noneMatch(TestList::isScenario)
        && DefaultPlan.of(testList, List.of(lab))
            .tests()
            .anyMatch(it -> TestList.isScenario(it.name()))) {
      remarks.add("The kit's extra tests are not graded. They can still help you find bugs.");
    }
    int lacking = (int) tests.stream().filter(isPublished.negate()).count();
    if (lacking > 0) {
      remarks.add(
          "The course also grades %s that this handout does not include."
              .formatted(Plurals.of(lacking, "test", "tests")));
    }
    if (!plan.adaptations().showsSuspectLines()) {
      remarks.add("Failure reports do not list suspect lines in your code.");
    }
    return remarks;
  }

  private String describe(Requirement requirement) {
    String rule =
        requirement.isDeadline()
            ? "If %s, %s".formatted(requirement.condition(), requirement.text())
            : requirement.text();
    return plan.adaptations()
        .limitOf(requirement)
        .map(limit ->
            "%s within **%s**, instead of %s."
                .formatted(rule, Requirement.describe(limit), requirement.describeLimit()))
        .orElse("Violating this requirement %s: \"%s\".".formatted(ONLY_A_NOTE, rule));
  }

  // ---- The table of points

  private String pointsTable(List<LabPart> parts) {
    if (parts.isEmpty()) {
      return "This assignment awards no points for this lab.";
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
