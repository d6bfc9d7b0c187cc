package labkit.grader.student;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.Test;

class HandInAdviceTest {

  @Test
  void coversTheLastLabThatPassedInWhateverOrder() throws IOException {
    assertThat(target(_ -> true, "TestSnapshotInit3D", "TestBasic4A")).isEqualTo("lab4a");
    assertThat(target(_ -> true, "TestBasic4B", "TestInitialElection3A")).isEqualTo("lab4b");
  }

  @Test
  void namesTheWholeLabOnlyIfAllOfItsPartsPassed() throws IOException {
    assertThat(target(_ -> true, "TestBasic4A", "TestBasic4B", "TestSpeed4C")).isEqualTo("lab4");
    assertThat(target(_ -> true, "TestBasic4A", "TestSpeed4C")).isEqualTo("lab4c");
  }

  @Test
  void avoidsATargetThatNeedsCodeThatDoesNotCompile() throws IOException {
    Predicate<String> compiles = "4A"::equals;

    assertThat(target(compiles, "TestBasic4A", "TestSnapshot4C")).isEqualTo("lab4a");
    assertThat(target(compiles, "TestSnapshot4C")).isEqualTo("lab4a");
  }

  private static String target(Predicate<String> compiles, String... passedTests)
      throws IOException {
    List<LabPart> passed =
        Stream.of(passedTests)
            .map(test -> new LabPart(test, List.of(), 0.9, List.of(new PlannedTest(test, 1, 1, 0))))
            .toList();
    return new HandInAdvice(TestList.read(ProjectLayout.CURRENT), compiles).targetFor(passed);
  }
}
