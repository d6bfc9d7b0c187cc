package labkit.grader.grades;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import labkit.KitVersion;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.grader.GoldenEntries;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.Plan.StopRules;
import org.apache.commons.lang3.StringUtils;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanFileTest {

  private static final GoldenEntries WORDING = new GoldenEntries("plan-errors");

  private static final String PLAN =
      """
      {"name": "small", "seeds": 7, "raft": "both", "isolation": "none", "audit": "none",
       "limits": {"patienceSeconds": 5, "heapMb": 512, "runsPerWorker": 9},
       "stops": {"firstFailed": 4, "alike": 2},
       "parts": [
        {"name": "3A", "tests": [{"name": "TestReElection3A", "points": 2.5}]},
        {"name": "4A", "needs": ["3A"],
         "tests": [{"name": "TestBasic4A", "points": 1, "seeds": 3, "floor": 0.5}]}]}
      """;

  private static TestList testList;

  @TempDir Path folder;

  @BeforeAll
  static void readTestList() throws IOException {
    testList = TestList.read(ProjectLayout.CURRENT);
  }

  @Test
  void opensAStoredPlanWithARepeatedKey() throws Exception {
    String repeated = PLAN.replace("\"seeds\": 7", "\"seeds\": 7, \"seeds\": 7");
    Path stored = Files.writeString(folder.resolve("stored.json"), repeated, UTF_16);

    assertThat(PlanFile.read(stored, testList)).isEqualTo(read(PLAN));
    assertThatThrownBy(() -> PlanFile.requireUniqueKeys(stored))
        .hasMessageContaining("line 1: duplicate key seeds");
  }

  @Test
  void aTestGetsItsKnownFloorUnlessThePlanSetsOne() throws Exception {
    String text = Samples.forTheseTests(PLAN).replace("TestBasic4A", "TestSpeed4C");
    Path file = folder.resolve("floors.json");
    for (var each : Map.of("", 1.0, ", \"floor\": 0", 0.0).entrySet()) {
      Files.writeString(file, text.replace(", \"floor\": 0.5", each.getKey()));
      Plan plan = PlanFile.read(file, testList);
      assertThat(plan.test("TestSpeed4C").orElseThrow().floor()).isEqualTo(each.getValue());
      assertThat(PlanFile.readUnchecked(file)).isEqualTo(plan);
      assertThat(read(PlanFile.format(plan))).isEqualTo(plan);
    }
  }

  @Test
  void thePlanOfAnotherVersionsResultsGetsNoNewFloor() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("old.json"), PLAN.replace("TestReElection3A", "TestSpeed4C"));
    assertThat(PlanFile.readUnchecked(file).test("TestSpeed4C").orElseThrow().floor()).isZero();
  }

  @Test
  void readsEveryField() throws Exception {
    Plan plan = read(PLAN);

    assertThat(plan.raftSetting()).isEqualTo(RaftSetting.BOTH);
    assertThat(plan.audit()).isEqualTo(AuditMode.NONE);
    assertThat(plan.limits()).isEqualTo(new RunLimits(5, 512, 9));
    assertThat(plan.stops()).isEqualTo(new StopRules(4, 2));
    assertThat(plan.tests())
        .containsExactly(
            new PlannedTest("TestReElection3A", 2.5, 7, 0),
            new PlannedTest("TestBasic4A", 1, 3, 0.5));
    assertThat(plan.parts().getLast().needs()).containsExactly("3A");
    assertThat(roundTrip(plan)).isEqualTo(plan);
  }

  @Test
  void aLimitOrStopRuleThatIsLeftOutKeepsItsDefault() throws Exception {
    String partial =
        PLAN.replace("\"patienceSeconds\": 5, ", "")
            .replace(", \"runsPerWorker\": 9", "")
            .replace("\"firstFailed\": 4, ", "");

    assertThat(read(partial).limits()).isEqualTo(new RunLimits(20, 512, 500));
    assertThat(read(partial).stops()).isEqualTo(new StopRules(10, 2));
  }

  @Test
  void aPlanKeepsTheVersionThatItWasWrittenFor() throws Exception {
    Plan unversioned = read(PLAN);
    Plan versioned = read(PLAN.replace("\"seeds\": 7", "\"rules\": \"1.3.0\", \"seeds\": 7"));

    assertThat(PlanFile.format(unversioned)).doesNotContain("rules");
    assertThat(versioned.forStudents().testsVersion()).isEqualTo("1.3.0");
    assertThat(versioned.runSettingsHash()).isNotEqualTo(unversioned.runSettingsHash());
    assertThat(roundTrip(DefaultPlan.of(testList, List.of("4"))).testsVersion())
        .isEqualTo(KitVersion.ofTests());
  }

  @Test
  void aSubsetOfThePlanNeedsNoPartThatItLacks() throws Exception {
    Plan subset = read(PLAN).keepingTests("TestBasic4A"::equals);

    assertThat(subset.parts()).singleElement().returns(List.of(), Plan.LabPart::needs);
    assertThat(roundTrip(subset)).isEqualTo(subset);
  }

  @Test
  void writesAllowancesInAlphabeticalOrder() throws Exception {
    String allowed =
        """
        "allowed": {"eve": [], "bob": [], "fay": [], "ada": [], "dan": [], "cy": []},
        """;
    Path copy = folder.resolve("copy.json");

    PlanFile.write(copy, read(PLAN.replace("\"seeds\": 7", allowed + "\"seeds\": 7")));

    assertThat(Files.readString(copy))
        .containsSubsequence("\"ada", "\"bob", "\"cy", "\"dan", "\"eve", "\"fay");
  }

  @Test
  void readsPerSubmissionAllowances() throws Exception {
    Plan plan = read(PLAN);
    String allowed = "\"allowed\": {\"ada\": [\"java.io.File\"]}, ";
    Plan other = read(PLAN.replace("\"seeds\": 7", allowed + "\"seeds\": 7"));
    assertThat(other.allowedCode("ada")).containsExactly("java.io.File");
    assertThat(other.allowedCode("bob")).isEmpty();
    assertThat(other.hash()).as("exceptions leave other grades valid").isEqualTo(plan.hash());

    Path copy = folder.resolve("copy.json");
    PlanFile.write(copy, other);
    assertThat(PlanFile.read(copy, testList)).isEqualTo(other);
    PlanFile.write(copy, plan);
    assertThat(copy).content().doesNotContain("allowed");
  }

  /** Editing the top-level number must affect the tests. */
  @Test
  void writesTheCommonSeedCountOnlyOnce() throws Exception {
    Path file = folder.resolve("copy.json");
    PlanFile.write(file, DefaultPlan.of(testList, List.of("4"), 60));
    Files.writeString(file, Files.readString(file).replace("\"seeds\": 60", "\"seeds\": 5"));

    assertThat(PlanFile.read(file, testList).tests().map(PlannedTest::seeds))
        .containsOnly(5, 15, 1);

    PlanFile.write(file, read(PLAN));
    assertThat(file)
        .content()
        .contains("\n  \"seeds\": 7,\n")
        .contains("{\"name\": \"TestReElection3A\", \"points\": 2.5}")
        .contains("{\"name\": \"TestBasic4A\", \"points\": 1, \"seeds\": 3, \"floor\": 0.5}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "seeds": 7            | "seed": 7
          "name": "small"       | "format": 3, "x": 1
          "name": "small"       | "format": "1"
          "name": "small"       | "name": 2026
          "seeds": 3            | "seeds": 3000000000
          "seeds": 3            | "seeds": 1e-99999999999
          "points": 1,          | "points": 1, "x":1,
          TestReElection3A      | TestReelection3A
          "points": 2.5         | "points": -2.5
          "points": 2.5         | "points": "two"
          "seeds": 3            | "seeds": 0
          "seeds": 3            | "seeds": 2.5
          "floor": 0.5          | "floor": 1.5
          "raft": "both"        | "raft": "mine"
          "isolation": "none"   | "isolation": "vm"
          "raft": "both"        | "allowed": {"ada": "x"}
          "raft": "both"        | "allowed": {"ada": ["TestBasic4a"]}
          "raft": "both"        | "allowed": ["ada"]
          "raft": "both"        | "given": ["raft1"]
          "audit": "none"       | "audit": "all"
          "needs": ["3A"]       | "withFailures": 2
          "needs": ["3A"]       | "withFailures": ""
          "floor": 0.5          | "after": "4A"
          "needs": ["3A"]       | "needs": ["4A"]
          "name": "4A"          | "name": "3A"
          TestBasic4A           | TestReElection3A
          "name": "small"       | "name": ""
          "heapMb": 512         | "heapMb": 1
          """)
  @Tag("golden")
  void explainsEachInvalidValue(String original, String replacement) {
    assertThat(PLAN).contains(original);
    WORDING.assertMatches(
        original + " -> " + replacement, error(() -> read(PLAN.replace(original, replacement))));
  }

  /** Mistakes that people make when they edit a plan by hand. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'parts': [~  {'name': '3A'},~ ]~} | 3",
        "{~'name': 'x',~} | 3",
        "{~  // my plan~'name': 'x'} | 2",
        "{~# my plan~'name': 'x'} | 2",
        "{~'name': 'x'~'raft': 'own'} | 3",
        "{~'parts': [{'name': '3A'}~{'name': '3B'}]} | 3",
        "{~“name”: 'x'} | 2",
        "{~'name': x} | 2",
        "{~'name': 'x' | 2",
      })
  @Tag("golden")
  void reportsSyntaxErrorsWithTheirLine(String text, int line) {
    String error = error(() -> read(text.replace('~', '\n').replace('\'', '"')));
    assertThat(error).startsWith("plan.json, line " + line + ": ");
    WORDING.assertMatches(text, error);
  }

  /** The exception's message, with the temporary folder removed. */
  private String error(ThrowingCallable code) {
    Throwable thrown = catchThrowable(code);
    assertThat(thrown)
        .isInstanceOfAny(UsageException.class, FileFormat.UnknownFormatException.class);
    return String.valueOf(thrown.getMessage()).replace(folder + "/", "");
  }

  @Test
  @Tag("golden")
  void reportsAnInvalidDefaultSeedCountOnce() {
    String error = error(() -> read(PLAN.replace("\"seeds\": 7", "\"seeds\": \"7\"")));
    assertThat(error).hasLineCount(1);
    WORDING.assertMatches("the default for seeds is a string", error);
  }

  @Test
  void reportsEveryErrorOnItsOwnLine() {
    assertThatThrownBy(() -> read(PLAN.replace("TestBasic4A", "TestNone").replace("2.5", "-1")))
        .message()
        .hasLineCount(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {"{", "[]", "{}", "``", "{} {}", "{\"name\": \"x\", \"parts\": []}"})
  void rejectsJsonThatIsNotAPlan(String text) {
    assertThatThrownBy(() -> read(text)).isInstanceOf(UsageException.class);
  }

  @Test
  @Tag("golden")
  void reportsAMissingPlan() {
    WORDING.assertMatches(
        "no file", error(() -> PlanFile.read(folder.resolve("none.json"), testList)));
  }

  @Test
  void changingPointsKeepsStoredRunsValid() throws Exception {
    Plan plan = read(PLAN);
    Plan withOtherPoints = read(PLAN.replace("2.5", "4").replace("\"seeds\": 7", "\"seeds\": 9"));
    Plan withOtherLimits = read(PLAN.replace("512", "600"));

    assertThat(withOtherPoints.hash()).isNotEqualTo(plan.hash());
    assertThat(withOtherPoints.runSettingsHash()).isEqualTo(plan.runSettingsHash());
    assertThat(withOtherLimits.runSettingsHash()).isNotEqualTo(plan.runSettingsHash());
  }

  @Test
  void theDefaultPlanOfOnePartIsValid() throws Exception {
    Plan plan = roundTrip(DefaultPlan.of(testList, List.of("4C"), 10));

    assertThat(plan.parts()).extracting(LabPart::name).containsExactly("4C");
    assertThat(plan.tests().map(PlannedTest::seeds)).contains(10, 3);
  }

  // Results from earlier kits store this hash.
  @Test
  void aPlanWithoutNewerFieldsKeepsItsHash() throws Exception {
    assertThat(read(PLAN).hash()).isEqualTo("70c326207961c7e5");
    Plan newer = read(PLAN.replace("\"needs\"", "\"withFailures\": 0.8, \"needs\""));
    assertThat(newer.parts().getLast().failureMultiplier()).isEqualTo(0.8);
    assertThat(newer.parts().getFirst().failureMultiplier()).isEqualTo(1);
    assertThat(newer.hash()).isNotEqualTo(read(PLAN).hash());
    assertThat(newer.withFloors(Map.of())).isEqualTo(newer);
  }

  @Test
  void neverLowersAFloor() throws Exception {
    Plan plan = read(PLAN);
    Map<String, Double> none = new HashMap<>();
    plan.tests().forEach(test -> none.put(test.name(), 0.0));

    assertThat(plan.withFloors(none)).isEqualTo(plan);
  }

  @Test
  void updatesOnlyTheNamedFloors() throws Exception {
    Plan plan = read(PLAN).withFloors(Map.of("TestReElection3A", 0.25));

    assertThat(plan.tests().map(PlannedTest::floor)).containsExactly(0.25, 0.5);
  }

  @Test
  void theDefaultPlanHasCourseAndScenarioTests() throws Exception {
    Plan plan = DefaultPlan.of(testList, List.of("3", "4"), DefaultPlan.DEFAULT_SEEDS);

    assertThat(roundTrip(plan)).isEqualTo(plan);
    assertThat(plan.parts().stream().map(LabPart::name))
        .containsExactly("3A", "3B", "3C", "3D", "4A", "4B", "4C");
    assertThat(plan.tests().map(PlannedTest::name))
        .contains("TestFigure83C", "TestSnapshot4C", "TestSpeed4B")
        .contains("TestContractCalm3A", "TestTortureVotes", "TestTortureReads4B")
        .doesNotHaveDuplicates();
    assertThat(plan.parts())
        .allSatisfy(part -> {
          assertThat(part.needs()).isEmpty();
          assertThat(part.failureMultiplier()).isEqualTo(0.9);
        });
    assertThat(testList.lab("TestSnapshot4C").name()).isEqualTo("rsm1");
    assertThat(testList.lab("TestContractGet4B").name()).isEqualTo("kvraft1");
    assertThat(testList.lab("TestTortureVotes").name()).isEqualTo("torture");
    assertThat(testList.lab("TestTortureReads4B").name()).isEqualTo("torture4");
  }

  @Test
  void thePartsOfLab2AreItsTwoTargets() {
    Plan plan = DefaultPlan.of(testList, List.of("2"), 20);

    assertThat(plan.name()).isEqualTo("lab2");
    assertThat(plan.parts()).extracting(LabPart::name).containsExactly("2A", "2B");
    assertThat(plan.parts().getFirst().tests())
        .contains(new PlannedTest("TestUnreliableNet", 2, 20, 0))
        .contains(new PlannedTest("TestTorturePuts2", 1, 5, 0));
    assertThat(plan.parts().getLast().tests())
        .contains(new PlannedTest("TestManyClientsReliable", 2, 20, 0))
        .contains(new PlannedTest("TestContractNames2", 1, 5, 1));
    assertThat(testList.replayLine("TestTortureLock2").forSimulation(7))
        .isEqualTo("make SIM=1 SEED=7 RUN=\"-run '^TestTortureLock2$'\" torture2");
  }

  @Test
  void onlyTheTestsOfLab4RunOnAGivenRaft() throws Exception {
    Plan plan = read(PLAN);
    for (String test : List.of("TestReElection3A", "TestTortureVotes", "TestUnreliableNet")) {
      assertThat(plan.rafts(testList.lab(test))).as(test).containsExactly(RaftImplementation.OWN);
    }
    for (String test : List.of("TestBasic4A", "TestBasic4B", "TestTortureReads4B")) {
      assertThat(plan.rafts(testList.lab(test))).as(test).hasSize(2);
    }
  }

  /** Failing to persist also fails later tests that crash servers, but should cost only 3C. */
  @Test
  void crashTestsComeAfterThePersistencePartsInThePlan() {
    Plan both = DefaultPlan.of(testList, List.of("3", "4"), 1);
    String crashes =
        "TestTorture.*(3D|4.)|Test(Restart|Persist|ContractLostPlace).*4.|TestContractRestart3D";
    assertThat(both.tests().filter(test -> test.name().matches(crashes)))
        .isNotEmpty()
        .allSatisfy(test ->
            assertThat(test.after())
                .as(test.name())
                .isEqualTo(test.name().endsWith("4C") ? "3D" : "3C"));
    Plan lab4 = DefaultPlan.of(testList, List.of("4"), 1);
    assertThat(lab4.tests().map(PlannedTest::after).filter(Objects::nonNull)).containsOnly("4B");
    assertThat(DefaultPlan.of(testList, List.of("4C"), 1).tests().map(PlannedTest::after))
        .containsOnlyNulls();
  }

  @Test
  void changingTheSeedCountMatchesANewDefaultPlan() {
    Plan one = DefaultPlan.of(testList, List.of("3", "4"), 1);
    assertThat(one.withSeeds(100)).isEqualTo(DefaultPlan.of(testList, List.of("3", "4"), 100));
    assertThat(one.withSeeds(100).runSettingsHash()).isEqualTo(one.runSettingsHash());
  }

  @Test
  void theExampleInTheDocsIsValid() throws Exception {
    String page = Files.readString(Path.of("docs", "instructors", "grading.md"));
    String example = StringUtils.substringBetween(page, "```\n{", "\n}\n```");

    Plan plan = read("{" + example + "}");

    assertThat(plan.parts()).extracting(LabPart::withFailures).containsOnly(0.9);
    assertThat(plan.tests().map(PlannedTest::after)).contains("4B");
  }

  private Plan read(String text) throws Exception {
    return PlanFile.read(Files.writeString(folder.resolve("plan.json"), text), testList);
  }

  private Plan roundTrip(Plan plan) throws Exception {
    PlanFile.write(folder.resolve("copy.json"), plan);
    return PlanFile.read(folder.resolve("copy.json"), testList);
  }
}
