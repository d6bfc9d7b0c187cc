package labkit.grader.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.grader.GoldenEntries;
import labkit.grader.marks.ClassResults;
import labkit.grader.marks.PlanFile;
import labkit.grader.marks.Samples;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.TestResult;
import labkit.grader.marks.TestResult.FailureGroup;
import labkit.grader.submissions.ReadableFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a failure says depends on the code that was handed in, and on the Raft below it. */
class ClassCodeTest {

  private static final GoldenEntries WORDING = new GoldenEntries("unimplemented-parts");

  private static final Path SOLUTION = Path.of("src", "main", "java");

  @TempDir private Path out;

  private SubmissionResult result;

  /** Writes a result with a failure of Lab 4. */
  @BeforeEach
  void fail() throws IOException {
    result = Samples.result("ada", failed("TestRestartReplay4A", "4A"));
    result.write(out.resolve("ada"));
  }

  private void handIn(Path root, String name) throws IOException {
    ReadableFiles.copy(root.resolve(name), out.resolve("ada").resolve("src").resolve(name));
  }

  private List<String> unwritten() throws IOException {
    return new ClassCode(ClassResults.read(out)).unwrittenInWords(result);
  }

  @ParameterizedTest
  @CsvSource({"own, 1", "given, 0", "both, 0"})
  void onTheKitsRaftAMistakeOfLab4IsOneWithoutLab3(String raft, int sentences) throws IOException {
    Files.writeString(
        out.resolve(PlanFile.NAME),
        """
        {"name": "lab4", "raft": "%s", "parts": [
          {"name": "4A", "tests": [{"name": "TestRestartReplay4A", "points": 2}]}]}
        """
            .formatted(raft));
    handIn(Path.of("src", "skeleton", "java"), "raft");
    handIn(SOLUTION, "rsm");

    assertThat(unwritten()).hasSize(sentences);
  }

  @Test
  void aPartWhoseTestsPassIsWrittenWhereverItsCodeIs() throws IOException {
    handIn(Path.of("src", "skeleton", "java"), "raft");
    result =
        Samples.result(
            "ada", passed("TestInitialElection3A", "3A"), failed("TestBasicAgree3B", "3B"));
    result.write(out.resolve("ada"));

    assertThat(new ClassCode(ClassResults.read(out)).unwrittenParts(result)).isEqualTo("3B");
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
    handIn(Path.of("src", "skeleton", "java"), "raft");
    handIn(SOLUTION, "rsm");
    TestResult failure = failed(test, part);
    result =
        Samples.result(
            "ada",
            passed("TestInitialElection3A", "3A"),
            passed("TestBasicAgree3B", "3B"),
            failure);
    result.write(out.resolve("ada"));

    assertThat(new ClassCode(ClassResults.read(out)).isUnwritten(result, failure))
        .isEqualTo(isExplained);
  }

  private static TestResult passed(String test, String part) {
    return new TestResult(test, part, 1, 1, 0.2, 1, 1, 2, 2, List.of());
  }

  private static TestResult failed(String test, String part) {
    FailureGroup failure = new FailureGroup("FATAL", "expected 101 got 1", "", 1, 1, "ab12");
    return new TestResult(test, part, 0, 1, 0, 0.8, 0, 0, 2, List.of(failure));
  }

  @Test
  @Tag("golden")
  void aPackageThatWasForgottenIsNoMistakeInIt() throws IOException {
    handIn(SOLUTION, "raft");
    WORDING.assertMatches("a package is missing", String.join("\n", unwritten()));
  }
}
