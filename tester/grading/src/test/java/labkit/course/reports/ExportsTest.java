package labkit.course.reports;

import static labkit.grader.grades.ReplaysFile.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import labkit.course.results.ClassResults;
import labkit.files.FileTree;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.ReplaysFile.Replay;
import labkit.grader.grades.ReplaysFile.SeedSource;
import labkit.grader.grades.SampleClass;
import labkit.grader.grades.Samples;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.TestResult.FailureGroup;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xml.sax.SAXException;

/** Every export is valid in its format, whatever text a submission produces. */
@Tag("long")
class ExportsTest {

  private static final Path SCHEMAS =
      Path.of("tester/grading/src/test/resources/labkit/course/reports");

  @TempDir private Path out;

  static Stream<SubmissionResult> results() {
    return SampleClass.results().stream();
  }

  // ---- Gradescope

  @ParameterizedTest(name = "{index}")
  @MethodSource("results")
  void gradescopeFileMatchesItsSchema(SubmissionResult result) throws IOException {
    gradescope(result)
        .ifPresent(text -> assertThat(schemaErrors("gradescope.schema.json", text)).isEmpty());
    assertThat(gradescope(result).isPresent()).isEqualTo(result.points().isPresent());
  }

  @ParameterizedTest
  @CsvSource({
    "'\"failed\"', '\"FAILED\"'",
    "'\"score\"', '\"points\"'",
    "'\"visible\"', '\"seen\"'",
    "'\"max_score\": 5.0', '\"max_score\": \"5\"'"
  })
  void gradescopeSchemaRejectsAnInvalidFile(String original, String replacement) {
    String text = gradescope(result("ada")).orElseThrow();
    assertThat(text).contains(original);
    assertThat(schemaErrors("gradescope.schema.json", text.replace(original, replacement)))
        .isNotEmpty();
  }

  @Test
  void gradescopeFileHasTheScoreAndEveryTest() {
    JsonObject file =
        JsonParser.parseString(gradescope(result("ada")).orElseThrow()).getAsJsonObject();
    assertThat(file.get("score").getAsDouble()).isEqualTo(result("ada").points().orElseThrow());
    assertThat(file.getAsJsonArray("tests")).hasSize(8);
    JsonObject rejoin = file.getAsJsonArray("tests").get(3).getAsJsonObject();
    assertThat(rejoin.get("status").getAsString()).isEqualTo("failed");
    assertThat(rejoin.get("output").getAsString())
        .containsSubsequence(
            "60 of 100",
            "2.7 of 5",
            "40 runs",
            "first wrong: S0 votes for S1",
            "expected 0, found 9");
  }

  @Test
  void gradescopeHidesResultsButNotARefusal() {
    String graded = GradescopeOutput.format(result("ada"), NONE, Visibility.AFTER_DUE_DATE).get();
    assertThat(schemaErrors("gradescope.schema.json", graded)).isEmpty();
    assertThat(graded)
        .contains("\n  \"visibility\": \"after_due_date\"")
        .doesNotContain("\"visible\"");
    assertThat(GradescopeOutput.format(result("refused"), NONE, Visibility.HIDDEN).get())
        .contains("\"visibility\": \"visible\"");
  }

  @ParameterizedTest
  @EnumSource(names = {"GRADESCOPE", "PRAIRIELEARN", "AUTOLAB", "JUNIT"})
  void aStudentsExportHasTheReplayCommands(Exports.Format format) throws IOException {
    SampleClass.write(out);
    TestResult test = result("ada").tests().get(3);
    Replay replay =
        new Replay(
            test.name(), test.failures().getFirst().run(), SeedSource.PUBLIC, "make rerun-it");
    new ReplaysFile(result("ada").submissionHash(), List.of(replay)).write(out.resolve("ada"));

    Exports.write(format, ClassResults.read(out), Visibility.VISIBLE);

    assertThat(FileTree.files(out.resolve("ada").resolve(ResultsFolder.EXPORTS)).getFirst())
        .content()
        .contains("replay: make rerun-it");
  }

  // ---- PrairieLearn

  @ParameterizedTest(name = "{index}")
  @MethodSource("results")
  void prairieLearnFileMatchesItsSchema(SubmissionResult result) throws IOException {
    String text = PrairieLearnOutput.format(result, NONE);
    assertThat(schemaErrors("prairielearn.schema.json", text)).isEmpty();
    // PrairieLearn's database rejects this character.
    assertThat(text).doesNotContainPattern("(?<!\\\\)(\\\\\\\\)*\\\\u0000");
    JsonObject file = JsonParser.parseString(text).getAsJsonObject();
    assertThat(file.get("gradable").getAsBoolean()).isEqualTo(result.points().isPresent());
    assertThat(file.get("score").getAsDouble()).isEqualTo(result.points().orElse(0) / 40);
  }

