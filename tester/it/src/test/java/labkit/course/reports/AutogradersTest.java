package labkit.course.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import labkit.Sampled;
import labkit.course.GradeCommand;
import labkit.course.reports.AutograderPackager.Assignment;
import labkit.files.FileTree;
import labkit.files.GeneratedFolder;
import labkit.packaging.ThirdPartyNotices;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks the exports for hosted autograders, and how their scripts handle each exit status of the
 * grader. {@link HostedGradingTest} runs them with the real grader.
 */
class AutogradersTest {

  /** A mock grader: records its arguments, exports a result, and exits with {@code EXIT}. */
  private static final String MOCK_GRADER =
      """
      #!/bin/sh
      printf '%s\\n' "$@" >>"$CALLS"
      if [ "$1" = export ]; then
        mkdir -p "$3/submission/exports"
        [ -n "${NO_GRADE-}" ] || echo "{\\"by\\":\\"$2\\"}" >"$3/submission/exports/$2.json"
        exit 0
      fi
      ls -R "$3" >>"$CALLS"
      exit "${EXIT-0}"
      """;

  private static final String RUN_AUTOGRADER = "autograder/run_autograder";

  private static final String GRADE_SH = "grade/tests/grade.sh";
  private static final Assignment ASSIGNMENT =
      new Assignment(
          "lab4", Set.of("raft"), List.of("lab4"), 600, Visibility.AFTER_DUE_DATE, List.of());

  /** One export for each host, because each takes a second to copy and checksum the kit. */
  @TempDir private static Path exports;

  @TempDir private Path folder;

  private Path calls;

  @BeforeEach
  void writePlan() throws IOException {
    Files.writeString(folder.resolve("my plan.json"), "{\"name\":\"lab4\"}");
    Files.writeString(folder.resolve("my.key"), "secret");
    calls = folder.resolve("calls");
  }

  private Path write(AutograderPackager.Host host, Path to) throws IOException {
    AutograderPackager.write(
        host, List.of(), ASSIGNMENT, folder.resolve("my plan.json"), folder.resolve("my.key"), to);
    return to;
  }

  /** Writes an export in which the mock grader replaces the kit. */
  private Path writeWithMockGrader(AutograderPackager.Host host, Path to) throws IOException {
    Path export = exports.resolve(host.toString());
    if (Files.notExists(export)) {
      write(host, export);
    }
    Files.writeString(FileTree.withParents(kitIn(host, to).resolve("build/grade")), MOCK_GRADER);
    for (Path file : FileTree.files(export)) {
      if (!file.startsWith(kitIn(host, export))) {
        Files.copy(file, to.resolve(export.relativize(file)));
      }
    }
    return to;
  }

  private static Path kitIn(AutograderPackager.Host host, Path export) {
    return export.resolve(host == AutograderPackager.Host.PRAIRIELEARN ? "tests/kit" : "kit");
  }

  /** Runs an exported script with extra environment variables, such as {@code EXIT=3}. */
  private String run(String script, String... variables) throws Exception {
    Map<String, String> environment =
        Map.of(
            "CALLS",
            calls.toString(),
            "TMPDIR",
            folder.toString(),
            "AUTOGRADER",
            folder + "/autograder",
            "GRADE",
            folder + "/grade");
    List<String> command = new ArrayList<>(List.of("env"));
    command.addAll(List.of(variables));
    command.addAll(List.of("sh", folder.resolve(script).toString()));
    return GradeCommand.shell(environment, command.toArray(String[]::new));
  }

  /** Creates Gradescope's layout: /autograder/source, submission and results. */
  private Path setUpGradescope() throws IOException {
    Path autograder = folder.resolve("autograder");
    Path source =
        writeWithMockGrader(AutograderPackager.Host.GRADESCOPE, autograder.resolve("source"));
    Files.copy(source.resolve("run_autograder"), folder.resolve(RUN_AUTOGRADER));
    Path raft = Files.createDirectories(autograder.resolve("submission/raft"));
    Files.createDirectories(autograder.resolve("results"));
    Files.writeString(raft.resolve("$(touch x) 'Raft.java"), "");
    Files.createSymbolicLink(autograder.resolve("submission/link"), Path.of("/etc"));
    return autograder;
  }

  @ParameterizedTest
  @EnumSource
  @Sampled("(?i)prairielearn")
  void everyShippedJarHasItsLicenseInTheNotices(AutograderPackager.Host host) throws IOException {
    List<Path> libraries =
        Stream.of(Files.readString(Path.of("target", "kit.classpath")).strip().split(":"))
            .map(Path::of)
            .toList();
    Path to = folder.resolve("export");
    AutograderPackager.write(
        host, libraries, ASSIGNMENT, folder.resolve("my plan.json"), folder.resolve("my.key"), to);

    List<Path> shipped = FileTree.files(kitIn(host, to).resolve("lib"));
    assertThat(ThirdPartyNotices.write(shipped, folder))
        .as("jars that labkit/packaging/libraries.txt lacks")
        .isEmpty();
    Path notices = kitIn(host, to).resolve(ThirdPartyNotices.NAME);
    assertThat(notices).hasSameTextualContentAs(folder.resolve(ThirdPartyNotices.NAME));
    assertThat(Files.readAllLines(notices))
        .filteredOn(line -> line.startsWith("| `"))
        .hasSameSizeAs(libraries);
    assertThat(notices)
        .content()
        .contains(
            "Apache License",
            "Eclipse Public License - v 2.0",
            "hamcrest.org\n",
            "Apache Commons CSV");
  }

