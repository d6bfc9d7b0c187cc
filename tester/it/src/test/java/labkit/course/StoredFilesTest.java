package labkit.course;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import labkit.course.GradeCommand.Output;
import labkit.grader.ScriptedMachine;
import labkit.grader.grades.Samples;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No command changes files that this version of the kit does not understand. */
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
@Tag("long")
class StoredFilesTest {

  @TempDir private Path folder;

  private Path out;
  private Path submissions;
  private String plan;
  private String key;

  /** Stores results for one submission that passed both seeds of its only test. */
  @BeforeEach
  void grade() throws Exception {
    out = folder.resolve("out");
    submissions = folder.resolve("class");
    Files.createDirectories(submissions.resolve("ada/raft"));
    Files.writeString(submissions.resolve("ada/raft/Raft.java"), "package raft; class Raft {}");
    Path planFile = folder.resolve("plan.json");
    plan = planFile.toString();
    key = folder.resolve("plan.json.key").toString();
    Files.writeString(
        planFile,
        Samples.forTheseTests(
            """
            {"name": "small", "seeds": 2, "isolation": "none", "audit": "none", "parts": [
              {"name": "3A", "tests": [{"name": "TestReElection3A", "points": 4}]}]}
            """));
    assertThat(
            errorsAndStatus(
                "run", "--submissions=" + submissions, "--plan=" + plan, "--out=" + out))
        .endsWith("status 0");
  }

  private static String errorsAndStatus(String... arguments) throws Exception {
    Output output = GradeCommand.runInProcess(new ScriptedMachine(), arguments);
    return output.err() + "status " + output.status();
  }

  private Map<String, String> files() throws IOException {
    Map<String, String> texts = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        texts.put(file.toString(), Files.readString(file, ISO_8859_1));
      }
    }
    return texts;
  }

  private Path file(String name) throws IOException {
    if (!name.equals("journal")) {
      return out.resolve(name);
    }
    try (Stream<Path> files = Files.list(out.resolve("ada"))) {
      return files.filter(file -> file.toString().endsWith(".jsonl")).findFirst().orElseThrow();
    }
  }

  @Test
  void aMistypedKeyFileIsNotCreated() throws Exception {
    Map<String, String> before = files();

    assertThat(errorsAndStatus("reveal", out.toString(), "--key", key + "x"))
        .contains(key + "x")
        .endsWith("status 2");

    assertThat(files()).isEqualTo(before);
  }

  private List<String[]> commands() {
    String all = out.toString();
    return List.of(
        new String[] {"merge", all},
        new String[] {"export", "csv", all},
        new String[] {"export", "junit", all},
        new String[] {"diff", all, all},
        new String[] {"reveal", all, "--key", key},
        new String[] {"replay", all, "ada", "TestReElection3A", "1", "--key", key},
        new String[] {"run", "--submissions", "" + submissions, "--plan", plan, "--out", all},
        new String[] {"slurm", "--submissions", "" + submissions, "--plan", plan, "--out", all});
  }

  @ParameterizedTest
  @CsvSource({
    "plan.json,       ' '",
    "grading.json,    ' '",
    "ada/intake.json, ' '",
    "ada/result.json, ' '",
    "journal,         ', line 1 '"
  })
  void noCommandChangesAFileInANewerFormat(String name, String problem) throws Exception {
    Path file = file(name);
    String text = Files.readString(file);
    assertThat(text).containsPattern("\"format\": ?1,");
    Files.writeString(file, text.replaceFirst("(\"format\": ?)1,", "$19,"));
    Map<String, String> before = files();

    for (String[] command : commands()) {
      if (name.equals("journal") && command[0].equals("diff")) {
        continue; // it uses only the results
      }
      assertThat(errorsAndStatus(command))
          .as(command[0])
          .startsWith(file + problem)
          .contains("format 9")
          .endsWith("\nstatus 2")
          .hasLineCount(2);
      assertThat(files()).as(command[0]).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "grading.json,    kit,       kitHash,  kit is missing",
    "ada/intake.json, GRADED,    LATE,     'status must be one of '",
    "ada/result.json, GRADED,    APPEALED, 'status must be one of '",
    "ada/result.json, NOT_RUN,   LATER,    'audit.verdict must be one of '",
    "ada/result.json, '\"none\"',  '\"vm\"', 'isolation must be one of [box, none, uid], not \"vm\"'"
  })
  void reportsUnknownValuesAndChangesNothing(
      String name, String original, String replacement, String problem) throws Exception {
    Path file = file(name);
    Files.writeString(file, Files.readString(file).replace(original, replacement));
    Map<String, String> before = files();

    for (String[] command : commands()) {
      assertThat(errorsAndStatus(command))
          .as(command[0])
          .startsWith(file + ": " + problem)
          .endsWith("\nstatus 2")
          .hasLineCount(2);
      assertThat(files()).as(command[0]).isEqualTo(before);
    }
  }

  /** The checksum is valid, so the line is unsupported rather than corrupt. */
  @Test
  void anUnknownOutcomeKeepsTheGrade() throws Exception {
    Path journal = file("journal");
    List<String> lines = Files.readAllLines(journal);
    String run = lines.get(1).replaceFirst(".*\"run\":(.*)}", "$1").replace("PASSED", "PAUSED");
    String line = "{\"check\":\"%s\",\"run\":%s}".formatted(ShortHash.of(run), run);
    Files.write(journal, List.of(lines.getFirst(), line));
    Map<String, String> before = files();

    for (String[] command : commands()) {
      if (List.of("merge", "run").contains(command[0])) {
        assertThat(errorsAndStatus(command))
            .isEqualTo(
                journal
                    + ", line 2: outcome must be one of [CRASHED, FAILED, PASSED, SKIPPED], not \"PAUSED\"\n"
                    + "status 2");
        assertThat(files()).as(command[0]).isEqualTo(before);
      }
    }
  }

  @Test
  void mergeIsIdempotent() throws Exception {
    Map<String, String> before = files();
    assertThat(errorsAndStatus("merge", out.toString())).endsWith("status 0");
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void mergeRefusesAnEditThatRepeatsAKey() throws Exception {
    Path stored = file("plan.json");
    Files.writeString(
        stored, Files.readString(stored).replace("\"points\":", "\"points\": 9, \"points\":"));
    Map<String, String> before = files();

    assertThat(errorsAndStatus("merge", out.toString()))
        .contains("duplicate key")
        .endsWith("status 2");

    assertThat(files()).isEqualTo(before);
  }

  @Test
  void aCorruptLineIsReportedAndCountsAsAMissingRun() throws Exception {
    Path journal = file("journal");
    Files.writeString(journal, Files.readString(journal).replace("PASSED", "PAUSED"));

    assertThat(errorsAndStatus("merge", out.toString()))
        .containsSubsequence("ada: ", "line 1 ", "outcome", "[CRASHED, FAILED, PASSED, SKIPPED]")
        .endsWith("status 3");
    assertThat(SubmissionResult.read(out.resolve("ada")).status()).isEqualTo(Status.INCOMPLETE);
  }
}
