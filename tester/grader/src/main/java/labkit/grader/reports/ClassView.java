package labkit.grader.reports;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import labkit.grader.marks.AboutFile;
import labkit.grader.marks.ClassResults;
import labkit.grader.marks.IntakeFile;
import labkit.grader.marks.PlainText;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.SubmissionResult.PartResult;
import labkit.grader.marks.SubmissionResult.Status;
import labkit.grader.marks.TestResult;
import labkit.grader.marks.TestResult.FailureGroup;
import labkit.grader.reports.FailureCause.Occurrence;
import org.apache.commons.lang3.Strings;

/** What the page of a class shows. Its template calls the public methods. */
public final class ClassView {

  private static final int MOST_CHARACTERS = 400;
  private static final int MOST_SENTENCES = 3;

  private static final Comparator<SubmissionResult> BY_POINTS =
      Comparator.comparingDouble(result -> result.points().orElse(-1));

  private final ClassResults all;
  private final ClassCode code;
  private final ReplayCommands replays;

  ClassView(ClassResults all) throws IOException {
    this.all = all;
    code = new ClassCode(all);
    replays = new ReplayCommands(all);
  }

  /** The data of a student's page. It has nothing about others and no hidden seeds. */
  Map<String, Object> feedback(SubmissionResult result) {
    Optional<AboutFile> about = all.about(result);
    List<TestResult> failed =
        result.tests().stream()
            .filter(test -> !test.hasPassed() && !code.isUnwritten(result, test))
            .toList();
    List<FailureCause> causes =
        FailureCause.mistakes(replays.failures(result), code)
            .sorted(Comparator.comparingInt(cause -> -cause.tests().size()))
            .toList();
    return Map.of(
        "result",
        result,
        "name",
        about.map(AboutFile::label).orElse(result.id()),
        "kitVersion",
        kitVersion(result),
        "unwritten",
        code.unwrittenInWords(result),
        "causes",
        causes,
        "failed",
        failed,
        "notes",
        about.map(AboutFile::notes).orElse(List.of()));
  }

  // ---- Submissions

  /** The name of a submission, and the address of its feedback; empty if it has none. */
  public record Link(String name, String page) {}

  /** The address is encoded because ids may contain any character. */
  public Link link(SubmissionResult result) {
    String folder = URLEncoder.encode(result.id(), StandardCharsets.UTF_8).replace("+", "%20");
    String name =
        all.about(result)
            .map(about -> PlainText.line(about.label(), 100))
            .orElseGet(() -> PlainText.line(result.id(), 60));
    return new Link(name, "./" + folder + "/feedback/index.html");
  }

  public ClassResults all() {
    return all;
  }

