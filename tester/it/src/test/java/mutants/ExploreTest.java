package mutants;

import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.MoreOf;
import labkit.Sampled;
import labkit.TestName;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.TestList;
import labkit.runner.ShellCommand;
import labkit.script.Action;
import labkit.script.BundledScenarios;
import labkit.script.Scenario;
import labkit.script.Script;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code make explore}, from its tables to the commands that it prints. */
class ExploreTest {

  /** The reference in every lab, and the randomized designs in the lab whose week it is. */
  static Stream<Arguments> correctSolutions() throws IOException {
    List<String> labs = Lab.explorable(Lab.all(CURRENT)).stream().map(Lab::name).toList();
    return Stream.concat(
        labs.stream().map(lab -> Arguments.of("", lab)),
        Week.current().shareOf(labs, labs.size()).stream()
            .map(lab -> Arguments.of("SOLUTION=src/test/fixtures/drawn", lab)));
  }

  @Test
  @Tag("long")
  void everyScenarioIsAValidScriptThatTheDefaultPlanRunsOnce() throws Exception {
    Set<String> tests = new TreeSet<>();
    for (Lab lab : Lab.explorable(Lab.all(CURRENT))) {
      for (Scenario scenario : BundledScenarios.of(lab.testPackage())) {
        assertThat(
                Script.parse(scenario.script(Scenario.NO_STALL)).has(Action.ExpectRecovery.class))
            .isTrue();
        tests.add(scenario.test());
      }
    }
    List<String> numbers = List.of("3", "4", "5", "6");
    TestList testList = TestList.read(CURRENT);
    for (Plan plan :
        List.of(DefaultPlan.of(testList, numbers), DefaultPlan.of(testList, numbers, 40))) {
      assertThat(plan.tests().filter(test -> TestName.of(test.name()).isExploration()))
          .isNotEmpty()
          .allMatch(test -> test.seeds() == 1 && test.points() > 0)
          .extracting(Plan.PlannedTest::name)
          .containsExactlyInAnyOrderElementsOf(tests);
    }
  }

  @Test
  @Tag("long")
  void findsABugThatNeedsAStallAndReplaysIt(@TempDir Path solution) throws Exception {
    ShellCommand.run("cp -R src/main/java/raft src/main/java/rsm " + solution);
    Path rsm = solution.resolve("rsm/Rsm.java");
    String registration = "Waiter displaced =";
    Files.writeString(
        rsm,
        Files.readString(rsm).replace(registration, "lock.unlock(); lock.lock(); " + registration));
    long line =
        Files.readAllLines(rsm).stream().takeWhile(it -> !it.contains(registration)).count() + 1;

    String found =
        ShellCommand.run("make J=1 SOLUTION=%s RUN='-run Calls4A' explore rsm1".formatted(solution))
            .text();

    assertThat(found).contains("is held at Rsm.java:" + line, "FAIL\trsm");
    // An ordinary preemption may expose the bug too, in another scenario.
    String stalled = found.substring(found.lastIndexOf("Fatal: ", found.indexOf("is held at")));
    String replayed =
        ShellCommand.run(StringUtils.substringBetween(stalled, "replay: ", "\n")).text();
    assertThat(replayed)
        .contains(
            StringUtils.substringBefore(
                StringUtils.substringBetween(stalled, "Fatal: ", "\n"), ";"),
            "is held at Rsm.java:" + line,
            ".html");
  }

  @ParameterizedTest
  @ValueSource(strings = {"make explore", "make explore mr", "make SEEDS=1-5 explore rsm1"})
  @Sampled("explore mr")
  void refusesWhatItCannotExplore(String command) throws Exception {
    ShellCommand.Result result = ShellCommand.run(command);
    assertThat(result.status()).isEqualTo(2);
    assertThat(result.text()).containsPattern("(?m)^explore (must|chooses)");
  }

  @ParameterizedTest
  @MethodSource("correctSolutions")
  @MoreOf("FullMarksTest.theStudentsFixEarnsEveryPoint")
  void correctSolutionsPassAndReachNearlyAllScenarios(String solution, String lab)
      throws Exception {
    String report = ShellCommand.run("make J=1 %s explore %s".formatted(solution, lab)).text();
    // A drawn design may be unable to reach a scenario, but it violates no invariant.
    assertThat(report).contains("\nPASS\n").doesNotContain("violation");
    assertThat(report).matches(it -> !solution.isEmpty() || it.contains("No bug was found"));
    assertThat(total(report, "skipped")).as(report).isLessThan(total(report, "passed") / 10);
  }

  /** Adds up one of the counts in the tests' summary lines. */
  private static int total(String report, String outcome) {
    return Pattern.compile("(?m)^TestExplore.* (\\d+) " + outcome)
        .matcher(report)
        .results()
        .mapToInt(count -> Integer.parseInt(count.group(1)))
        .sum();
  }
}
