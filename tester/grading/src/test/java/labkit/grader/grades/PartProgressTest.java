package labkit.grader.grades;

import static labkit.grader.grades.RunFixtures.failed;
import static labkit.grader.grades.RunFixtures.onRaft;
import static labkit.grader.grades.RunFixtures.passed;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import labkit.ProjectLayout;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RaftSetting;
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
    StoredRun late = failed(BASIC, 3, "no");

    assertThat(failures(PLAN, List.of(late))).containsExactly(late);
  }

  @Test
  void aFailureOnTheGivenRaftCountsOnlyOnceTheStudentsRaftHasFailedToo() throws IOException {
    Plan plan = PLAN.withRaft(RaftSetting.BOTH);
    StoredRun onGiven = onRaft(RaftImplementation.GIVEN, failed(BASIC, 1, "no"));

    assertThat(failures(plan, List.of(onGiven, passed(BASIC, 1)))).isEmpty();
    assertThat(failures(plan, List.of(onGiven, failed(BASIC, 2, "no")))).containsExactly(onGiven);
  }

  @Test
  void aPartFailsFromTheStartUntilItsFirstTestHasPassedWithSomeSeed() throws IOException {
    StoredRun failure = failed(BASIC, 1, "no");

    assertThat(firstPart(PLAN, List.of(failure)).failsFromTheStart()).isTrue();
    assertThat(firstPart(PLAN, List.of(failure, passed(BASIC, 3))).failsFromTheStart()).isFalse();
  }

  private static List<StoredRun> failures(Plan plan, List<StoredRun> runs) throws IOException {
    return firstPart(plan, runs).failures();
  }

  private static PartProgress firstPart(Plan plan, List<StoredRun> runs) throws IOException {
    return PartProgress.of(scorer(plan), journalOf(runs)).getFirst();
  }

  private static Scorer scorer(Plan plan) throws IOException {
    return new Scorer(plan, TestList.read(ProjectLayout.CURRENT), "kit", "key", null);
  }

  private static RunJournal journalOf(List<StoredRun> runs) {
    RunJournal journal = new RunJournal();
    runs.forEach(journal::add);
    return journal;
  }
}