  @Test
  void prairieLearnSchemaRejectsAnInvalidFile() throws IOException {
    String text = PrairieLearnOutput.format(result("ada"), NONE);
    String number = "\"score\": " + result("ada").points().orElseThrow() / 40;
    assertThat(text).contains(number);
    assertThat(schemaErrors("prairielearn.schema.json", text.replace(number, "\"score\": 33.1")))
        .isNotEmpty();
    assertThat(schemaErrors("prairielearn.schema.json", text.replace("\"gradable\"", "\"graded\"")))
        .isNotEmpty();
  }

  @Test
  @Tag("long")
  void prairieLearnFileStaysWithinTheSizeLimit() throws IOException {
    List<TestResult> tests = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      List<FailureGroup> failures = new ArrayList<>();
      for (int j = 0; j < 10; j++) {
        failures.add(new FailureGroup("FATAL", "\"" + "\u00e9".repeat(1000), "", null, 1, j, ""));
      }
      tests.add(new TestResult("Test" + i, "3A", 0, 10, 0, 1, 0, 0, 0.1, failures));
    }
    String text =
        PrairieLearnOutput.format(Samples.result("ada", tests.toArray(TestResult[]::new)), NONE);
    assertThat(text.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(1_000_000);
    assertThat(schemaErrors("prairielearn.schema.json", text)).isEmpty();
    assertThat(JsonParser.parseString(text).getAsJsonObject().getAsJsonArray("tests")).hasSize(200);
  }

  // ---- Autolab

  @ParameterizedTest(name = "{index}")
  @MethodSource("results")
  void failureMessagesCannotForgeAutolabScores(SubmissionResult result) {
    Exports.formatAutolab(result, NONE)
        .ifPresent(text -> {
          String last = text.lines().toList().getLast();
          JsonObject scores =
              JsonParser.parseString(last).getAsJsonObject().getAsJsonObject("scores");
          assertThat(scores.keySet()).containsExactly("3A", "3B", "3C", "3D");
          result
              .parts()
              .forEach(part ->
                  assertThat(scores.get(part.name()).getAsDouble()).isEqualTo(part.points()));
          assertThat(text.lines().filter(line -> line.contains("scores"))).hasSize(1);
        });
    assertThat(Exports.formatAutolab(result, NONE).isPresent())
        .isEqualTo(result.points().isPresent());
  }

  // ---- JUnit

  @ParameterizedTest(name = "{index}")
  @MethodSource("results")
  void junitFileMatchesItsSchema(SubmissionResult result) throws Exception {
    validateXml(JUnitXml.format(result, NONE));
  }

  @Test
  void junitSchemaRejectsAnInvalidFile() {
    String text = JUnitXml.format(result("ada"), NONE);
    assertThatThrownBy(() ->
            validateXml(text.replace("<failure ", "<failed ").replace("</failure>", "</failed>")))
        .isInstanceOf(SAXException.class);
    assertThatThrownBy(() -> validateXml(text.replace("tests=\"8\"", "")))
        .isInstanceOf(SAXException.class);
  }

  @Test
  void unfinishedResultsAreNeverExportedAsPassed() {
    assertThat(JUnitXml.format(result("refused"), NONE))
        .contains("errors=\"1\"")
        .contains("<error ", " type=\"REFUSED\">");
    assertThat(JUnitXml.format(result("review"), NONE)).contains("<error ", " type=\"REVIEW\">");
    TestResult half = new TestResult("TestX", "3A", 40, 100, 0.3, 0.5, 0, 0, 1, List.of());
    assertThat(JUnitXml.format(Samples.result("ada", half), NONE))
        .contains("errors=\"1\"")
        .containsSubsequence("40 of 100", "60");
    assertThat(gradescope(Samples.result("ada", half)).orElseThrow()).contains("\"failed\"");
  }

  // ---- Tables

  @Test
  void gradesTableHasOneRowPerSubmissionAndNoFormulas() throws IOException {
    SampleClass.write(out);
    Exports.write(Exports.Format.CSV, ClassResults.read(out), Visibility.VISIBLE);
    List<CSVRecord> grades = read(out.resolve("grades.csv"));
    assertThat(grades).hasSize(19);
    assertThat(grades)
        .allSatisfy(line ->
            assertThat(line)
                .allSatisfy(cell ->
                    assertThat(cell).doesNotContainPattern("^[=+@-]|[\\n\\x00\\x1b\\u202e]")));
    assertThat(grades)
        .extracting(line -> line.get("id"))
        .contains("'" + SampleClass.FORMULA_ID, "broken", "waiting");
    CSVRecord ada =
        grades.stream().filter(line -> line.get("id").equals("ada")).findFirst().orElseThrow();
    assertThat(ada.get("points")).isEqualTo(String.valueOf(result("ada").points().orElseThrow()));
    assertThat(ada.get("3B")).isEqualTo("7.7");
    for (CSVRecord line : grades) {
      if (List.of("broken", "waiting", "review", "incomplete").contains(line.get("id"))) {
        assertThat(line.get("points")).isEmpty();
        assertThat(line.get("3A")).isEmpty();
        assertThat(line.get("why")).isNotEmpty();
      }
    }
  }

