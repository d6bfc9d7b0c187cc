package mutants;

import java.io.IOException;
import java.util.List;
import labkit.ProjectLayout;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.TestList;

/** The default plan of all six labs, exactly as courses get it. Mutants are measured against it. */
record CoursePlan(Plan plan) {

  static CoursePlan read() throws IOException {
    TestList testList = TestList.read(ProjectLayout.CURRENT);
    return new CoursePlan(DefaultPlan.of(testList, List.of("1", "2", "3", "4", "5", "6")));
  }

  /** How many seeds of a test can cost points; 0 if the test is not graded. */
  int gradedSeeds(String test) {
    return plan.test(test).filter(it -> it.points() > 0).map(Plan.PlannedTest::seeds).orElse(0);
  }
}
