package labkit.grader.grades;

import static labkit.grader.grades.RunFixtures.failed;
import static labkit.grader.grades.RunFixtures.onRaft;
import static labkit.grader.grades.RunFixtures.passed;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import labkit.ProjectLayout;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.SubmissionResult.Status;
import org.junit.jupiter.api.Test;

/** What can be said about a part whose runs have come in any order, and not all of them. */
class PartProgressTest {

  private static final String BASIC = "TestBasic4A";
  private static final int SEEDS = 3;

  private static final Plan PLAN =
      DefaultPlan.withDefaults(
          "plan",
          List.of(
              new LabPart(
                  "4A",
                  List.of(),
                  0.9,
                  List.of(
                      new PlannedTest(BASIC, 1, SEEDS, 0),
                      new PlannedTest("TestConcurrent4A", 20, SEEDS, 0.5)))));

  @Test
  void aFailureCountsBeforeTheEarlierSeedsHaveRun() throws IOException {
    CompletedRun late = failed(BASIC, 3, "no");

    assertThat(failures(PLAN, List.of(late))).containsExactly(late);
  }

  @Test
  void aFailureOnTheGivenRaftCountsOnlyOnceTheStudentsRaftHasFailedToo() throws IOException {
    Plan plan = PLAN.withRaft(RaftSetting.BOTH);
    CompletedRun onGiven = onRaft(RaftImplementation.GIVEN, failed(BASIC, 1, "no"));

    assertThat(failures(plan, List.of(onGiven, passed(BASIC, 1)))).isEmpty();
    assertThat(failures(plan, List.of(onGiven, failed(BASIC, 2, "no")))).containsExactly(onGiven);
  }

  @Test
  void theWorstCaseIsNeverAboveTheFinalPoints() throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < 50; i++) {
      List<CompletedRun> runs = new ArrayList<>();
      for (PlannedTest test : PLAN.tests().toList()) {
        for (int seed = 1; seed <= SEEDS; seed++) {
          runs.add(
              random.nextInt(4) == 0 ? failed(test.name(), seed, "no") : passed(test.name(), seed));
        }
      }
      Collections.shuffle(runs, random);
      double points = points(journalOf(runs));

      for (int known = 0; known < runs.size(); known++) {
        assertThat(points(journalOf(runs.subList(0, known)).worstCase(PLAN)))
            .isLessThanOrEqualTo(points);
      }
      assertThat(points(journalOf(runs).worstCase(PLAN))).isEqualTo(points);
    }
  }

  private static double points(RunJournal journal) throws IOException {
    IntakeFile intake = new IntakeFile("ada", "", "files", "kit", Status.GRADED, List.of());
    return scorer(PLAN).scoreSoFar(intake, journal).points().orElseThrow();
  }

  private static List<CompletedRun> failures(Plan plan, List<CompletedRun> runs)
      throws IOException {
    return PartProgress.of(scorer(plan), journalOf(runs)).getFirst().failures();
  }

  private static Scorer scorer(Plan plan) throws IOException {
    return new Scorer(plan, TestList.read(ProjectLayout.CURRENT), "kit", "key");
  }

  private static RunJournal journalOf(List<CompletedRun> runs) {
    RunJournal journal = new RunJournal();
    runs.forEach(journal::add);
    return journal;
  }
}