  @Test
  void gradescopeScriptWritesAResult() throws Exception {
    Path autograder = setUpGradescope();
    assertThat(run(RUN_AUTOGRADER)).isEqualTo("status 0");
    assertThat(autograder.resolve("results/results.json")).hasContent("{\"by\":\"gradescope\"}");
    List<String> arguments = Files.readAllLines(calls);
    assertThat(arguments)
        .startsWith("run", "--submissions")
        .contains("--isolation", "uid", "$(touch x) 'Raft.java", "link")
        .containsSequence("--time-limit", "530")
        .containsSequence("--visibility", "after_due_date")
        .doesNotContain("--public-seeds")
        .contains(autograder.resolve("source/plan.json.key").toString())
        // The symbolic link was not followed.
        .doesNotContain("passwd");
    try (Stream<Path> left = Files.list(folder)) {
      assertThat(left.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrder("my plan.json", "my.key", "calls", "autograder");
    }
  }

  @Test
  void gradescopeScriptLeavesNoResultWithoutAGrade() throws Exception {
    Path autograder = setUpGradescope();
    Path results = autograder.resolve("results/results.json");
    for (String scenario : List.of("EXIT=3", "EXIT=2", "NO_GRADE=1", "EXIT=130", "EXIT=137")) {
      Files.writeString(results, "of an earlier run");
      assertThat(run(RUN_AUTOGRADER, scenario)).endsWith("status 1");
      assertThat(results).doesNotExist();
    }
    // A refused submission still has a grade.
    assertThat(run(RUN_AUTOGRADER, "EXIT=1")).isEqualTo("status 0");
  }

  @Test
  void aGraderThatHadToBeKilledLeavesAScoreOnlyIfItHadOne() throws Exception {
    Path results = setUpGradescope().resolve("results/results.json");
    assertThat(run(RUN_AUTOGRADER, "EXIT=124")).isEqualTo("status 0");
    assertThat(results).hasContent("{\"by\":\"gradescope\"}");
    assertThat(run(RUN_AUTOGRADER, "EXIT=124", "NO_GRADE=1"))
        .contains("no grade yet")
        .endsWith("status 1");
    assertThat(results).doesNotExist();
  }

  @Test
  void prairieLearnScriptAcceptsAZipOrLooseFiles() throws Exception {
    writeWithMockGrader(AutograderPackager.Host.PRAIRIELEARN, folder.resolve("grade"));
    Path grade = folder.resolve("grade");
    Files.createDirectories(grade.resolve("student/raft"));
    assertThat(run(GRADE_SH, "EXIT=3")).isEqualTo("status 0");
    assertThat(grade.resolve("results/results.json")).hasContent("{\"by\":\"prairielearn\"}");
    assertThat(Files.readAllLines(calls)).contains("submission", "raft");
    Files.writeString(grade.resolve("student/submission.zip"), "");
    assertThat(run(GRADE_SH, "EXIT=3")).isEqualTo("status 0");
    assertThat(Files.readAllLines(calls)).contains("submission.zip");
    assertThat(run(GRADE_SH, "EXIT=2")).endsWith("status 1");
    assertThat(grade.resolve("results/results.json")).doesNotExist();
  }

  @Test
  void prairieLearnQuestionNamesItsGrader() throws IOException {
    Path question = writeWithMockGrader(AutograderPackager.Host.PRAIRIELEARN, folder.resolve("q"));
    JsonObject info =
        JsonParser.parseString(Files.readString(question.resolve("info.json"))).getAsJsonObject();
    assertThat(info.keySet()).contains("uuid", "title", "topic", "type", "gradingMethod");
    JsonObject grading = info.getAsJsonObject("externalGradingOptions");
    assertThat(grading.get("enabled").getAsBoolean()).as("older servers need it").isTrue();
    assertThat(grading.get("entrypoint").getAsString()).isEqualTo("/" + GRADE_SH);
    assertThat(grading.get("image").getAsString()).isEqualTo("eclipse-temurin:25-jdk-noble");
    assertThat(question.toFile().list())
        .as("secrets are only in tests")
        .containsOnly("info.json", "question.html", "tests", GeneratedFolder.CHECKSUMS);
    assertThat(grading.get("timeout").getAsInt()).isLessThanOrEqualTo(600);
    assertThat(new PrairieLearnQuestion(question).timeout()).hasValue(600);
    assertThat(question.resolve("question.html"))
        .content()
        .contains(" <code>raft</code>.<", "make lab4", "5 MB");
  }

  @Test
  @Tag("long")
  void prairieLearnQuestionKeepsItsUuidWhenThePlanChanges() throws IOException {
    Path one = writeWithMockGrader(AutograderPackager.Host.PRAIRIELEARN, folder.resolve("one"));
    Files.writeString(folder.resolve("my plan.json"), "{\"name\":\"lab4\", \"seeds\": 7}");
    Path other = write(AutograderPackager.Host.PRAIRIELEARN, folder.resolve("other"));
    assertThat(other.resolve("info.json")).hasSameTextualContentAs(one.resolve("info.json"));
  }

  /** Early versions derived the UUID differently, and a course may have edited its question. */
  @Test
  @Tag("long")
  void reexportKeepsThePrairieLearnQuestion() throws IOException {
    Path to = write(AutograderPackager.Host.PRAIRIELEARN, folder.resolve("q"));
    Files.writeString(to.resolve("info.json"), "{\"uuid\": \"old\", \"title\": \"Ours\"}");
    Files.writeString(to.resolve("question.html"), "ours");
    Files.writeString(to.resolve("tests/kit/stale"), "");
    Files.delete(to.resolve(GeneratedFolder.CHECKSUMS)); // early versions wrote none
    Files.writeString(folder.resolve("my plan.json"), "{\"name\":\"lab5\"}");
    write(AutograderPackager.Host.PRAIRIELEARN, to);
    assertThat(to.resolve("info.json")).hasContent("{\"uuid\": \"old\", \"title\": \"Ours\"}");
    assertThat(to.resolve("question.html")).hasContent("ours");
    assertThat(to.resolve("tests/plan.json")).hasContent("{\"name\":\"lab5\"}");
    assertThat(to.resolve("tests/kit/stale")).doesNotExist();
    assertThat(to.resolve(".earlier/kit/stale")).exists();
    Files.writeString(to.resolve("notes"), "");
    assertThatIOException()
        .isThrownBy(() -> write(AutograderPackager.Host.PRAIRIELEARN, to))
        .withMessageStartingWith(to + " ");
  }

  /** {@code nproc} counts the processors of the machine, not those that a container may use. */
  @Test
  void scriptsLetTheGraderChooseItsParallelism() throws Exception {
    setUpGradescope();
    run(RUN_AUTOGRADER);
    assertThat(Files.readAllLines(calls)).contains("run").doesNotContain("--jobs");
    Path grader =
        writeWithMockGrader(AutograderPackager.Host.PRAIRIELEARN, folder.resolve("grade"));
    assertThat(Files.readString(grader.resolve("tests/grade.sh")))
        .doesNotContain("--jobs", "nproc");
  }

  @Test
  @Tag("long")
  void zipHasExecutableScriptsAPrivateKeyAndNoStrayFiles() throws IOException {
    Path zip = folder.resolve("autograder.zip");
    AutograderPackager.zip(write(AutograderPackager.Host.GRADESCOPE, folder.resolve("g")), zip);
    try (ZipFile read = ZipFile.builder().setPath(zip).get()) {
      assertThat(read.getEntry("setup.sh").getUnixMode() & 0777).isEqualTo(0755);
      assertThat(read.getEntry("run_autograder").getUnixMode() & 0777).isEqualTo(0755);
      assertThat(read.getEntry("plan.json.key").getUnixMode() & 0777).isEqualTo(0600);
      assertThat(Collections.list(read.getEntries()))
          .extracting(ZipArchiveEntry::getName)
          .as("submissions and grades in the kit's folder are left out")
          .allMatch(
              name -> name.matches("[\\w.]+|kit/(build|src)/.*|kit/[\\w.-]+|kit/target/\\w+.jar"));
    }
  }

  @Test
  void refusesToExportIntoANonEmptyFolder() throws IOException {
    Path to = writeWithMockGrader(AutograderPackager.Host.GRADESCOPE, folder.resolve("g"));
    assertThatIOException()
        .isThrownBy(() -> write(AutograderPackager.Host.GRADESCOPE, to))
        .withMessageStartingWith(to + " ");
  }

  @Test
  @Tag("long")
  void reexportReplacesOnlyWhatItWrote() throws IOException {
    Path to = write(AutograderPackager.Host.PRAIRIELEARN, folder.resolve("q"));
    AutograderPackager.zip(to, AutograderPackager.zipOf(to));
    write(AutograderPackager.Host.PRAIRIELEARN, to);
    for (String name :
        List.of("q/Dockerfile", "q/tests/plan.json", "q/tests/kit/notes.txt", "q.zip")) {
      Path file = Files.writeString(folder.resolve(name), "mine");
      assertThatThrownBy(() -> write(AutograderPackager.Host.PRAIRIELEARN, to))
          .hasMessageContaining(file.toString());
      assertThat(file).hasContent("mine");
      Files.delete(file);
    }
  }
}
