package labkit.course.copies;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.course.reports.ClassReport;
import labkit.course.results.ClassResults;
import labkit.course.uploads.SubmissionReader;
import labkit.files.FileTree;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.Samples;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.TestArchives;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopiesTest {

  private static final String RAFT = "package raft; class Raft { String s = \"a // b\"; }";

  private final Path out;
  private final TestList testList;
  private final Plan plan;

  CopiesTest(@TempDir Path out) throws IOException {
    this.out = out;
    testList = TestList.read(CURRENT);
    plan = DefaultPlan.of(testList, List.of("3A", "4A"), 1);
    PlanFile.write(out.resolve(PlanFile.NAME), plan);
  }

  /** Stores a solution's files as the grader would, and returns their folder. */
  private Path submit(String id, Path solution) throws IOException {
    TestArchives.put(
        out.resolve(id), "src", SubmissionReader.readOne(solution, plan.labs(testList)).files());
    Samples.result(id).write(out.resolve(id));
    return out.resolve(id).resolve("src");
  }

  private void submitRaft(String id, byte[] code) throws IOException {
    Files.write(submit(id, CURRENT.skeletons()).resolve("raft/Raft.java"), code);
  }

  private List<Copies> copies() throws IOException {
    return Copies.find(ClassResults.read(out), testList);
  }

  @Test
  void theClassReportFoldsALongListOfCopies() throws IOException {
    for (int i = 0; i < 6; i++) {
      submitRaft("s" + i, TestArchives.bytes(RAFT));
    }

    ClassReport.write(ClassResults.read(out), testList, List.of());

    assertThat(Files.readString(out.resolve(ClassReport.NAME)))
        .containsSubsequence("id=\"copies\"", "6 submissions</summary>", "id=\"tests\"");
  }

  @Test
  void ignoresCommentsLayoutAndStarterCode() throws IOException {
    submitRaft("ada", RAFT.getBytes(UTF_8));
    submitRaft("bob", ("\uFEFF/* mine */" + RAFT.replace("; ", "; // é\r\n\t")).getBytes(UTF_16LE));
    submitRaft("cyd", RAFT.replace("// b", "// c").getBytes(UTF_8));
    submit("idle1", CURRENT.skeletons());
    submit("idle2", CURRENT.skeletons());
    assertThat(copies()).containsExactly(new Copies("", List.of("raft"), List.of("ada", "bob")));

    ClassReport.write(ClassResults.read(out), testList, List.of());
    String report = Files.readString(out.resolve(ClassReport.NAME));
    assertThat(StringUtils.substringBetween(report, "id=\"copies\"", "</section>"))
        .contains(">ada<", ">bob<")
        .doesNotContain("cyd", "idle");
    assertThat(out.resolve("ada/feedback/index.html")).content().doesNotContain("bob");
  }

  @Test
  void findsTheKitsSolutionsEvenBesideOtherFiles() throws IOException {
    Files.writeString(
        submit("ada", CURRENT.mainSources()).resolve("raft/Mine.java"), "class Mine {}");
    submit("bob", Path.of("src/test/fixtures/monitors"));
    assertThat(copies())
        .containsExactly(
            new Copies("src/main/java", List.of("kvraft", "raft", "rsm"), List.of("ada")),
            new Copies(
                "src/test/fixtures/monitors", List.of("kvraft", "raft", "rsm"), List.of("bob")));
  }

  @Test
  void findsAnEarlierReleasesReference(@TempDir Path solution) throws IOException {
    Path archive = Path.of("tester/grading/src/test/resources/raft-81d483d.zip");
    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      FileTree.copy(zip.getPath("/"), solution);
    }
    submit("ada", solution);

    assertThat(copies())
        .containsExactly(new Copies("commit 81d483d", List.of("raft"), List.of("ada")));
  }

  @Test
  void ignoresGivenPackages() throws IOException {
    PlanFile.write(out.resolve(PlanFile.NAME), plan.withGivenPackages(List.of("rsm", "kvraft")));
    submit("ada", CURRENT.mainSources());
    assertThat(copies())
        .containsExactly(new Copies("src/main/java", List.of("raft"), List.of("ada")));
  }
}
