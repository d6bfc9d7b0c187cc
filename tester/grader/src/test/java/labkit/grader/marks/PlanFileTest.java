package labkit.grader.marks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import labkit.grader.marks.Plan.AuditChoice;
import labkit.grader.marks.Plan.LabPart;
import labkit.grader.marks.Plan.PlannedTest;
import labkit.grader.marks.Plan.RaftChoice;
import labkit.grader.marks.Plan.RaftSetting;
import labkit.grader.marks.Plan.RunLimits;
import labkit.grader.marks.Plan.StopRules;
import labkit.runner.UsageException;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanFileTest {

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
    testList = TestList.read();
  }

  @Test
  void readsWhatIsWritten() throws Exception {
    Plan plan = read(PLAN);

    assertThat(plan.raft()).isEqualTo(RaftSetting.BOTH);
    assertThat(plan.audit()).isEqualTo(AuditChoice.NONE);
    assertThat(plan.limits()).isEqualTo(new RunLimits(5, 512, 9));
    assertThat(plan.stops()).isEqualTo(new StopRules(4, 2));
    assertThat(plan.tests())
        .containsExactly(
            new PlannedTest("TestReElection3A", 2.5, 7, 0),
            new PlannedTest("TestBasic4A", 1, 3, 0.5));
    assertThat(plan.parts().getLast().needs()).containsExactly("3A");
    assertThat(stored(plan)).isEqualTo(plan);
  }

  @Test
  void allowsItemsForSingleSubmissions() throws Exception {
    Plan plan = read(PLAN);
    String allowed = "\"allowed\": {\"ada\": [\"java.io.File\"]}, ";
    Plan other = read(PLAN.replace("\"seeds\": 7", allowed + "\"seeds\": 7"));
    assertThat(other.allowed("ada")).containsExactly("java.io.File");
    assertThat(other.allowed("bob")).isEmpty();
    assertThat(other.hash()).as("it changes no marks of others").isEqualTo(plan.hash());

    Path copy = folder.resolve("copy.json");
    PlanFile.write(copy, other);
    assertThat(PlanFile.read(copy, testList)).isEqualTo(other);
    PlanFile.write(copy, plan);
    assertThat(copy).content().doesNotContain("allowed");
  }

  /** So that a change of the plan's own number has an effect. */
  @Test
  void theNumberOfSeedsIsWrittenOnce() throws Exception {
    Path file = folder.resolve("copy.json");
    PlanFile.write(file, DefaultPlan.of(testList, List.of("4"), 60));
    Files.writeString(file, Files.readString(file).replace("\"seeds\": 60", "\"seeds\": 5"));

    assertThat(PlanFile.read(file, testList).tests().map(PlannedTest::seeds)).containsOnly(5, 15);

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
          "seeds": 7            | "seed": 7          | there is no field seed
          "name": "small"       | "format": 3, "x": 1 | has format 3, but this kit knows formats up to 2 only
          "name": "small"       | "format": "1"      | format must be a whole number, at least 1, not "1"
          "name": "small"       | "name": 2026       | name must be a string, not 2026
          "seeds": 3            | "seeds": 3000000000 | seeds must be a whole number, at most 2147483647
          "seeds": 3            | "seeds": 1e-99999999999 | seeds must be a whole number
          "points": 1,          | "points": 1, "x":1,| there is no field parts[4A].tests[TestBasic4A].x
          TestReElection3A      | TestReelection3A   | there is no test TestReelection3A; did you mean TestReElection3A?
          "points": 2.5         | "points": -2.5     | TestReElection3A has -2.5 points; they must not be negative
          "points": 2.5         | "points": "two"    | parts[3A].tests[TestReElection3A].points must be a number
          "seeds": 3            | "seeds": 0         | TestBasic4A has 0 seeds
          "seeds": 3            | "seeds": 2.5       | parts[4A].tests[TestBasic4A].seeds must be a whole number
          "floor": 0.5          | "floor": 1.5       | TestBasic4A has a floor of 1.5
          "raft": "both"        | "raft": "mine"     | raft must be one of [both, given, own], not "mine"
          "isolation": "none"   | "isolation": "vm"  | isolation must be one of [box, none, uid], not "vm"
          "raft": "both"        | "allowed": {"ada": "x"} | allowed.ada must be a list
          "raft": "both"        | "allowed": {"ada": ["TestBasic4a"]} | allowed.ada: there is no test TestBasic4a
          "raft": "both"        | "allowed": ["ada"] | allowed must be an object
          "raft": "both"        | "given": ["raft1"] | given: no lab has a package raft1
          "audit": "none"       | "audit": "all"     | audit must be one of [none, processes], not "all"
          "needs": ["3A"]       | "withFailures": 2  | part 4A: 'withFailures' is 2.0; it must be from 0 to 1
          "needs": ["3A"]       | "withFailures": "" | parts[4A].withFailures must be a number
          "floor": 0.5          | "after": "4A"      | TestBasic4A is after 4A, which is no earlier part
          "needs": ["3A"]       | "needs": ["4A"]    | part 4A needs 4A, but there is no such part before it
          "name": "4A"          | "name": "3A"       | there are two parts 3A
          TestBasic4A           | TestReElection3A   | TestReElection3A is in the plan twice
          "name": "small"       | "name": ""         | the plan needs a name
          "heapMb": 512         | "heapMb": 1        | 'heapMb' must be at least 64
          """)
  void saysInASentenceWhatIsWrong(String written, String instead, String sentence) {
    assertThat(PLAN).contains(written);

    assertThatThrownBy(() -> read(PLAN.replace(written, instead)))
        .message()
        .contains(sentence)
        .contains("plan.json");
  }

  /** Mistakes that people make when they edit a plan by hand. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'parts': [~  {'name': '3A'},~ ]~} | line 3: there is a comma too much before ]",
        "{~'name': 'x',~} | line 3: there is a comma too much before }",
        "{~  // my plan~'name': 'x'} | line 2: JSON has no comments; delete this one",
        "{~# my plan~'name': 'x'} | line 2: JSON has no comments; delete this one",
        "{~'name': 'x'~'raft': 'own'} | line 3: a comma is missing before 'raft': 'own'}",
        "{~'parts': [{'name': '3A'}~{'name': '3B'}]} | line 3: a comma is missing before {'name': '3B'}]}",
        "{~“name”: 'x'} | line 2: texts are in 'straight double quotes', unlike this: “name”: 'x'}",
        "{~'name': x} | line 2: this is no JSON from here on: x}",
        "{~'name': 'x' | line 2: the text ends too early; a bracket or brace is missing",
      })
  void aMistakeInItsJsonIsNamedWithItsLine(String text, String expected) {
    assertThatThrownBy(() -> read(text.replace('~', '\n').replace('\'', '"')))
        .isInstanceOf(UsageException.class)
        .hasMessage(folder.resolve("plan.json") + ", " + expected.replace('\'', '"'));
  }

  @Test
  void aWrongDefaultForSeedsIsReportedOnceWhereItIsWritten() {
    assertThatThrownBy(() -> read(PLAN.replace("\"seeds\": 7", "\"seeds\": \"7\"")))
        .hasMessage(
            folder.resolve("plan.json") + ": seeds must be a whole number, at least 0, not \"7\"");
  }

  @Test
  void saysAllThatIsWrongALineEach() {
    assertThatThrownBy(() -> read(PLAN.replace("TestBasic4A", "TestNone").replace("2.5", "-1")))
        .message()
        .hasLineCount(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {"{", "[]", "{}", "``", "{} {}", "{\"name\": \"x\", \"parts\": []}"})
  void whatIsNoPlanIsRefused(String text) {
    assertThatThrownBy(() -> read(text)).isInstanceOf(UsageException.class);
  }

  @Test
  void aPlanThatIsNotThereIsNamed() {
    assertThatThrownBy(() -> PlanFile.read(folder.resolve("none.json"), testList))
        .message()
        .startsWith("there is no plan ");
  }

  @Test
  void pointsDecideNothingAboutRuns() throws Exception {
    Plan plan = read(PLAN);
    Plan others = read(PLAN.replace("2.5", "4").replace("\"seeds\": 7", "\"seeds\": 9"));
    Plan withOtherLimits = read(PLAN.replace("512", "600"));

    assertThat(others.hash()).isNotEqualTo(plan.hash());
    assertThat(others.hashOfRuns()).isEqualTo(plan.hashOfRuns());
    assertThat(withOtherLimits.hashOfRuns()).isNotEqualTo(plan.hashOfRuns());
  }

  @Test
  void theDefaultPlanOfOnePartIsValid() throws Exception {
    Plan plan = stored(DefaultPlan.of(testList, List.of("4C"), 10));

    assertThat(plan.parts()).extracting(LabPart::name).containsExactly("4C");
    assertThat(plan.tests().map(PlannedTest::seeds)).contains(10, 3);
  }

  // Results of earlier versions have this hash.
  @Test
  void aPlanWithoutNewerFieldsKeepsItsHash() throws Exception {
    assertThat(read(PLAN).hash()).isEqualTo("70c326207961c7e5");
    Plan newer = read(PLAN.replace("\"needs\"", "\"withFailures\": 0.8, \"needs\""));
    assertThat(newer.parts().getLast().leftWithFailures()).isEqualTo(0.8);
    assertThat(newer.parts().getFirst().leftWithFailures()).isEqualTo(1);
    assertThat(newer.hash()).isNotEqualTo(read(PLAN).hash());
    assertThat(newer.withFloors(Map.of())).isEqualTo(newer);
  }

  @Test
  void floorsAreThoseOfTheTestsThatAreNamed() throws Exception {
    Plan plan = read(PLAN).withFloors(Map.of("TestReElection3A", 0.25));

    assertThat(plan.tests().map(PlannedTest::floor)).containsExactly(0.25, 0.5);
  }

  @Test
  void theDefaultPlanHasTheCoursesTestsAndThoseThatFindMore() throws Exception {
    Plan plan = DefaultPlan.of(testList, List.of("3", "4"), DefaultPlan.SEEDS);

    assertThat(stored(plan)).isEqualTo(plan);
    assertThat(plan.parts().stream().map(LabPart::name))
        .containsExactly("3A", "3B", "3C", "3D", "4A", "4B", "4C");
    assertThat(plan.tests().map(PlannedTest::name))
        .contains("TestFigure83C", "TestSnapshot4C", "TestSpeed4B")
        .contains("TestContractCalm3A", "TestTortureVotes", "TestTortureReads4B")
        .doesNotHaveDuplicates();
    assertThat(plan.parts())
        .allSatisfy(part -> {
          assertThat(part.needs()).isEmpty();
          assertThat(part.leftWithFailures()).isEqualTo(0.9);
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
    assertThat(testList.replay("", "TestTortureLock2", 7))
        .isEqualTo("make SIM=1 SEED=7 RUN=\"-run '^TestTortureLock2$'\" torture2");
  }

  @Test
  void onlyTheTestsOfLab4RunOnAGivenRaft() throws Exception {
    Plan plan = read(PLAN);
    for (String test : List.of("TestReElection3A", "TestTortureVotes", "TestUnreliableNet")) {
      assertThat(plan.rafts(testList.lab(test))).as(test).containsExactly(RaftChoice.OWN);
    }
    for (String test : List.of("TestBasic4A", "TestBasic4B", "TestTortureReads4B")) {
      assertThat(plan.rafts(testList.lab(test))).as(test).hasSize(2);
    }
  }

  /** A missing save also fails tests of later parts that crash servers. It should cost only 3C. */
  @Test
  void testsThatCrashServersAreAfterThePartsBelowThemIfThePlanHasThese() {
    Plan both = DefaultPlan.of(testList, List.of("3", "4"), 1);
    String crashes =
        "TestTorture.*(3D|4.)|Test(Restart|Persist|ContractLostPlace).*4.|TestContractRestart3D";
    assertThat(both.tests().filter(test -> test.name().matches(crashes)))
        .isNotEmpty()
        .allSatisfy(test ->
            assertThat(test.after())
                .as(test.name())
                .isEqualTo(test.name().endsWith("4C") ? "3D" : "3C"));
    Plan four = DefaultPlan.of(testList, List.of("4"), 1);
    assertThat(four.tests().map(PlannedTest::after).filter(Objects::nonNull)).containsOnly("4B");
    assertThat(DefaultPlan.of(testList, List.of("4C"), 1).tests().map(PlannedTest::after))
        .containsOnlyNulls();
  }

  /** The other way to change their number, to edit the plan's own, also changes it for these. */
  @Test
  void aPlanWithMoreSeedsIsTheDefaultPlanWithMoreSeeds() {
    Plan one = DefaultPlan.of(testList, List.of("3", "4"), 1);
    assertThat(one.withSeeds(100)).isEqualTo(DefaultPlan.of(testList, List.of("3", "4"), 100));
    assertThat(one.withSeeds(100).hashOfRuns()).isEqualTo(one.hashOfRuns());
  }

  @Test
  void theExampleInTheDocumentsIsAPlan() throws Exception {
    String page = Files.readString(Path.of("docs", "grading.md"));
    String example = StringUtils.substringBetween(page, "```\n{", "\n}\n```");

    Plan plan = read("{" + example + "}");

    assertThat(plan.parts()).extracting(LabPart::withFailures).containsOnly(0.9);
    assertThat(plan.tests().map(PlannedTest::after)).contains("4B");
  }

  private Plan read(String text) throws Exception {
    return PlanFile.read(Files.writeString(folder.resolve("plan.json"), text), testList);
  }

  /** Writes a plan, and reads it again. */
  private Plan stored(Plan plan) throws Exception {
    PlanFile.write(folder.resolve("copy.json"), plan);
    return PlanFile.read(folder.resolve("copy.json"), testList);
  }
}
