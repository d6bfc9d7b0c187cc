package labkit.grader.grades;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import labkit.KitVersion;
import labkit.ProjectLayout;
import labkit.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanReviewTest {

  @TempDir private Path folder;

  private final List<String> warnings = new ArrayList<>();

  private Plan read(String settings, String test) throws IOException {
    String json =
        "{'name': 'p', 'rules': '%s',\n%s,\n'parts': [{'name': 'A', 'tests': [{'points': 1, 'name': %s}]}]}"
            .formatted(KitVersion.ofTests(), settings, test);
    Path file = Files.writeString(folder.resolve("plan.json"), json.replace('\'', '"'));
    return PlanReview.read(file, TestList.read(ProjectLayout.CURRENT), warnings::add);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'changes': {}, 'changes': {'suspectLines': false} | 'TestBasic4A' | line 2: duplicate key changes
          'limits': {'heapMb': 512, 'heap\\u004db': 256} | 'TestBasic4A' | duplicate key limits.heapMb
          'allowed': {'ada': ['java.io.File'], 'ada': []} | 'TestBasic4A' | duplicate key allowed.ada
          'seeds': 1, 'seeds': 1 | 'TestBasic4A' | duplicate key seeds
          'seeds': 1 | 'TestBasic4A', 'points': 2 | line 3: duplicate key parts[0].tests[0].points
          """)
  void refusesARepeatedKey(String settings, String test, String reason) {
    assertThatThrownBy(() -> read(settings, test))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'withheld': ['TestContractMaybe4B'] | 'TestBasic4B' | no part lists TestContractMaybe4B
          'withheld': ['TestBasic4B', 'TestBasic4B'] | 'TestBasic4B' | listed twice
          'requirements': {'DEPOSED_SUBMIT': '1s'} | 'TestLeaderPartition4A' | already the deadline
          'requirements': {'DEPOSED_SUBMIT': '3 s'} | 'TestBasic4A' | no test in this plan
          'requirements': {'RESULT_KEPT': 'note'} | 'TestLeaderPartition4A' | no test in this plan
          'requirements': {'START_RETURNS': '2 s'} | 'TestContractSubmit4A' | no test in this plan
          'requirements': {'CLERK_RETURNS': '20 s'} | 'TestContractSubmit4A' | no test in this plan
          'requirements': {'SILENCE_AFTER_KILL': 'note'} | 'TestContractStart3B' | no test in this plan
          'suspectLines': true | 'TestBasic4A' | the default
          'suspectLines': false, 'suspectLines': false | 'TestBasic4A' | duplicate key
          """)
  void refusesAChangeWithoutEffect(String change, String test, String reason) throws IOException {
    String changes = "'changes': {" + change + "}";

    assertThatThrownBy(() -> read(changes, test))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'allowed': {'ada': ['TestBasic4B']} | 'TestBasic4A' | no part lists TestBasic4B
          'raft': 'both' | 'TestReElection3A' | builds on Raft
          'seeds': 5 | 'TestBasic4A', 'seeds': 2 | every test has its own
          'seeds': 5 | 'TestBasic4A', 'after': '3c' | no part is named 3c
          """)
  void warnsOfAnyOtherSettingWithoutEffect(String settings, String test, String reason)
      throws IOException {
    read(settings, test);

    assertThat(warnings).singleElement().asString().contains(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "DEPOSED_SUBMIT, 3 s, TestLeaderPartition4A",
    "DEPOSED_SUBMIT, 3 s, TestExploreSubmits4A",
    "RESULT_KEPT, note, TestContractSubmit4A",
    "SILENCE_AFTER_KILL, 1 s, TestContractKill3A",
    "CLERK_RETURNS, 20 s, TestContractMaybe4B",
    "CALL_RETURNS, 30 s, TestContractInterruptedLeave5C"
  })
  void acceptsAChangeThatATestHonors(String name, String value, String test) throws IOException {
    String changes = "'changes': {'requirements': {'%s': '%s'}}".formatted(name, value);

    read(changes, "'" + test + "'");

    assertThat(warnings).isEmpty();
  }

  @Test
  void hasNothingToSayAboutADefaultPlan() throws IOException {
    TestList tests = TestList.read(ProjectLayout.CURRENT);
    Path file = folder.resolve("plan.json");
    for (TestList.Part part : tests.parts()) {
      PlanFile.write(file, DefaultPlan.of(tests, List.of(part.name())));
      PlanReview.read(file, tests, warnings::add);
    }

    assertThat(warnings).isEmpty();
  }
}
