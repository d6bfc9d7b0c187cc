package labkit.course.reports;

import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.course.results.ClassResults;
import labkit.grader.GoldenEntries;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.Samples;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.TestResult.FailureGroup;
import labkit.sandbox.ReadableFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether a failure counts as a bug depends on the submitted code and on the Raft it ran on. */
class MissingPartsTest {

  private static final GoldenEntries WORDING = new GoldenEntries("unimplemented-parts");

  private static final Path SOLUTION = Path.of("src", "main", "java");

  @TempDir private Path out;

  private SubmissionResult result;

  @BeforeEach
  void writeResultWithLab4Failure() throws IOException {
    result = Samples.result("ada", failed("TestRestartReplay4A", "4A"));
    result.write(out.resolve("ada"));
  }

  private void submit(Path root, String name) throws IOException {
    ReadableFiles.copy(root.resolve(name), out.resolve("ada").resolve("src").resolve(name));
  }

  private List<String> explanations() throws IOException {
    return new MissingParts(ClassResults.read(out), TestList.read(CURRENT))
        .explainUnimplemented(result);
  }

  @ParameterizedTest
  @CsvSource({"own, 1", "given, 0", "both, 0"})
  void missingLab3ExplainsALab4FailureOnlyOnTheStudentsRaft(String raft, int sentences)
      throws IOException {
    Files.writeString(
        out.resolve(PlanFile.NAME),
        Samples.forTheseTests(
            """
            {"name": "lab4", "raft": "%s", "parts": [
              {"name": "4A", "tests": [{"name": "TestRestartReplay4A", "points": 2}]}]}
            """
                .formatted(raft)));
    submit(Path.of("src", "skeleton", "java"), "raft");
    submit(SOLUTION, "rsm");

    assertThat(explanations()).hasSize(sentences);
  }

  @Test
  void doesNotMissAPackageThatThePlanIgnores() throws IOException {
    Files.writeString(
        out.resolve(PlanFile.NAME),
        Samples.forTheseTests(
            """
            {"name": "lab4", "parts": [
              {"name": "4A", "tests": [{"name": "TestRestartReplay4A", "points": 2}]}]}
            """));
    submit(SOLUTION, "raft");
    submit(SOLUTION, "rsm");
    TestResult snapshots =
        failed("TestSnapshot4C", "4C"); // it needs no kvraft, although it follows 4B

    assertThat(
            new MissingParts(ClassResults.read(out), TestList.read(CURRENT))
                .needsMissingPart(result, snapshots))
        .isFalse();
  }

  @Test
  void treatsAPartAsImplementedIfItsTestsPass() throws IOException {
    submit(Path.of("src", "skeleton", "java"), "raft");
    result =
        Samples.result(
            "ada", passed("TestInitialElection3A", "3A"), failed("TestBasicAgree3B", "3B"));
    result.write(out.resolve("ada"));

    assertThat(
            new MissingParts(ClassResults.read(out), TestList.read(CURRENT))
                .describeUnimplemented(result))
        .isEqualTo("3B");
  }

  @ParameterizedTest
  @CsvSource({
    "TestRestartReplay4A, 4A, true",
    "TestPersist13C, 3C, true",
    "TestBasic4A, 4A, false",
    "TestUnreliableAgree3C, 3C, false"
  })
  void missingPersistenceExplainsOnlyTestsThatNeedIt(String test, String part, boolean isExplained)
      throws IOException {
    submit(Path.of("src", "skeleton", "java"), "raft");
    submit(SOLUTION, "rsm");
    TestResult failure = failed(test, part);
    result =
        Samples.result(
            "ada",
            passed("TestInitialElection3A", "3A"),
            passed("TestBasicAgree3B", "3B"),
            failure);
    result.write(out.resolve("ada"));

    assertThat(
            new MissingParts(ClassResults.read(out), TestList.read(CURRENT))
                .needsMissingPart(result, failure))
        .isEqualTo(isExplained);
  }

  private static TestResult passed(String test, String part) {
    return new TestResult(test, part, 1, 1, 0.2, 1, 1, 2, 2, List.of());
  }

  private static TestResult failed(String test, String part) {
    FailureGroup failure = new FailureGroup("FATAL", "expected 101 got 1", "", null, 1, 1, "ab12");
    return new TestResult(test, part, 0, 1, 0, 0.8, 0, 0, 2, List.of(failure));
  }

  @Test
  @Tag("golden")
  void reportsAMissingPackageInsteadOfABug() throws IOException {
    submit(SOLUTION, "raft");
    WORDING.assertMatches("a package is missing", String.join("\n", explanations()));
  }
}
