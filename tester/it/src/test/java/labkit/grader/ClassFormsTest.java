package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.grader.GradeCommand.Said;
import labkit.grader.marks.ClassResults;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.submissions.ClassForms;
import mistakes.WrongSolution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Submissions of sixteen forms get the same ids and marks in any locale. */
@Tag("long")
class ClassFormsTest extends GradingSteps {

  private static final String TINY =
      """
      {"name": "forms", "seeds": 1, "isolation": "none", "audit": "none", "parts": [
        {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 4}]}]}
      """;

  // In a Turkish locale, a small I has another capital letter.
  @ParameterizedTest
  @ValueSource(strings = {"C", "en_US.UTF-8", "tr_TR.UTF-8"})
  void allFormsHaveTheSameIdsAndMarksInEachLocale(String locale) throws Exception {
    writePlan(TINY);
    ClassForms.write(submissions, raft());

    Said said = GradeCommand.runWith(Map.of("LC_ALL", locale), folder, arguments(out, 0));

    assertThat(said.status()).as(said.err() + said.out()).isZero();
    assertThat(points())
        .containsOnlyKeys(ClassForms.NAMES.keySet())
        .allSatisfy((_, points) -> assertThat(points).isEqualTo(4));
    assertThat(out.resolve("submissions.csv")).content().contains(ClassForms.NAMES.values());
    assertThat(out.resolve("report.html")).content().contains("李伟 (student_1234503)");
    assertThat(grade("export", "excel", out.toString()).status()).isZero();
    assertThat(out.resolve("submissions-excel.csv")).content().startsWith("\uFEFFid,name,");
  }

  /** The reference's Raft, with a class whose name is Chinese. */
  private static Map<String, byte[]> raft() throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (Path file : WrongSolution.studentsFiles()) {
      if (file.startsWith("raft")) {
        files.put(file.toString(), Files.readAllBytes(Path.of("src/main/java").resolve(file)));
      }
    }
    files.put(
        "raft/任期.java",
        "package raft; final class 任期 { int number; }".getBytes(StandardCharsets.UTF_8));
    return files;
  }

  private Map<String, Double> points() throws IOException {
    return ClassResults.read(out).results().stream()
        .collect(
            Collectors.toMap(
                SubmissionResult::id, result -> result.points().orElse(-1), (one, _) -> one));
  }
}
