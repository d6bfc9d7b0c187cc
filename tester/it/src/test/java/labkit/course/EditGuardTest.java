package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import labkit.course.GradeCommand.Output;
import labkit.files.FileTree;
import labkit.files.GeneratedFolder;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  void anEditedStoredPlanIsKeptUntilTheInstructorsPlanMatchesIt() throws Exception {
    edit(out.resolve("plan.json"), "\"points\": 4", "\"points\": 40");
    assertThat(merge().status()).isZero();
    assertKept(out.resolve("plan.json"), "run");

    writePlan(Files.readString(out.resolve("plan.json")));
    assertThat(execute("slurm").status()).isZero();
    writePlan(ONE_TEST);
    assertThat(execute("slurm").status()).isZero();
  }

  @Test
  void refusesAFolderThatHoldsTheSubmissions() throws Exception {
    Output output = run(submissions);
    assertThat(output.status()).isEqualTo(2);
    assertThat(FileTree.files(submissions)).hasSize(1);
  }

  @Test
  void keepsACopyOfWhatItCannotVerifyInAnEarlierKitsFolder() throws Exception {
    Files.delete(out.resolve(GeneratedFolder.CHECKSUMS));
    Files.delete(out.resolve("ada").resolve(GeneratedFolder.CHECKSUMS));
    Files.writeString(out.resolve("ada/feedback/index.html"), "Well done");

    assertThat(merge().status()).isZero();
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
    Files.delete(out.resolve("ada/intake.json"));
    Path file =
        Files.writeString(FileTree.withParents(out.resolve("ada/src/raft/Raft.java")), "package r");
    run();
    assertThat(file).hasSameTextualContentAs(submissions.resolve("ada/raft/Raft.java"));
  }

  @Test
  void acceptsAResubmissionAfterCompilingWasInterrupted() throws Exception {
    assertThat(execute("slurm").status()).isZero(); // marks the row as pending
    Files.delete(out.resolve("ada/about.json"));
    // This folder makes the run fail after it has stored the sources.
    Path obstacle = Files.createDirectory(out.resolve("ada/about.json"));
    assertThat(run().status()).isEqualTo(3);
    assertThat(out.resolve("ada/src/raft/Raft.java")).exists();
    Files.delete(obstacle);

    Path upload = Files.writeString(submissions.resolve("ada/raft/Raft.java"), "package raft; ?");
    run();
    assertThat(out.resolve("ada/src/raft/Raft.java")).hasSameTextualContentAs(upload);
  }

  @Test
  void restoresASourceFileThatWasMovedAway() throws Exception {
    Path upload = submitStubs("ada", "raft").resolve("raft/Raft.java");
    assertThat(run().status()).isZero();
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
