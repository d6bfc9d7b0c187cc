package labkit.grader.grades;

import static labkit.grader.grades.Samples.failure;
import static labkit.grader.grades.Samples.result;
import static labkit.grader.grades.Samples.test;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import labkit.KitVersion;
import labkit.UsageException;
import labkit.files.GeneratedFolder;
import labkit.grader.GoldenEntries;
import labkit.grader.grades.FileFormat.UnknownFormatException;
import labkit.grader.grades.JsonFile.BrokenFileException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** result.json can be read again; errors are reported in one sentence. */
@Tag("golden")
class ResultFileTest {

  private static final GoldenEntries WORDING = new GoldenEntries("result-errors");

  @TempDir private Path out;

  private Path folder;
  private Path file;

  @BeforeEach
  void writeSampleResult() throws IOException {
    folder = out.resolve("ada");
    file = folder.resolve(SubmissionResult.NAME);
    result("ada", test(failure(1, 30), failure(2, 17))).write(folder);
  }

  @Test
  void roundTrips() throws IOException {
    assertThat(SubmissionResult.read(folder))
        .isEqualTo(result("ada", test(failure(1, 30), failure(2, 17))));
  }

  @Test
  void writesTheSameBytesForAnyOrderOfFailures() throws IOException {
    byte[] before = Files.readAllBytes(file);
    result("ada", test(failure(2, 17), failure(1, 30))).write(folder);
    assertThat(Files.readAllBytes(file)).isEqualTo(before);
  }

  @Test
  void writesFieldsInRecordOrder() throws IOException {
    assertThat(Files.readString(file))
        .startsWith(
            """
            {
              "format": 1,
              "id": "ada",
              "submission": "5a5a",
              "kit": "k1",
              "kitVersion": "%s",
              "plan": {
                "name": "lab4",
                "hash": "p1"
              },
              "keyHash": "key1",
              "isolation": "box",
              "status": "GRADED",
              "why": [
                "One sentence."
              ],
              "points": 12.5,
              "of": 100.0,
            """
                .formatted(KitVersion.number()));
  }

  @Test
  void usesDefaultFilePermissions() throws IOException {
    Path json = out.resolve("any.json");
    JsonFile.writeText(json, "{}");
    Path other = Files.createFile(out.resolve("other"));

    for (Path written : List.of(file, json)) {
      assertThat(Files.getPosixFilePermissions(written))
          .as("%s", written)
          .isEqualTo(Files.getPosixFilePermissions(other));
    }
  }

  @Test
  void remembersThatItsPlanIsOutdated() throws IOException {
    SubmissionResult current = SubmissionResult.read(folder);
    assertThat(current.isOutdated()).isFalse();
    current.asOutdated().write(folder);
    SubmissionResult outdated = SubmissionResult.read(folder);
    assertThat(outdated.isOutdated()).isTrue();
  }

  @Test
  void readsHowEarlierKitsStoredAnOutdatedPlan() throws IOException {
    String stored = "this mark is that of an earlier plan; runs for the new one are missing";
    Files.writeString(file, Files.readString(file).replace("One sentence.", stored));
    assertThat(SubmissionResult.read(folder).isOutdated()).isTrue();
  }

  @Test
  void leavesNoTemporaryFiles() throws IOException {
    try (Stream<Path> left = Files.list(folder)) {
      assertThat(left).containsOnly(file, folder.resolve(GeneratedFolder.CHECKSUMS));
    }
  }

  @Test
  void aFailedWriteChangesNothing() throws IOException {
    byte[] before = Files.readAllBytes(file);
    Path inTheWay = out.resolve("bob").resolve(SubmissionResult.NAME);
    Files.createDirectories(inTheWay.resolve("a folder that is not empty"));
    assertThatExceptionOfType(UsageException.class)
        .isThrownBy(() -> result("bob").write(out.resolve("bob")));
    assertThat(Files.readAllBytes(file)).isEqualTo(before);
    try (Stream<Path> left = Files.list(out.resolve("bob"))) {
      assertThat(left).containsOnly(inTheWay, inTheWay.resolveSibling(GeneratedFolder.CHECKSUMS));
    }
  }

