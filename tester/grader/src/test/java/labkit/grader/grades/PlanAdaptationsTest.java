package labkit.grader.grades;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import labkit.Adaptations;
import labkit.ProjectLayout;
import labkit.Requirement;
import labkit.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanAdaptationsTest {

  @TempDir private Path folder;

  private Plan read(String rules, String changes) throws IOException {
    String json =
        "{'name': 'p', 'rules': '%s', 'changes': {%s}, 'parts': [{'name': '4A', 'tests': [{'name': 'TestBasic4A', 'points': 1}]}]}"
            .formatted(rules, changes);
    Path file = Files.writeString(folder.resolve("plan.json"), json.replace('\'', '"'));
    return PlanFile.read(file, TestList.read(ProjectLayout.CURRENT));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          1.6.0 | 'requirements': {'DEPOSED_SUMBIT': '3 s'}  | no such requirement
          1.6.0 | 'requirements': {'PUT_SPEED': '1 s'}       | cannot honor a change
          1.6.0 | 'requirements': {'DEPOSED_SUBMIT': '3'}    | whole number of seconds
          1.6.0 | 'requirements': {'DEPOSED_SUBMIT': 3}      | such as "4 s"
          1.6.0 | 'requirements': {'RESULT_KEPT': true}      | only be "note"
          1.6.0 | 'requirements': {'RESULT_KEPT': 'Note'}    | in lowercase
          1.6.0 | 'requirements': {'DEPOSED_SUBMIT': 'NOTE'} | cannot be a note
          1.6.0 | 'requirements': {'DEPOSED_SUBMIT': '60 s'} | can honor at most
          1.6.0 | 'requirements': {'DEPOSED_SUBMIT': 'note'} | cannot be a note
          1.6.0 | 'requirements': {'CLERK_RETURNS': '3 s'}   | can only be relaxed
          1.6.0 | 'requirements': {'RESULT_KEPT': '3 s'}     | no deadline
          1.4.0 | 'requirements': {'DEPOSED_SUBMIT': '3 s'}  | 1.5.0 or later
          1.6.0 | 'withheld': ['Basic4A']                    | did you mean TestBasic4A
          1.6.0 | 'withheld': ['TestExploreSubmits4A']       | cannot be withheld
          1.6.0 | 'suspects': false                          | unknown field
          """)
  void refusesWhatTheTestsCannotHonor(String rules, String changes, String reason) {
    assertThatThrownBy(() -> read(rules, changes))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void onlyChangedRequirementsInvalidateStoredRuns() throws IOException {
    assertThat(read("1.6.0", "").runSettingsHash())
        .isEqualTo(
            read("1.6.0", "'withheld': ['TestBasic4A'], 'suspectLines': false").runSettingsHash())
        .isNotEqualTo(read("1.6.0", "'requirements': {'RESULT_KEPT': 'note'}").runSettingsHash());
  }

  @Test
  void studentsGetTheChangesButNotTheWithheldNames() throws IOException {
    Plan plan =
        read("1.6.0", "'withheld': ['TestSpeed4B'], 'requirements': {'DEPOSED_SUBMIT': '3s'}");
    Path file = folder.resolve("students.json");

    PlanFile.write(file, plan.withSeeds(3).forStudents());

    assertThat(file).content().doesNotContain("TestSpeed4B");
    assertThat(Adaptations.read(file).limitOf(Requirement.DEPOSED_SUBMIT))
        .hasValue(Duration.ofSeconds(3));
  }

  @Test
  void mitsTestsAloneAreAPlanThatCanBePassed() throws IOException {
    TestList tests = TestList.read(ProjectLayout.CURRENT);

    Plan plan = DefaultPlan.keepingMitTests(DefaultPlan.of(tests, List.of("4")), tests);

    assertThat(plan.tests()).hasSize(30);
    assertThat(new UnreachablePoints(plan, tests).warnings()).isEmpty();
    assertThatThrownBy(
            () -> DefaultPlan.keepingMitTests(DefaultPlan.of(tests, List.of("6")), tests))
        .hasMessageContaining("MIT has no tests");
  }
}
