package labkit.course.reports;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import labkit.command.ShellWord;
import labkit.course.copies.Copies;
import labkit.course.results.AuditGaps;
import labkit.course.results.ClassResults;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.ByHand;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.TestResult.FailureGroup;
import org.jspecify.annotations.Nullable;

/**
 * The contents of the instructor's report on all students, for {@code report.ftlh}.
 *
 * @param planProblems why a correct solution may be unable to earn some of the plan's points
 */
public record ClassView(
    ClassResults all,
    MissingParts missingParts,
    List<AuditGaps.Gap> auditGaps,
    List<String> waiverNotes,
    List<String> planProblems,
    List<Copies> copies) {

  private static final int MAX_MESSAGE_LENGTH = 300;
  private static final int MAX_PATH_LENGTH = 500;

  public SubmissionLink link(SubmissionResult result) {
    return SubmissionLink.to(result, all);
  }

  public List<SubmissionLink> links(List<String> ids) {
    return all.results().stream().filter(it -> ids.contains(it.id())).map(this::link).toList();
  }

  // ---- Overview

  /** The grading plan's name and hash, or a list if the results come from several plans. */
  public String plan() {
    return all.results().stream()
        .map(result -> result.plan().name() + " (" + result.plan().hash() + ")")
        .distinct()
        .collect(joining(", "));
  }

  /** The versions of the kit that ran the tests, separated by commas. */
  public String kitVersions() {
    return all.results().stream()
        .map(FeedbackText::kitVersion)
        .distinct()
        .sorted()
        .collect(joining(", "));
  }

  /**
   * The headline numbers.
   *
   * @param tested the number of submissions that have test results
   * @param median the median score of the graded submissions; 0 if there are none
   */
  public record Summary(
      int submissions, int tested, int graded, int fullCredit, double median, double maxPoints) {}

  public Summary summary() {
    List<SubmissionResult> results = all.results();
    List<SubmissionResult> graded =
        results.stream().filter(result -> result.status() == Status.GRADED).toList();
    double[] scores = graded.stream().mapToDouble(ClassView::pointsOrMinusOne).sorted().toArray();
    long fullCredit =
        graded.stream().filter(result -> pointsOrMinusOne(result) >= result.maxPoints()).count();
    return new Summary(
        results.size() + all.missing().size(),
        (int) results.stream().filter(result -> !result.tests().isEmpty()).count(),
        graded.size(),
        (int) fullCredit,
        scores.length == 0 ? 0 : (scores[(scores.length - 1) / 2] + scores[scores.length / 2]) / 2,
        results.stream().mapToDouble(SubmissionResult::maxPoints).max().orElse(0));
  }

  /** The submissions that need the instructor's attention, grouped by the reason. */
  public List<Triage.Group> triage() {
    return new Triage(all, missingParts).groups();
  }

  // ---- Failures

  /** The submissions with unimplemented lab parts, keyed by a text such as {@code 3C to 3D}. */
  public Map<String, List<SubmissionLink>> unimplemented() {
    return all.results().stream()
        .filter(result -> !missingParts.describeUnimplemented(result).isEmpty())
        .collect(
            groupingBy(
                missingParts::describeUnimplemented, TreeMap::new, mapping(this::link, toList())));
  }

  /**
   * Failed runs with a common cause, described by one of them.
   *
   * @param violation the first invariant violation; empty if none was detected
   * @param replay the command that reproduces one of the failures
   */
  public record Bug(
      String violation,
      String kind,
      String reason,
      List<String> tests,
      int runs,
      String replay,
      List<SubmissionLink> submissions) {}

  /** The students' bugs, starting with those that affect the most submissions. */
  public List<Bug> bugs() {
    return FailureCause.groupIntoBugs(allFailures(), missingParts)
        .map(this::bug)
        .sorted(
            Comparator.comparingInt((Bug bug) -> bug.submissions().size())
                .thenComparingInt(Bug::runs)
                .reversed())
        .toList();
  }

  private Bug bug(FailureCause cause) {
    Occurrence example = cause.exampleForInstructor();

    return new Bug(
        FeedbackText.firstViolation(example.failure().firstWrong(), MAX_MESSAGE_LENGTH),
        example.kind(),
        PlainText.sanitizeLine(example.failure().reason(), MAX_MESSAGE_LENGTH),
        cause.tests(),
        cause.runs(),
        replayInSandbox(example),
        cause.submissions().stream().map(this::link).toList());
  }

  String replayInSandbox(Occurrence graded) {
    return Stream.of(all.resultsFolder().toString(), graded.result().id(), graded.test().name())
        .map(word -> ShellWord.quoteForPosix(PlainText.sanitizeLine(word, MAX_PATH_LENGTH)))
        .collect(joining(" ", "build/grade replay ", " " + graded.failure().run()));
  }

  public record FailureKind(String description, int submissions, int runs) {}

  /** The kinds of failure, starting with those that affect the most submissions. */
  public List<FailureKind> failureKinds() {
    return FailureCause.groupBy(allFailures(), FailureGroup::kind)
        .map(group ->
            new FailureKind(
                group.occurrences().getFirst().kind(), group.submissions().size(), group.runs()))
        .sorted(Comparator.comparingInt(FailureKind::submissions).reversed())
        .toList();
  }

  private Stream<Occurrence> allFailures() {
    return all.results().stream().flatMap(result -> Occurrence.in(result, ReplaysFile.NONE));
  }

  // ---- Tests

  /**
   * How the class did on one test.
   *
   * @param submissions the number of submissions that have a result for the test
   * @param failing how many of those did not pass every run
   * @param neverPassing how many of those passed no run at all
   * @param passPercent the mean pass rate of all submissions that have a result
   */
  public record TestRow(
      String name,
      String part,
      int submissions,
      int failing,
      int neverPassing,
      double passPercent) {}

  /** The tests, with those that the most submissions fail first; then by lowest pass rate. */
  public List<TestRow> tests() {
    return all.results().stream()
        .flatMap(result -> result.tests().stream())
        .collect(groupingBy(TestResult::name, LinkedHashMap::new, toList()))
        .values()
        .stream()
        .map(ClassView::testRow)
        .sorted(
            Comparator.comparingInt(TestRow::failing)
                .reversed()
                .thenComparingDouble(TestRow::passPercent))
        .toList();
  }

  private static TestRow testRow(List<TestResult> results) {
    return new TestRow(
        results.getFirst().name(),
        results.getFirst().part(),
        results.size(),
        (int) results.stream().filter(test -> !test.hasPassed()).count(),
        (int) results.stream().filter(test -> test.passed() == 0).count(),
        100 * results.stream().mapToDouble(TestResult::rate).average().orElse(0));
  }

  // ---- Scores

  /** The grades that the instructor has set. */
  public List<SubmissionResult> decisions() {
    return all.results().stream().filter(SubmissionResult::isDecided).toList();
  }

  /** What each part is worth, in the order of the table's columns. */
  public Map<String, Double> parts() {
    return all.results().stream()
        .flatMap(result -> result.parts().stream())
        .collect(toMap(PartResult::name, PartResult::maxPoints, Math::max, LinkedHashMap::new));
  }

  /**
   * One submission's points for one part.
   *
   * @param points empty if the part was not tested
   * @param lostFraction the fraction of the part's points that was lost, from 0 to 1
   */
  public record Cell(String points, double lostFraction) {
    private static final Cell EMPTY = new Cell("", 0);
  }

  /**
   * A row of the score table.
   *
   * @param points empty if there is no grade
   * @param status empty for an ordinary grade
   */
  public record ScoreRow(SubmissionLink link, String points, String status, List<Cell> cells) {}

  /** Submissions without a grade come first, and then the lowest scores. */
  public List<ScoreRow> scores() {
    List<String> parts = all.partNames();
    List<ScoreRow> rows = new ArrayList<>();
    for (ClassResults.Missing missing : all.missing()) {
      List<Cell> cells = Collections.nCopies(parts.size(), Cell.EMPTY);
      rows.add(new ScoreRow(SubmissionLink.withoutPage(missing.id()), "", "no result", cells));
    }
    all.results().stream()
        .sorted(Comparator.comparingDouble(ClassView::pointsOrMinusOne))
        .forEach(result -> rows.add(scoreRow(result, parts)));
    return rows;
  }

  private static double pointsOrMinusOne(SubmissionResult result) {
    return result.points().orElse(-1);
  }

  private ScoreRow scoreRow(SubmissionResult result, List<String> parts) {
    String status =
        switch (result.status()) {
          case GRADED -> {
            if (result.isOutdated()) {
              yield "earlier plan";
            }
            yield result.isDecided() ? "decided" : "";
          }
          case REFUSED -> "refused";
          case NOT_COMPILED -> "does not compile";
          case REVIEW -> result.lacksOnlyPoints() ? "needs points" : "needs review";
          case INCOMPLETE -> "incomplete";
        };
    return new ScoreRow(
        link(result),
        result.points().isPresent() ? FeedbackText.formatPoints(result.points().getAsDouble()) : "",
        status,
        parts.stream().map(part -> cell(result, part)).toList());
  }

  private static Cell cell(SubmissionResult result, String partName) {
    return result.parts().stream()
        .filter(part -> part.name().equals(partName))
        .filter(part ->
            part.byHand() == null ? !result.tests().isEmpty() : part.byHand() == ByHand.GRADED)
        .findFirst()
        .map(part ->
            new Cell(
                FeedbackText.formatPoints(part.points()),
                part.maxPoints() == 0 ? 0 : 1 - part.points() / part.maxPoints()))
        .orElse(Cell.EMPTY);
  }

  // ---- Cost

  /**
   * The CPU time of the simulated runs, which is all that the results record. The mean is per
   * submission that was run.
   *
   * @param slowest null if nothing was run
   */
  public record Cost(
      int runs, String total, String mean, @Nullable SubmissionLink slowest, String longest) {}

  public Cost cost() {
    List<SubmissionResult> results =
        all.results().stream().filter(result -> result.cost().runs() > 0).toList();
    if (results.isEmpty()) {
      return new Cost(0, "", "", null, "");
    }
    double seconds = results.stream().mapToDouble(result -> result.cost().cpuSeconds()).sum();
    SubmissionResult slowest =
        Collections.max(results, Comparator.comparingDouble(result -> result.cost().cpuSeconds()));
    return new Cost(
        results.stream().mapToInt(result -> result.cost().runs()).sum(),
        cpuTime(seconds),
        cpuTime(seconds / results.size()),
        link(slowest),
        cpuTime(slowest.cost().cpuSeconds()));
  }

  private static String cpuTime(double seconds) {
    if (seconds < 120) {
      return PlainText.formatNumber(seconds, 1) + " s";
    }
    return seconds < 7200
        ? PlainText.formatNumber(seconds / 60, 0) + " min"
        : PlainText.formatNumber(seconds / 3600, 1) + " h";
  }

  /** How to get the tests that made these grades, if they are not this kit's; otherwise empty. */
  public String otherVersion() {
    return all.results().stream()
        .map(SubmissionResult::testVersion)
        .filter(version -> !version.isCurrent())
        .findFirst()
        .map(version ->
            "Graded with %s. To grade or replay, first %s.".formatted(version, version.howToGet()))
        .orElse("");
  }
}