  /** The plan of the grading; several if the results have different ones. */
  public String plan() {
    return all.results().stream()
        .map(result -> result.plan().name() + " (" + result.plan().hash() + ")")
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /** The versions of the kits that ran the tests, such as {@code 1.1.0, not recorded}. */
  public String kitVersions() {
    return all.results().stream()
        .map(ClassView::kitVersion)
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private static String kitVersion(SubmissionResult result) {
    return Objects.requireNonNullElse(result.kitVersion(), "not recorded");
  }

  /** All results, the best first. */
  public List<SubmissionResult> ranked() {
    return all.results().stream()
        .sorted(BY_POINTS.reversed().thenComparing(SubmissionResult::id))
        .toList();
  }

  /** The results of those that are graded, the worst first. */
  public List<SubmissionResult> graded() {
    return all.results().stream()
        .filter(result -> result.status() == Status.GRADED)
        .sorted(BY_POINTS)
        .toList();
  }

  public double median() {
    double[] points = graded().stream().mapToDouble(each -> each.points().orElseThrow()).toArray();
    return points.length == 0
        ? 0
        : (points[(points.length - 1) / 2] + points[points.length / 2]) / 2;
  }

  /** The share of a part's points in tenths, for the shade of its cell. */
  public int tenths(PartResult part) {
    return part.of() == 0 ? 10 : (int) Math.floor(10 * part.points() / part.of() + 1e-9);
  }

  // ---- Who needs help

  /** A submission that needs help; {@code status} is its points, or why it has none. */
  public record Help(Link link, String status, List<String> why) {

    public Help {
      why =
          why.stream()
              // The status says the same.
              .map(each -> Strings.CS.removeStart(each, IntakeFile.NOT_COMPILED))
              .map(each -> PlainText.line(each, MOST_CHARACTERS))
              .toList();
    }
  }

  /**
   * Those without a mark of their own, which often lack little, and those with less than half of
   * the points, the fewest first.
   */
  public List<Help> help() {
    List<Help> help = new ArrayList<>();
    for (SubmissionResult result : all.results()) {
      if (result.status() != Status.GRADED) {
        List<String> why = result.why().stream().limit(MOST_SENTENCES).toList();
        help.add(new Help(link(result), FeedbackText.inWords(result.status()), why));
      }
    }
    for (ClassResults.Missing missing : all.missing()) {
      Link link = new Link(PlainText.line(missing.id(), 60), "");
      help.add(new Help(link, "no result", List.of(missing.why())));
    }
    for (SubmissionResult result : graded()) {
      if (2 * result.points().orElseThrow() < result.of()) {
        help.add(new Help(link(result), FeedbackText.mark(result), reasons(result)));
      }
    }
    return help;
  }

  /** What is not written, and the mistake that costs most. */
  private List<String> reasons(SubmissionResult result) {
    List<String> reasons = new ArrayList<>();
    String unwritten = code.unwrittenParts(result);
    if (!unwritten.isEmpty()) {
      reasons.add("not implemented: " + unwritten);
    }
    result.tests().stream()
        .filter(test -> !test.failures().isEmpty() && !code.isUnwritten(result, test))
        .max(Comparator.comparingDouble(test -> test.of() - test.points()))
        .map(test ->
            test.name() + ": " + FeedbackText.cause(test.failures().getFirst(), MOST_CHARACTERS))
        .ifPresent(reasons::add);
    return reasons;
  }

  // ---- Failures

  /** The submissions without some parts, by these parts in words. */
  public Map<String, List<SubmissionResult>> unwritten() {
    return all.results().stream()
        .filter(result -> !code.unwrittenParts(result).isEmpty())
        .collect(Collectors.groupingBy(code::unwrittenParts, TreeMap::new, Collectors.toList()));
  }

  /** What the class got wrong. The mistakes of most submissions come first. */
  public List<FailureCause> mistakes() {
    return FailureCause.mistakes(all.results().stream().flatMap(replays::failures), code)
        .sorted(
            Comparator.comparingInt((FailureCause cause) -> cause.submissions().size())
                .thenComparingInt(FailureCause::runs)
                .reversed())
        .toList();
  }

  /** All failures by their kind. */
  public List<FailureCause> kinds() {
    return FailureCause.grouped(
            all.results().stream().flatMap(replays::failures), FailureGroup::kind)
        .sorted(Comparator.comparingInt(kind -> -kind.submissions().size()))
        .toList();
  }

  public String replay(Occurrence failure) {
    return replays.forTeacher(failure);
  }

  // ---- Tests

  /** The results of each test. */
  public List<List<TestResult>> tests() {
    return List.copyOf(
        all.results().stream()
            .flatMap(result -> result.tests().stream())
            .collect(
                Collectors.groupingBy(TestResult::name, LinkedHashMap::new, Collectors.toList()))
            .values());
  }

  /** The share of runs that passed. */
  public double percent(List<TestResult> same) {
    return 100 * same.stream().mapToDouble(TestResult::rate).average().orElse(0);
  }

  /** The cost of all submissions, and the id and the cost of the most expensive one. */
  public record Costs(
      int runs, double cpuHours, double minutesEach, String most, double mostMinutes) {}

  public Costs costs() {
    List<SubmissionResult> results = all.results();
    ToDoubleFunction<SubmissionResult> seconds = result -> result.cost().cpuSeconds();
    double sum = results.stream().mapToDouble(seconds).sum();
    int runs = results.stream().mapToInt(result -> result.cost().runs()).sum();
    return results.stream()
        .max(Comparator.comparingDouble(seconds))
        .map(most ->
            new Costs(
                runs,
                sum / 3600,
                sum / 60 / results.size(),
                most.id(),
                seconds.applyAsDouble(most) / 60))
        .orElse(new Costs(0, 0, 0, "", 0));
  }
}
