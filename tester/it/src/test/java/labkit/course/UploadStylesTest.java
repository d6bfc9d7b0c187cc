package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.Sampled;
import labkit.course.GradeCommand.Output;
import labkit.course.results.ClassResults;
import labkit.course.uploads.SampleUploads;
import labkit.grader.grades.SubmissionResult;
import mutants.SolutionSources;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All sixteen upload styles get the same ids and grades in any locale. */
@Tag("long")
class UploadStylesTest extends GradingTestBase {

  private static final String TINY =
      """
      {"name": "forms", "seeds": 1, "isolation": "none", "audit": "none", "parts": [
        {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 4}]}]}
      """;

  @BeforeEach
  void writeUploads() throws IOException {
    writePlan(TINY);
    SampleUploads.write(submissions, raft());
  }

  // Turkish has its own rules for the case of the letter I.
  @ParameterizedTest
  @ValueSource(strings = {"C", "tr_TR.UTF-8"})
  @Sampled("\\bC\\b")
  void givesTheSameIdsAndGradesInEveryLocale(String locale) throws Exception {
    ProcessBuilder grader = GradeCommand.process(ScriptedGrader.class, arguments(out, 0));
    grader.environment().put("LC_ALL", locale);

    Output output = GradeCommand.run(grader, folder);

    assertThat(output.status()).as(output.err() + output.out()).isZero();
    assertThat(points())
        .containsOnlyKeys(SampleUploads.NAMES.keySet())
        .allSatisfy((_, points) -> assertThat(points).isEqualTo(4));
    assertThat(out.resolve("submissions.csv")).content().contains(SampleUploads.NAMES.values());
    assertThat(out.resolve("report.html")).content().contains("李伟 (student_1234503)");
    assertThat(grade("export", "excel", out.toString()).status()).isZero();
    assertThat(out.resolve("submissions-excel.csv")).content().startsWith("\uFEFFid,name,");
  }

  @ParameterizedTest
  @ValueSource(strings = {"C", "tr_TR.UTF-8"})
  @Sampled(oneIn = 2)
  void compilesAndRunsSourcesThatAreNotAsciiInEveryLocale(String locale) throws Exception {
    String id = "Muller-a7842989"; // one of its files is in Windows-1252
    String[] arguments = ArrayUtils.add(arguments(out, 0), "--only=" + id);

    Output output = GradeCommand.runWith(Map.of("LC_ALL", locale), folder, arguments);

    assertThat(output.status()).as(output.err() + output.out()).isZero();
    assertThat(result(id).points()).hasValue(4);
  }

  /** The reference Raft, plus a class with a Chinese name. */
  private static Map<String, byte[]> raft() throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (Path file : SolutionSources.studentFiles()) {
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
