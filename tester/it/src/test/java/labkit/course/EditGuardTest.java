package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import labkit.course.GradeCommand.Output;
import labkit.files.FileTree;
import labkit.files.GeneratedFolder;
import labkit.sandbox.Sandboxes;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import released.Release;

/** No command replaces or deletes a file that a person has added or edited. */
@Tag("long")
class EditGuardTest extends StoredResultsTestBase {

  @ParameterizedTest
  @CsvSource({
    "grades.csv, run merge csv reveal slurm",
    "students.csv, run merge csv",
    "report.html, run merge reveal",
    "grades-excel.csv, excel",
    "ada/exports/junit.xml, junit",
    "ada/feedback/index.html, run merge reveal",
    "ada/result.json, run merge",
    "ada/src/raft/Raft.java, run",
    ".slurm/submit.sh, slurm"
  })
  void refusesToReplaceAnEditedFile(String name, String commands) throws Exception {
    Path file = FileTree.withParents(out.resolve(name));
    Files.writeString(file, " \n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    for (String command : StringUtils.split(commands)) {
      assertKept(file, command);
    }
  }

  @Test
  void anEditToThePlansCopyMovesToThePlanUnlessBothWereEdited() throws Exception {
    edit(out.resolve("plan.json"), "\"points\": 4", "\"points\": 40");
    assertThat(merge().status()).isZero();
    assertThat(Path.of(planFile)).content().contains("\"points\": 40");
    assertThat(Path.of(planFile + ".bak")).hasContent(ONE_TEST);

    edit(out.resolve("plan.json"), "\"points\": 40", "\"points\": 50");
    edit(Path.of(planFile), "\"points\": 40", "\"points\": 60");
    for (String command : List.of("run", "merge", "csv")) {
      assertKept(out.resolve("plan.json"), command);
    }
    writePlan(Files.readString(out.resolve("plan.json")));
    assertThat(run().status()).isZero();
    assertThat(result("ada").points()).hasValue(50);
  }

  @Test
  void refusesAFolderThatHoldsTheSubmissions() throws Exception {
    Output output = run(submissions);
    assertThat(output.status()).isEqualTo(2);
    assertThat(FileTree.files(submissions)).hasSize(2);
  }

  @Test
  void keepsACopyOfWhatItCannotVerifyInAnEarlierKitsFolder() throws Exception {
    out = folder.resolve("earlier");
    FileTree.copy(Release.named("9fb1d86").file("marks"), out);
    Files.deleteIfExists(out.resolve(GeneratedFolder.CHECKSUMS));
    Files.deleteIfExists(out.resolve("ada").resolve(GeneratedFolder.CHECKSUMS));
    Files.writeString(out.resolve("ada/feedback/index.html"), "Well done");

    assertThat(merge().status()).isOne();
    assertThat(out.resolve("ada/.earlier/index.html")).hasContent("Well done");
  }

  @Test
  void repairsADamagedResult() throws Exception {
    Files.writeString(out.resolve("ada/result.json"), "{");
    assertThat(merge().status()).isZero();
    assertThat(result("ada").points()).hasValue(4);
  }

  @Test
  void resumesAfterASourceFileWasCutShort() throws Exception {
    FileTree.delete(out.resolve("ada/classes"));
    Path file =
        Files.writeString(FileTree.withParents(out.resolve("ada/src/raft/Raft.java")), "package r");
    run();
    assertThat(file).hasSameTextualContentAs(submissions.resolve("ada/raft/Raft.java"));
  }

  @Test
  void acceptsAResubmissionAfterCompilingWasInterrupted() throws Exception {
    scripted.useTools(Sandboxes::withDyingTools);
    ScriptedUploads.write(submissions, "ada", ScriptedUploads.CORRECT, 1);
    assertThat(run().combined()).contains("Java keeps dying").endsWith("status 3");

    scripted.useTools(Sandboxes::acceptingEverything);
    ScriptedUploads.write(submissions, "ada", ScriptedUploads.CORRECT, 2);
    assertThat(run().status()).isZero();
    assertThat(out.resolve("ada/src/raft/Raft.java"))
        .hasSameTextualContentAs(submissions.resolve("ada/raft/Raft.java"));
  }

  @Test
  void restoresASourceFileThatWasMovedAway() throws Exception {
    Path upload = submissions.resolve("ada/raft/Raft.java");
    Path stored = out.resolve("ada/src/raft/Raft.java");
    Files.delete(stored);

    assertThat(run().status()).isZero();
    assertThat(stored).hasSameTextualContentAs(upload);
  }

  private void assertKept(Path file, String command) throws Exception {
    String before = Files.readString(file);
    Output output = execute(command);
    assertThat(output.err()).as(command).contains(file.toString()).hasLineCount(1);
    assertThat(output.status()).isEqualTo(2);
    assertThat(file).content().isEqualTo(before);
  }

  private Output execute(String command) throws Exception {
    return switch (command) {
      case "run" -> run();
      case "merge" -> merge();
      case "reveal" -> grade(command, out.toString(), "--key", keyFile);
      case "slurm" ->
          grade(command, "--submissions=" + submissions, "--plan=" + planFile, "--out=" + out);
      default -> grade("export", command, out.toString());
    };
  }
}
