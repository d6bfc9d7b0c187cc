package semester;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static semester.GradedClass.THROWING;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import labkit.KitVersion;
import labkit.MoreOf;
import labkit.ProjectLayout;
import labkit.Sampled;
import labkit.files.FileTree;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult;
import mutants.SolutionSources;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing that students get contains one of the course's {@link Canaries}. */
@PartOfSemester
class CanariesTest {

  @Test
  void theHandoutHasNone() throws IOException {
    assertThat(Canaries.findIn(Instructor.handout().resolve(".."))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PARTS=5", "PARTS='3 4' RAFT=src/main/java"})
  @MoreOf("theHandoutHasNone")
  void otherHandoutsHaveNone(String variables, @TempDir Path out) throws Exception {
    Instructor.run("make handout OUT=%s %s".formatted(out, variables));

    assertThat(Canaries.findIn(out)).isEmpty();
  }

  @Test
  void noResultOrReplayHasOne() throws Exception {
    assertRevealsNothing(GradedClass.get(), THROWING, "TestBasic4A");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          given |                        | raft rsm | TestBasic4A
          both  |                        | rsm      | TestBasic4A
          both  | "raft"                 | raft rsm | TestBasic4A
          own   | "raft", "rsm", "kvsrv" | shardkv  | TestStaticOneShardGroup5A
          """)
  @Sampled(oneIn = 4)
  void nothingHasOneWhateverTheKitSupplies(
      String raft, @Nullable String given, String packages, String test, @TempDir Path folder)
      throws Exception {
    Path ada = folder.resolve("submissions/ada");
    SolutionSources.writePackages(ada, StringUtils.split(packages));
    for (Path file : FileTree.files(ada)) { // this makes the supplied code throw
      Files.writeString(
          file, Files.readString(file).replace("  Codec.register(", "  java.util.List.of("));
    }
    String plan =
        """
        {"name": "course", "rules": "%s", "seeds": 1, "raft": "%s", "given": [%s],
         "isolation": "none", "audit": "none",
         "parts": [{"name": "open", "tests": [{"name": "%s", "points": 9}]},
                   {"name": "secret", "tests": [{"name": "TestSecret4A", "points": 1}]}]}
        """
            .formatted(KitVersion.ofTests(), raft, Objects.toString(given, ""), test);

    GradedClass graded = GradedClass.grade(folder, Instructor.parse(plan));
    graded.export();

    assertRevealsNothing(graded, "ada", test);
  }

  private static void assertRevealsNothing(GradedClass graded, String id, String test)
      throws Exception {
    String withPublicSeed =
        graded
            .replayCommand(id, test)
            .replaceFirst("SEED=\\d+", "SEED=1 VIS_FILE='" + graded.folder() + "/timeline.html'");
    String report = Instructor.tryToRun(withPublicSeed).text();

    assertThat(graded.feedback(id)).content().contains("Suspect lines");
    assertThat(report).contains("Codec.register", "--- FAIL").doesNotContain(Canaries.read().all());
    assertThat(graded.folder())
        .isDirectoryContaining("glob:**.html")
        .isDirectoryContaining("glob:**.zip");
    assertThat(Canaries.findIn(graded.folder())).isEmpty();
  }

  @Test
  void theTimelineForACheckOffShowsOnlyTheStudentsCode() throws Exception {
    String printed =
        Instructor.run(
            "build/grade replay '%s' %s TestScriptOverwritten4A --timeline"
                .formatted(GradedClass.get().out(), GradedClass.RIGHT));
    assertThat(printed).contains("TestScriptOverwritten4A passed; open ");

    Path page = Path.of(StringUtils.substringAfter(printed, "; open ").strip());
    String code = Files.readString(ProjectLayout.codeFileOf(page));
    byte[] packed = Base64.getDecoder().decode(StringUtils.substringBetween(code, "data: '", "'"));
    try (InputStream data = new GZIPInputStream(new ByteArrayInputStream(packed))) {
      assertThat(new String(data.readAllBytes(), StandardCharsets.UTF_8))
          .contains("rsm/Rsm.java", "\"STAGE\"")
          .doesNotContain("raft/Raft.java")
          .doesNotContain(Canaries.read().all());
    }
  }

  @Test
  void theSuppliedRaftIsNeitherStoredNorQuoted() throws Exception {
    GradedClass graded = GradedClass.get().copy("earlier-results");
    ReplaysFile replays = ReplaysFile.read(graded.out().resolve(THROWING), graded.result(THROWING));

    assertThat(FileTree.files(graded.out())).noneMatch(file -> file.endsWith("Raft.java"));
    assertThat(
            String.join("\n", requireNonNull(replays.replays().getFirst().report()).suspectLines()))
        .contains("Rsm.java:")
        .doesNotContain("Raft.java:", "Journal.java:");
    assertThat(graded.feedback(THROWING))
        .content()
        .contains("Suspect lines")
        .doesNotContain("not implemented");

    // Version 1.5.0 may have stored quotations from it.
    for (Path file : FileTree.files(graded.out())) {
      if (file.endsWith("grading.json") || file.endsWith(SubmissionResult.NAME)) {
        Instructor.edit(file, '"' + KitVersion.number() + '"', "\"1.5.0\"");
        new GraderFiles(Objects.requireNonNull(file.getParent())).record(file);
      }
    }
    Instructor.tryToRun("build/grade merge '%s'".formatted(graded.out()));
    assertThat(graded.feedback(THROWING))
        .content()
        .contains("make ")
        .doesNotContain("Suspect lines");
  }

  @Test
  void anAutogradersSecretsArePrivateFilesThatGitIgnores() throws Exception {
    Path exports = Autograders.exports();

    // This also shows that the search finds canaries, even in archives.
    assertThat(Canaries.findIn(exports))
        .contains("gradescope.zip", "prairielearn/tests/plan.json.key")
        .allMatch(name -> name.matches("key|gradescope.*|prairielearn(.zip|/tests/.*)"));
    assertThat(
            Instructor.run(
                "cd '%s' && git init -q && git ls-files -o --exclude-standard".formatted(exports)))
        .isEqualTo(".gitignore\nplan.json\n");
  }
}
