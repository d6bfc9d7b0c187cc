package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.engine.Machine;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.Test;

class DeterminismCheckTest {

  @Test
  void repeatsAboutOneInTwentyOfTheDefaultPlansRuns() throws IOException {
    List<RunKey> runs =
        DefaultPlan.of(TestList.read(ProjectLayout.CURRENT), List.of("3", "4"))
            .tests()
            .flatMap(DeterminismCheckTest::runsOf)
            .toList();

    assertThat(runs.stream().filter(RunRules::isSampled))
        .hasSizeBetween(runs.size() / 30, runs.size() / 13);
  }

  @Test
  void aStudentRepeatsOneOfThoseRunsInEachPart() throws IOException {
    Plan plan = DefaultPlan.of(TestList.read(ProjectLayout.CURRENT), List.of("3", "4"));
    RunRules rules = RunRules.forStudent(plan, Machine.LOCAL);

    for (Plan.LabPart part : plan.parts()) {
      assertThat(
              part.tests().stream().flatMap(DeterminismCheckTest::runsOf).filter(rules.isChecked()))
          .as(part.name())
          .singleElement()
          .matches(RunRules::isSampled);
    }
  }

  private static Stream<RunKey> runsOf(Plan.PlannedTest test) {
    return IntStream.rangeClosed(1, test.seeds())
        .mapToObj(number -> new RunKey(test.name(), RaftImplementation.OWN, number));
  }
}
