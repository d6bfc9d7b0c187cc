package labkit.grader.student;

import static labkit.grader.grades.RunFixtures.crashed;
import static labkit.grader.grades.RunFixtures.failed;
import static labkit.grader.grades.RunFixtures.passed;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.grader.RunOrder;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.Plan.StopRules;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.Scorer;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.Test;

class RunOrderTest {

  private static final Plan PLAN =
      new Plan(
          "plan",
          RaftSetting.OWN,
          Isolation.NONE,
          AuditMode.NONE,
          RunLimits.DEFAULT,
          StopRules.DEFAULT,
          List.of(
              part("4A", "TestBasic4A", "TestExploreCalls4A", "TestConcurrent4A"),
              part("4B", "TestBasic4B", "TestSpeed4B")));

  private static final RunOrder STUDENT = student("", true);
  private static final RunOrder HOSTED = RunOrder::mostInformativeFirst;

  @Test
  void aHostedGraderTriesEveryTestBeforeMoreSeedsAndExplorations() throws IOException {
    assertThat(runs(HOSTED, RunFixtures::passed))
        .isEqualTo(
            "Basic4A Concurrent4A Basic4B Speed4B Basic4A Concurrent4A Basic4B Speed4B ExploreCalls4A");
  }

  @Test
  void aHostedGraderLeavesAPartThatHangsForLast() throws IOException {
    assertThat(
            runs(
                HOSTED,
                (test, seed) ->
                    test.equals("TestBasic4A") ? crashed(test, seed, "hung") : passed(test, seed)))
        .isEqualTo(
            "Basic4A Basic4B Speed4B Basic4B Speed4B ExploreCalls4A Concurrent4A Concurrent4A Basic4A");
  }

  @Test
  void aStudentGetsThePartsInOrder() throws IOException {
    assertThat(runs(STUDENT, RunFixtures::passed))
        .isEqualTo(
            "Basic4A Concurrent4A Basic4A Concurrent4A ExploreCalls4A Basic4B Speed4B Basic4B Speed4B");
    assertThat(runs(student("4B", true), RunFixtures::passed))
        .isEqualTo("Basic4B Speed4B Basic4B Speed4B");
  }

  @Test
  void aRareFailureEndsGradingOnceItsPartIsFinished() throws IOException {
    assertThat(
            runs(
                STUDENT, (test, seed) -> seed == 2 ? failed(test, seed, "no") : passed(test, seed)))
        .isEqualTo("Basic4A Concurrent4A Basic4A Concurrent4A ExploreCalls4A");
  }

  @Test
  void aBasicFailureOrAHangEndsGradingAtOnce() throws IOException {
    assertThat(runs(STUDENT, (test, seed) -> failed(test, seed, "no"))).isEqualTo("Basic4A");
    assertThat(
            runs(
                STUDENT,
                (test, seed) ->
                    test.equals("TestBasic4A") ? passed(test, seed) : crashed(test, seed, "hung")))
        .isEqualTo("Basic4A Concurrent4A");
  }

  @Test
  void theLastFailureGoesFirstAndEndsGradingIfItFailsAgain() throws IOException {
    RunOrder order = student("", true, new RunKey("TestSpeed4B", RaftImplementation.OWN, 2));

    assertThat(
            runs(order, (test, seed) -> seed == 2 ? failed(test, seed, "no") : passed(test, seed)))
        .isEqualTo("Speed4B");
    assertThat(
            runs(order, (test, seed) -> seed == 1 ? failed(test, seed, "no") : passed(test, seed)))
        .isEqualTo("Speed4B Speed4B");
    assertThat(runs(order, RunFixtures::passed))
        .isEqualTo(
            "Speed4B Speed4B Basic4A Concurrent4A Basic4A Concurrent4A ExploreCalls4A Basic4B Basic4B");
  }

  @Test
  void aRepeatedCommandFinishesTheFailingPart() throws IOException {
    RunOrder order = student("", false, new RunKey("TestBasic4A", RaftImplementation.OWN, 1));

    assertThat(runs(order, (test, seed) -> failed(test, seed, "no")))
        .isEqualTo("Basic4A Basic4A Concurrent4A Concurrent4A ExploreCalls4A");
  }

  @Test
  void aPartThatWasAskedForRunsAlthoughOneThatItNeedsFails() throws IOException {
    PartSelection selection = new PartSelection(Set.of("4B"), Set.of("4A", "4B"));

    assertThat(
            runs(
                new PartByPart(selection, List.of(), true),
                (test, seed) -> failed(test, seed, "no")))
        .isEqualTo("Basic4A Basic4B");
  }

  private static RunOrder student(String run, boolean stopsEarly, RunKey... suspects) {
    return new PartByPart(
        PartSelection.of(PLAN, Pattern.compile(run)), List.of(suspects), stopsEarly);
  }

  /** The tests that one thread would run, in order. Ties go to the earlier test in the plan. */
  private static String runs(RunOrder order, BiFunction<String, Integer, CompletedRun> solution)
      throws IOException {
    Scorer scorer = new Scorer(PLAN, TestList.read(ProjectLayout.CURRENT), "kit", "key");
    RunJournal journal = new RunJournal();
    List<String> names = new ArrayList<>();
    while (true) {
      List<PartProgress> parts = PartProgress.of(scorer, journal);
      Map<String, Integer> ranks = order.rank(parts);
      Optional<TestProgress> next =
          parts.stream()
              .flatMap(part -> part.tests().stream())
              .filter(test -> !test.isFinished() && ranks.containsKey(test.test().name()))
              .min(
                  Comparator.comparing(
                      test -> Objects.requireNonNull(ranks.get(test.test().name()))));
      if (next.isEmpty()) {
        return String.join(" ", names);
      }
      String name = next.get().test().name();
      int seed =
          IntStream.concat(order.firstSeedNumber(name).stream(), IntStream.of(1, 2))
              .filter(k -> journal.find(new RunKey(name, RaftImplementation.OWN, k)).isEmpty())
              .findFirst()
              .orElseThrow();
      journal.add(solution.apply(name, seed));
      names.add(name.substring("Test".length()));
    }
  }

  private static LabPart part(String name, String... tests) {
    return new LabPart(
        name,
        List.of(),
        0.9,
        Stream.of(tests)
            .map(test -> new PlannedTest(test, 1, test.contains("Explore") ? 1 : 2, 0))
            .toList());
  }
}
