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

  private Plan read(String changes) throws IOException {
    String json =
        "{'name': 'p', 'changes': {%s}, 'parts': [{'name': '4A', 'tests': [{'name': 'TestBasic4A', 'points': 1}]}]}"
            .formatted(changes);
    Path file = Files.writeString(folder.resolve("plan.json"), json.replace('\'', '"'));
    return PlanFile.read(file, TestList.read(ProjectLayout.CURRENT));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'requirements': {'DEPOSED_SUMBIT': '3 s'}  | no such requirement
          'requirements': {'PUT_SPEED': '1 s'}       | cannot honor a change
          'requirements': {'DEPOSED_SUBMIT': '3'}    | whole number of seconds
          'requirements': {'DEPOSED_SUBMIT': 3}      | such as "4 s"
          'requirements': {'RESULT_KEPT': true}      | only be "note"
          'requirements': {'RESULT_KEPT': 'Note'}    | in lowercase
          'requirements': {'DEPOSED_SUBMIT': 'NOTE'} | cannot be a note
          'requirements': {'DEPOSED_SUBMIT': '60 s'} | can honor at most
          'requirements': {'DEPOSED_SUBMIT': 'note'} | cannot be a note
          'requirements': {'CLERK_RETURNS': '3 s'}   | can only be relaxed
          'requirements': {'RESULT_KEPT': '3 s'}     | no deadline
          'withheld': ['Basic4A']                    | did you mean TestBasic4A
          'withheld': ['TestExploreSubmits4A']       | cannot be withheld
          'suspects': false                          | unknown field
          """)
  void refusesWhatTheTestsCannotHonor(String changes, String reason) {
    assertThatThrownBy(() -> read(changes))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void onlyChangedRequirementsInvalidateStoredRuns() throws IOException {
    assertThat(read("").runSettingsHash())
        .isEqualTo(read("'withheld': ['TestBasic4A'], 'suspectLines': false").runSettingsHash())
        .isNotEqualTo(read("'requirements': {'RESULT_KEPT': 'note'}").runSettingsHash());
  }

  @Test
  void studentsGetTheChangesButNotTheWithheldNames() throws IOException {
    Plan plan = read("'withheld': ['TestSpeed4B'], 'requirements': {'DEPOSED_SUBMIT': '3s'}");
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
