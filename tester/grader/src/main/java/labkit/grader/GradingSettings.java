package labkit.grader;

import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.KitVersion;
import labkit.Lab;
import labkit.grader.marks.Isolation;
import labkit.grader.marks.Marks;
import labkit.grader.marks.Plan;
import labkit.grader.marks.Plan.RaftChoice;
import labkit.grader.marks.TestList;
import labkit.grader.submissions.KitClasses;

/** The settings that all submissions of a grading share; {@code level} isolates them. */
record GradingSettings(
    Plan plan, TestList testList, KitClasses kit, SeedKey key, Isolation level, OutFolder out) {

  Marks marks() {
    return new Marks(plan, testList, kit.hash(), key.hash(), KitVersion.number());
  }

  ComputedResults results() {
    return new ComputedResults(marks(), out);
  }

  SubmissionRunner newRunner() {
    return new SubmissionRunner(MemoryShare.of(plan.limits()), level, kit.classPathOfSolution());
  }

  Lab lab(String test) {
    return testList.lab(test);
  }

  /** The labs that have tests in the plan. */
  List<Lab> labs() {
    return plan.labs(testList);
  }

  /** The class paths of a compiled submission for each Raft; empty if classes are missing. */
  Map<RaftChoice, String> classPaths(String id) {
    return kit.classPaths(out.folder(id), rafts());
  }

  /** The Rafts on which submissions are run. */
  Set<RaftChoice> rafts() {
    return plan.rafts(testList);
  }

  /** The most runs that a submission can have. */
  long runsOfEach() {
    return plan.tests()
        .mapToLong(test -> (long) test.seeds() * plan.rafts(lab(test.name())).size())
        .sum();
  }
}
