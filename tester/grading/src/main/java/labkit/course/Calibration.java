package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.course.intake.Batch;
import labkit.course.intake.BatchReader;
import labkit.engine.MemoryBudget;
import labkit.files.FileTree;
import labkit.grader.GradingMachine;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.SeedKey;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.UnreachablePoints;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Submission;
import labkit.sandbox.Isolation;
import labkit.simulator.rewriting.RewrittenClassCache;

/**
 * Grades the starter code (the skeleton) to find each test's floor: the share of its seeds that
 * pass without any work, and so earn no points.
 */
final class Calibration {

  private static final String SKELETON = "skeleton";

  private Calibration() {}

  /**
   * Returns the plan with floors for its custom tests; the kit's own come with theirs. The skeleton
   * is the instructor's code, so this needs no sandbox and no key.
   */
  static Plan ofCustomTests(
      Plan plan, TestList testList, ProjectLayout project, GradingMachine machine)
      throws IOException, InterruptedException {
    if (plan.tests().noneMatch(test -> DefaultPlan.isCustom(test.name(), testList))) {
      return plan;
    }
    System.out.println("grading the skeleton, so that the tests that it passes earn no points");
    Plan custom = plan.keepingTests(test -> DefaultPlan.isCustom(test, testList)).forStudents();
    int jobs =
        Math.min(
            MemoryBudget.reservingHeaps(machine.memoryMb(), plan.limits().heapMb()).maxThreads(),
            machine.cores());
    RewrittenClassCache.ensureCached(); // or every worker would rewrite the same classes
    GradingSettings settings =
        new GradingSettings(
            custom,
            testList,
            machine.openKit(project),
            SeedKey.PUBLIC,
            Isolation.NONE,
            new ResultsFolder(project.graderTarget()), // measure() uses a temporary one instead
            machine);
    Map<String, Double> floors =
        measure(settings, jobs)
            .orElseThrow(() ->
                new UsageException(
                    "grading the skeleton did not finish, so no plan was written; run the same command again"));
    return withFloors(plan, floors, testList);
  }

  /**
   * The floor of each test that the skeleton ever passes; empty if grading did not finish. A floor
   * is the top of the pass rate's confidence interval, because students get other seeds. The runs
   * go to a temporary folder.
   */
  static Optional<Map<String, Double>> measure(GradingSettings settings, int jobs)
      throws IOException, InterruptedException {
    Path scratch = Files.createDirectories(settings.kit().project().graderTarget());
    Path folder = Files.createTempDirectory(scratch, SKELETON);
    ResultsFolder results = new ResultsFolder(folder.resolve("marks"));
    try {
      Submission.write(skeleton(settings), folder.resolve("class").resolve(SKELETON));
      try (Batch batch = new Batch(settings.kit().project(), folder.resolve("class"))) {
        new BatchReader(batch, results)
            .deliver(SKELETON, settings.plan(), settings.testList(), /* replacesEarlier= */ false);
      }
      GradingSettings temporary = settings.withResults(results);
      Worklist work = new Worklist(temporary);
      work.add(SKELETON);
      Optional<GradingSummary> summary =
          Grading.run(temporary, work.submissions(), jobs, Optional.empty());
      if (summary.isEmpty() || summary.get().exitStatus() == GraderCommand.EXIT_INCOMPLETE) {
        return Optional.empty();
      }
      return Optional.of(
          SubmissionResult.read(results.submissionFolder(SKELETON)).tests().stream()
              .filter(test -> test.passed() > 0)
              .collect(Collectors.toMap(TestResult::name, TestResult::high)));
    } finally {
      FileTree.delete(folder);
    }
  }

  /** Has the reference's code for the labs that these build on, as a student's would work too. */
  private static Map<String, byte[]> skeleton(GradingSettings settings) throws IOException {
    Set<String> earlier =
        Lab.all(settings.kit().project()).stream()
            .filter(lab -> !lab.isSolvedSeparately())
            .map(Lab::testPackage)
            .filter(name -> settings.labs().stream().noneMatch(it -> it.testPackage().equals(name)))
            .collect(Collectors.toSet());
    SortedMap<String, byte[]> files = settings.kit().skeleton().files();
    for (String name : earlier) {
      FileNames.filesUnder(name, files).clear();
      files.putAll(FileNames.filesUnder(name, settings.kit().reference().files()));
    }
    return files;
  }

  /** Throws if these floors would leave a correct solution without any points in some part. */
  static Plan withFloors(Plan plan, Map<String, Double> floors, TestList testList) {
    Plan calibrated = plan.withFloors(floors);
    List<String> hopeless =
        new ArrayList<>(new UnreachablePoints(calibrated, testList).hopelessParts());
    hopeless.removeAll(new UnreachablePoints(plan, testList).hopelessParts());
    if (!hopeless.isEmpty()) {
      throw new UsageException(
          "the skeleton passes every test of %s, so no solution could earn points there; add a test that it fails"
              .formatted(hopeless.getFirst()));
    }
    return calibrated;
  }
}