  /** Each row has the original text and its replacement. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "id": "ada",        |
          "passed": 97        | "passed": 101
          "passed": 97        | "passed": 9.7
          "passed": 97        | "passed": -1
          "passed": 97        | "passed": 99
          "points": 12.5      | "points": null
          "points": 12.5      | "points": 101
          "points": 12.5      | "points": "12.5"
          "status": "GRADED"  | "status": "REVIEW"
          "status": "GRADED"  | "status": "FINE"
          "isolation": "box"  | "isolation": "BOX"
          "runs": 2200        | "runs": 2200, "more": 1
          "plan": {           | "plan": [], "plan2": {
          """)
  void reportsInvalidFields(String original, String replacement) throws IOException {
    String text = Files.readString(file);
    assertThat(text).contains(original);
    Files.writeString(file, text.replace(original, replacement == null ? "" : replacement));
    assertError(UnknownFormatException.class, original + " -> " + replacement);
  }

  @ParameterizedTest
  @CsvSource({"'\"id\": \"ada\"', '\"id\": \"eve\"'", "12.5, NaN"})
  void reportsCorruptOrMisplacedResults(String original, String replacement) throws IOException {
    Files.writeString(file, Files.readString(file).replace(original, replacement));
    assertError(BrokenFileException.class, original + " -> " + replacement);
  }

  /** The format is checked first, so the rest of the file may be anything. */
  @Test
  void rejectsANewerFormat() throws IOException {
    Files.writeString(file, "{\"result\": {}, \"format\": 3}");
    assertError(UnknownFormatException.class, "format 3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "1.5", "1e99", "\"1\"", "null", "[1]"})
  void aMalformedFormatNumberIsNotBlamedOnANewerKit(String number) throws IOException {
    Files.writeString(file, "{\"result\": {}, \"format\": " + number + "}");
    assertError(UnknownFormatException.class, "format " + number);
  }

  @Test
  void defaultsToFormat1() throws IOException {
    SubmissionResult before = SubmissionResult.read(folder);
    Files.writeString(file, Files.readString(file).replace("\"format\": 1,", ""));
    assertThat(SubmissionResult.read(folder)).isEqualTo(before);
  }

  @Test
  void acceptsWindowsLineEndings() throws IOException {
    SubmissionResult before = SubmissionResult.read(folder);
    Files.writeString(file, "\uFEFF" + Files.readString(file).strip().replace("\n", "\r\n"));
    assertThat(SubmissionResult.read(folder)).isEqualTo(before);
  }

  @Test
  void detectsTruncationAtAnyLength() throws IOException {
    byte[] whole = Files.readAllBytes(file);
    // The last byte is the newline, which is optional.
    for (int length = 0; length < whole.length - 1; length++) {
      Files.write(file, Arrays.copyOf(whole, length));
      assertError(BrokenFileException.class, "truncated");
    }
  }

  @Test
  void rejectsInvalidUtf8() throws IOException {
    Files.write(
        file, Files.readString(file).replace("ada", "ä").getBytes(StandardCharsets.ISO_8859_1));
    assertError(BrokenFileException.class, "Latin-1");
  }

  @Test
  void reportsAMissingFile() throws IOException {
    Files.delete(file);
    assertError(BrokenFileException.class, "no file");
  }

  private void assertError(Class<? extends IOException> type, String key) {
    Throwable thrown = catchThrowable(() -> SubmissionResult.read(folder));
    assertThat(thrown).isInstanceOf(type).message().startsWith(file.toString()).hasLineCount(1);
    WORDING.assertMatches(key, String.valueOf(thrown.getMessage()).replace(out + "/", ""));
  }

  @Test
  void ignoresReplaysOfAnotherVersionOfTheSubmission() throws IOException {
    SubmissionResult result = SubmissionResult.read(folder);
    assertThat(ReplaysFile.read(folder, result)).isEqualTo(ReplaysFile.NONE);
    var line = new ReplaysFile.Replay("TestBasic4A", 17, ReplaysFile.SeedSource.PUBLIC, "make ...");
    new ReplaysFile("5a5a", List.of(line)).write(folder);
    assertThat(ReplaysFile.read(folder, result).replayFor("TestBasic4A", failure(2, 17)))
        .contains(line);
    assertThat(ReplaysFile.read(folder, result).replayFor("TestBasic4A", failure(2, 18))).isEmpty();
    new ReplaysFile("other", List.of(line)).write(folder);
    assertThat(ReplaysFile.read(folder, result)).isEqualTo(ReplaysFile.NONE);
  }

  @Test
  void replaysThatWereFoundWithoutSuspectLinesAreOutdatedOnceThePlanAllowsThem()
      throws IOException {
    SubmissionResult result = SubmissionResult.read(folder);
    Path plan = folder.resolveSibling(PlanFile.NAME);
    var line = new ReplaysFile.Replay("TestBasic4A", 17, ReplaysFile.SeedSource.PUBLIC, "make ...");
    Files.writeString(plan, "{\"changes\": {\"suspectLines\": false}}");
    new ReplaysFile("5a5a", List.of(line)).write(folder);

    assertThat(ReplaysFile.read(folder, result).wasSearched("TestBasic4A", failure(2, 17)))
        .isTrue();
    Files.writeString(plan, "{}");
    assertThat(ReplaysFile.read(folder, result).wasSearched("TestBasic4A", failure(2, 17)))
        .isFalse();
  }
}