  @Test
  void excelGetsTheSameTablesWithAByteOrderMark() throws IOException {
    SampleClass.write(out);
    Exports.write(Exports.Format.CSV, ClassResults.read(out), Visibility.VISIBLE);
    Exports.write(Exports.Format.EXCEL, ClassResults.read(out), Visibility.VISIBLE);
    for (String table : List.of("grades", "tests")) {
      String plain = Files.readString(out.resolve(table + ".csv"));
      assertThat(plain).doesNotStartWith("\uFEFF");
      assertThat(Files.readString(out.resolve(table + "-excel.csv"))).isEqualTo("\uFEFF" + plain);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"=", "+", "-", "@", "\uFF1D", "\uFF0B", "\uFF0D", "\uFF20", "\t=", " ="})
  void escapesCellsThatLookLikeFormulas(String sign) throws IOException {
    ClassResults missing =
        new ClassResults(
            out,
            List.of(),
            List.of(new ClassResults.Missing(sign + "1+1", "")),
            /* isComputed= */ false);
    assertThat(CsvTables.grades(missing)).contains("\n'" + sign.strip() + "1+1,NO_RESULT");
  }

  @Test
  void testsTableHasOneRowPerSubmissionAndTest() throws IOException {
    SampleClass.write(out);
    Exports.write(Exports.Format.CSV, ClassResults.read(out), Visibility.VISIBLE);
    List<CSVRecord> tests = read(out.resolve("tests.csv"));
    assertThat(tests).hasSize(14 * 8);
    assertThat(tests)
        .filteredOn(line -> line.get("id").equals("ada") && line.get("test").equals("TestRejoin3B"))
        .singleElement()
        .satisfies(line ->
            assertThat(line.get("first_wrong"))
                .isEqualTo("S0 votes for S1, whose log is behind its own"));
  }

  // ---- Files

  @Test
  void exportsEveryGradeAndNamesTheSubmissionsWithoutOne() throws IOException {
    SampleClass.write(out);
    Path stale = out.resolve("review").resolve("exports").resolve("gradescope.json");
    new GraderFiles(out.resolve("review")).write(stale, "from an earlier grading run");
    List<String> notes =
        Exports.write(Exports.Format.GRADESCOPE, ClassResults.read(out), Visibility.VISIBLE);
    assertThat(notes)
        .map(note -> note.replaceFirst(":.*", ""))
        .containsExactlyInAnyOrder("broken", "waiting", "incomplete", "review");
    assertThat(stale).doesNotExist();
    for (SubmissionResult result : ClassResults.read(out).results()) {
      if (result.points().isPresent()) {
        assertThat(out.resolve(result.id()).resolve("exports").resolve("gradescope.json")).exists();
      }
    }
  }

  // ---- Helpers

  private static Optional<String> gradescope(SubmissionResult result) {
    return GradescopeOutput.format(result, NONE, Visibility.VISIBLE);
  }

  private static SubmissionResult result(String id) {
    return results().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
  }

  private static List<CSVRecord> read(Path file) throws IOException {
    CSVFormat format = CSVFormat.RFC4180.builder().setHeader().setSkipHeaderRecord(true).get();
    try (CSVParser parser = CSVParser.parse(file, StandardCharsets.UTF_8, format)) {
      return parser.getRecords();
    }
  }

  private static final Map<String, Schema> SCHEMA_CACHE = new ConcurrentHashMap<>();

  private static List<String> schemaErrors(String schema, String json) {
    return SCHEMA_CACHE
        .computeIfAbsent(schema, ExportsTest::read)
        .validate(json, InputFormat.JSON)
        .stream()
        .map(Object::toString)
        .toList();
  }

  private static Schema read(String schema) {
    try {
      return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
          .getSchema(Files.readString(SCHEMAS.resolve(schema)), InputFormat.JSON);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void validateXml(String xml) throws SAXException, IOException {
    SchemaFactory.newInstance(XMLConstants.W3C_XML_SCHEMA_NS_URI)
        .newSchema(SCHEMAS.resolve("junit.xsd").toFile())
        .newValidator()
        .validate(new StreamSource(new StringReader(xml)));
  }
}
