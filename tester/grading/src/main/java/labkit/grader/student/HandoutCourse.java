package labkit.grader.student;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.HandoutPlans;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.command.HandoutGrader.Request;
import labkit.files.WithheldTests;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.FileFormat.UnknownFormatException;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.PublishedTests;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestList.Part;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.WorkingCopy;
import labkit.packaging.Archive;
import labkit.solution.InputFiles;
import labkit.verdict.ReplayLine;
import org.apache.commons.io.function.Uncheck;

/**
 * What a handout knows about how its course grades one assignment.
 *
 * @param planFile one of the {@link HandoutPlans}
 */
record HandoutCourse(Path planFile, Plan plan, TestList testList, PublishedTests published) {

  /** Reads the newest assignment. */
  static HandoutCourse read(ProjectLayout handout) throws IOException {
    PublishedTests published = PublishedTests.read(handout);
    return read(HandoutPlans.newest(handout), TestList.ofHandout(handout, published), published);
  }

  private static HandoutCourse read(Path file, TestList testList, PublishedTests published) {
    PlanFile.requireUniqueKeys(file);
    try {
      return new HandoutCourse(file, PlanFile.read(file, testList), testList, published);
    } catch (UnknownFormatException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  /** Reads the assignment that a value of {@code -run} refers to. */
  static HandoutCourse read(ProjectLayout handout, Pattern run) throws IOException {
    return read(handout).assignmentFor(run);
  }

  /**
   * The assignment that grades the lab or part with this name. For any other pattern, it is the
   * newest that has a part with a matching name or, failing that, a matching test.
   */
  private HandoutCourse assignmentFor(Pattern run) throws IOException {
    Optional<Part> named = testList.parts().stream().filter(part -> isNamed(part, run)).findFirst();
    if (named.isPresent()) {
      HandoutCourse course =
          named.get().lab().equals(run.pattern())
              ? assignmentFor(run.pattern())
              : assignmentFor(named.get());
      if (course.plan.tests().anyMatch(test -> isNamed(testList.part(test.name()), run))) {
        return course;
      }
    }
    List<HandoutCourse> all = new ArrayList<>();
    for (Path file : HandoutPlans.all(testList.project())) {
      all.add(withPlan(file));
    }
    return Stream.concat(
            all.stream().filter(it -> !PartSelection.namedParts(it.plan, run).isEmpty()),
            all.stream().filter(it -> !it.partsWithTests(run).isEmpty()))
        .findFirst()
        .orElseThrow(() ->
            new UsageException(
                "-run %s selects no graded part; choose from %s%s"
                    .formatted(
                        run,
                        all.reversed().stream()
                            .flatMap(it -> it.plan.parts().stream())
                            .map(LabPart::name)
                            .distinct()
                            .collect(Collectors.joining(", ")),
                        WithheldTests.hint(testList.project()))));
  }

  HandoutCourse assignmentFor(String lab) {
    return withPlan(HandoutPlans.of(testList.project(), lab));
  }

  HandoutCourse assignmentFor(Part part) {
    return withPlan(HandoutPlans.of(testList.project(), part.name(), part.lab()));
  }

  private HandoutCourse withPlan(Path file) {
    return file.equals(planFile) ? this : read(file, testList, published);
  }

  private static boolean isNamed(Part part, Pattern run) {
    return List.of(part.name(), part.lab()).contains(run.pattern());
  }

  /** The parts whose names match or, if there are none, that have a test that does. */
  PartSelection select(Pattern run) {
    List<LabPart> named = PartSelection.namedParts(plan, run);
    return PartSelection.of(plan, named.isEmpty() ? partsWithTests(run) : named);
  }

  private List<LabPart> partsWithTests(Pattern run) {
    return plan.parts().stream()
        .filter(part ->
            part.tests().stream()
                .map(PlannedTest::name)
                .anyMatch(test -> run.matcher(test).find() || isNamed(testList.part(test), run)))
        .toList();
  }

  boolean isNewest() {
    return planFile.equals(HandoutPlans.newest(testList.project()));
  }

  /** The value of {@code -run} that selects one of this plan's parts, as a word of a command. */
  String selectionOf(LabPart part) {
    // A later plan may use the same names for its own parts.
    String test = part.tests().getFirst().name();
    String name = isNewest() || part.name().equals(testList.part(test).name()) ? part.name() : test;
    return name.matches("\\w+") ? name : "'" + name.replaceAll("\\W", ".") + "'";
  }

  /** How many tests the course grades that this plan lacks. */
  int withheldTests() {
    return published
        .withheld()
        .getOrDefault(Archive.entryName(testList.project().root(), planFile), 0);
  }

  HandoutCourse withOneRun() {
    String first = plan.tests().findFirst().orElseThrow().name();
    Plan one = plan.keepingTests(first::equals).withSeeds(1);
    return new HandoutCourse(planFile, one, testList, published);
  }

  /**
   * The labs that have to compile: those that the course grades this lab or part with, or else the
   * default ones. Torture tests do not count, because they can need a later part's package.
   */
  List<Lab> neededLabs(String labOrPart) {
    List<Lab> planned =
        plan.keepingTests(test ->
                List.of(testList.part(test).name(), testList.part(test).lab()).contains(labOrPart))
            .labs(testList);
    List<Lab> all =
        planned.isEmpty() ? DefaultPlan.of(testList, List.of(labOrPart)).labs(testList) : planned;
    List<Lab> ordinary = all.stream().filter(lab -> !lab.isTorture()).toList();
    return ordinary.isEmpty() ? all : ordinary;
  }

  /** Without both a Raft of the student's and a compiled one, there is only one to test with. */
  Plan planFor(Submission submission) {
    boolean hasTwoRafts =
        submission.hasPackage("raft") && Files.exists(testList.project().givenJar("raft"));
    return hasTwoRafts ? plan : plan.withRaft(RaftSetting.OWN);
  }

  /** Reads the student's files as the grader will read the upload. */
  static Submission readSolution(Path folder, List<Lab> labs) throws IOException {
    if (!Files.isDirectory(folder)) {
      throw new UsageException("SOLUTION: no such folder: " + folder);
    }
    return WorkingCopy.read(folder, labs);
  }

  /** Everything that a student's command reads. */
  static InputFiles inputsOf(Request request) {
    ProjectLayout handout = request.project();
    List<Path> files = Uncheck.get(() -> HandoutPlans.all(handout));
    Stream.of("labs", "allowed", "kit-files", "jvm.args", "sim.args")
        .forEach(name -> files.add(handout.buildFile(name)));
    return new InputFiles(handout, List.of(request.solution()), files);
  }

  /** The command that runs a test on the student's solution and this Raft. */
  ReplayLine replayLine(Request request, String test, RaftImplementation raft) {
    return testList.replayLine(test).startingWith(replayProgram(request, raft));
  }

  Function<RunKey, ReplayLine> replayLines(Request request) {
    return key -> replayLine(request, key.test(), key.raft());
  }

  /** How every such command begins. */
  static String replayProgram(Request request, RaftImplementation raft) {
    String givenRaft =
        raft == RaftImplementation.GIVEN ? "RAFT=" + request.project().givenJar("raft") : "";
    return (request.program() + " " + request.variables() + givenRaft).strip();
  }
}
