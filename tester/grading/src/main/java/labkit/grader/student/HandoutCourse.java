package labkit.grader.student;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.command.HandoutGrader.Request;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.FileFormat.UnknownFormatException;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.PublishedTests;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.WorkingCopy;
import labkit.solution.InputFiles;
import labkit.verdict.ReplayLine;

/** What a handout knows about how its course grades. */
record HandoutCourse(Plan plan, TestList testList, PublishedTests published) {

  static HandoutCourse read(ProjectLayout handout) throws IOException {
    PublishedTests published = PublishedTests.read(handout);
    TestList testList = TestList.ofHandout(handout, published);
    PlanFile.requireUniqueKeys(PublishedTests.planFile(handout));
    try {
      Plan plan = PlanFile.read(PublishedTests.planFile(handout), testList);
      return new HandoutCourse(plan, testList, published);
    } catch (UnknownFormatException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  HandoutCourse withOneRun() {
    String first = plan.tests().findFirst().orElseThrow().name();
    return new HandoutCourse(plan.keepingTests(first::equals).withSeeds(1), testList, published);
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
    return new InputFiles(
        handout,
        List.of(request.solution()),
        Stream.of(PlanFile.NAME, "labs", "allowed", "kit-files", "jvm.args", "sim.args")
            .map(handout::buildFile)
            .toList());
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
