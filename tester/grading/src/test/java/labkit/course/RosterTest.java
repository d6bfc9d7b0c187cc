package labkit.course;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import labkit.ProjectLayout;
import labkit.course.intake.Batch;
import labkit.course.intake.Roster;
import labkit.files.FileTree;
import labkit.grader.GoldenEntries;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.TestArchives;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Students keep their rows from one batch to the next. */
@ResourceLock(Resources.SYSTEM_ERR)
class RosterTest {

  private static final GoldenEntries WORDING = new GoldenEntries("identity-notes");

  private static final String ATTEMPT = "_attempt_2026-11-02-10-11-12_lab3.zip";

  @TempDir private Path folder;

  private Gradebook gradebook;
  private int day;

  @BeforeEach
  void createGradebook() throws IOException {
    gradebook = new Gradebook(folder.resolve("out"), TestList.read(ProjectLayout.CURRENT));
  }

  @Test
  void aLateStudentWithASimilarUsernameGetsTheirOwnRow() throws IOException {
    gradebook.grade(export("class", Map.of("Lab3_j_doe" + ATTEMPT, 9)));

    assertThat(gradebook.grade(export("late", Map.of("Lab3_m_doe" + ATTEMPT, 1)))).isEmpty();

    assertThat(gradebook.points()).containsOnly(entry("j_doe", 9), entry("m_doe", 1));
  }

  @ParameterizedTest
  @CsvSource({
    "ada.zip, ada/Raft.java, ada",
    "doejane_10101_67890_lab3.zip, doejane_LATE_10101_70000_lab3-1.zip, doejane_10101",
    "doejane_10101_67890_jane.zip, doejane_10101_70000_jane-1.zip, doejane_10101",
    "doejane_10101_67890_lab3.zip, doejane_10101.zip, doejane_10101",
    "Participant_7_assignsubmission_file_a.zip, Doe Jane_7_assignsubmission_file_a.zip, Participant_7",
    "Lab3_j_doe" + ATTEMPT + ", Lab3 extension_j_doe" + ATTEMPT + ", j_doe",
  })
  void aResubmissionReplacesTheGradeWithAWarning(String first, String second, String row)
      throws IOException {
    Path original = export("class", Map.of(first, 9));
    gradebook.grade(original);
    assertThat(gradebook.grade(original)).isEmpty();

    assertThat(gradebook.grade(export("late", Map.of(second, 1))))
        .singleElement()
        .asString()
        .startsWith(row + ": ")
        .contains("9 of 100", first);

    assertThat(gradebook.points()).containsOnly(entry(row, 1));
  }

  @ParameterizedTest
  @CsvSource({
    "section1/alex.zip, section2/alex.zip",
    "cs_4410_1001_lab4.zip, cs_4410_1002_lab4.zip",
  })
  void uploadsThatMayBeFromTwoStudentsNeedReview(String first, String second) throws IOException {
    Path batch = folder.resolve("class");
    int time = 0;
    for (String name : List.of(first, second)) {
      int later = ++time;
      Map<String, byte[]> files = Map.of("raft/Raft.java", Gradebook.solutionWorth(later));
      TestArchives.put(batch, name, TestArchives.zip(files, _ -> later));
    }

    gradebook.grade(batch);

    assertThat(gradebook.points().values()).containsExactly(Gradebook.IN_REVIEW);
  }

  /** Gradescope numbers submissions, not students. */
  @Test
  void aGradescopeResubmissionKeepsItsRow() throws IOException {
    for (int number : List.of(1, 2)) {
      Path export = export("export" + number, Map.of("submission_" + number + "/a.zip", number));
      String metadata = "submission_" + number + ": {submitters: [{name: Ann, sid: 17}]}";
      TestArchives.put(export, "submission_metadata.yml", TestArchives.bytes(metadata));
      gradebook.grade(export);
    }
    assertThat(gradebook.points()).containsOnly(entry("Ann_1", 2));
  }

  @Test
  @Tag("golden")
  void pointsOutWhatNamesCannotSettle() throws IOException {
    gradebook.grade(export("class", Map.of("ada.zip", 9, "Bob.zip", 8, "doe_10101_678_a.zip", 7)));
    List<String> notes =
        gradebook.grade(
            export("late", Map.of("ada.zip", 1, "bob.zip", 2, "roe_10101_679_a.zip", 3)));

    WORDING.assertMatches("a late batch", String.join("\n", notes).replace(folder + "/", ""));
    assertThat(gradebook.points()).hasSize(5);
  }

  @Test
  void avoidsAFolderThatACaseInsensitiveFileSystemWouldShare() throws IOException {
    Roster roster =
        new Roster(Map.of("Ada", new Owner("Ada", "")), Map.of(), String.CASE_INSENSITIVE_ORDER);
    Path export = export("class.zip", Map.of("Ada.zip", 1, "ada.zip", 2));

    try (Batch batch = new Batch(ProjectLayout.CURRENT, export)) {
      assertThat(roster.assign(batch).keySet())
          .satisfiesExactly(
              row -> assertThat(row).isEqualTo("Ada"), row -> assertThat(row).startsWith("ada-"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Participant, Group A, group 11",
    "Doe Jane, Arbeitsgruppe 3, group 11",
    "Doe Jane, The Rafters, 11",
    "Participant, Rafters, 11",
  })
  void aMoodleGroupDoesNotReplaceTheParticipantWithItsNumber(
      String person, String group, String number) throws IOException {
    String suffix = "_11_assignsubmission_file/lab3.zip";
    gradebook.grade(export("class", Map.of(person + suffix, 9)));
    Path groups = export("groups", Map.of(group + suffix, 1));
    gradebook.grade(groups);

    assertThat(gradebook.points().values()).containsExactlyInAnyOrder(9, 1);
    assertThat(Gradebook.read(groups).getFirst().students())
        .containsExactly(new Student(group, number, "", group + "_11_assignsubmission_file"));
    assertThat(Gradebook.read(export("both", Map.of(person + suffix, 9, group + suffix, 1))))
        .hasSize(2);
  }

  @Test
  void regradingTheClassKeepsAResubmissionUntilItIsReplaced() throws IOException {
    Path original = export("class", Map.of("ada.zip", 1));
    gradebook.grade(original);
    gradebook.grade(export("late", Map.of("ada.zip", 9)));

    assertThat(gradebook.grade(original))
        .singleElement()
        .asString()
        .endsWith("--only ada --replace");
    assertThat(gradebook.points()).containsOnly(entry("ada", 9));

    gradebook.grade(original, /* replacesEarlier= */ true);
    assertThat(gradebook.grade(original)).isEmpty();
    assertThat(gradebook.points()).containsOnly(entry("ada", 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"late", "submissions.zip"})
  void reusingAPathKeepsTheFilesThatItHeldBefore(String path) throws IOException {
    byte[] project =
        TestArchives.zip(
            Map.of(
                "raft/Raft.java", Gradebook.solutionWorth(1),
                "raft/Log.java", TestArchives.bytes("package raft; class Log {}")));
    gradebook.grade(touch(TestArchives.put(folder, path, Map.of("ada_101_9001_a.zip", project))));
    FileTree.delete(folder.resolve(path));
    byte[] correction = TestArchives.bytes("package raft; class Raft { Log log; } // 9");
    FileTree.delete(folder.resolve("out/ada_101/src"));

    gradebook.grade(
        touch(TestArchives.put(folder, path, Map.of("ada_101_9002_Raft.java", correction))));

    assertThat(gradebook.points()).containsOnly(entry("ada_101", 9));
    assertThat(folder.resolve("out/ada_101/src/raft/Log.java")).exists();
  }

  @ParameterizedTest
  @CsvSource({
    "ada_101_9001_lab3.zip, ada_101_9002_lab3-1.zip, 9",
    "ada.zip, ada.zip, " + Gradebook.IN_REVIEW,
  })
  void anOldExportAtTheSamePathNeverUndoesAResubmission(String first, String second, int points)
      throws IOException {
    gradebook.grade(export("submissions.zip", Map.of(first, 1)));
    gradebook.grade(export("submissions.zip", Map.of(second, 9)));
    assertThat(gradebook.points().values()).containsExactly(9);

    Path old = export("submissions.zip", Map.of(first, 1));
    for (int repeat = 0; repeat < 2; repeat++) {
      gradebook.grade(old);
      assertThat(gradebook.points().values()).containsExactly(points);
    }
  }

  @Test
  void studentsWhoseFileNamesOnlyResembleCanvassAreNotMerged() throws IOException {
    gradebook.grade(
        export("class", Map.of("fall_2026_123456_ada.zip", 1, "fall_2026_123457_bob.zip", 9)));

    assertThat(gradebook.points().values()).containsExactly(Gradebook.IN_REVIEW);
  }

  @ParameterizedTest
  @CsvSource({
    "team_101_4001_ada.zip, team_101_4002_bob.zip",
    "team_101_4001_770123.zip, team_101_4002_770456.zip",
    "team_101_4001_ada/raft/Raft.java, team_101_4002_bob/raft/Raft.java",
  })
  void twoPeopleUnderOneCanvasIdNeedReviewInOneBatchOrTwo(String one, String other)
      throws IOException {
    gradebook.grade(export("class", Map.of(one, 9, other, 1)));
    assertThat(gradebook.points().values()).containsExactly(Gradebook.IN_REVIEW);

    FileTree.delete(folder.resolve("out"));
    gradebook.grade(export("first", Map.of(one, 9)));
    gradebook.grade(export("second", Map.of(other, 1)));
    assertThat(gradebook.points().values()).containsExactly(Gradebook.IN_REVIEW);
  }

  @Test
  void aLinkToAStudentsFolderNeedsReview() throws IOException {
    Path export = export("class", Map.of("ada.zip", 1));
    Files.createSymbolicLink(export.resolve("bob"), export("late", Map.of("raft/Raft.java", 9)));

    gradebook.grade(export);

    assertThat(gradebook.points()).containsEntry("bob", Gradebook.IN_REVIEW);
  }

  @ParameterizedTest
  @CsvSource({
    "ada.zip, ada.zip, ada, true, 9",
    "ada.zip, ada.zip, ada, false, " + Gradebook.IN_REVIEW,
    "ada_101_9001_lab3.zip, ada_101_9002_lab3.zip, ada_101, false, 9",
  })
  void theFirstExportDoesNotUndoAResubmissionThatWasGradedElsewhere(
      String first, String second, String row, boolean wasGradedHere, int points)
      throws IOException {
    Path original = export("class", Map.of(first, 1));
    if (wasGradedHere) {
      gradebook.grade(original);
    }
    Path elsewhere = folder.resolve("elsewhere");
    new Gradebook(elsewhere, GradedCourse.TESTS).grade(export("late", Map.of(second, 9)));
    FileTree.copy(
        elsewhere.resolve(row),
        folder.resolve("out").resolve(row),
        StandardCopyOption.REPLACE_EXISTING);

    for (int repeat = 0; repeat < 2; repeat++) {
      gradebook.grade(original);
      assertThat(gradebook.points()).containsOnly(entry(row, points));
    }
  }

  @Test
  void removingAnUploadSettlesAReview() throws IOException {
    Path export = export("class", Map.of("ada.zip", 1, "ada/Raft.java", 9));
    gradebook.grade(export);
    assertThat(gradebook.points()).containsOnly(entry("ada", Gradebook.IN_REVIEW));

    Files.delete(export.resolve("ada.zip"));
    gradebook.grade(export);
    assertThat(gradebook.points()).containsOnly(entry("ada", 9));
  }

  @Test
  void gradesWhatWasPulledIntoARenamedFolderOfClones() throws IOException {
    Path clones = export("clones", Map.of("ada/raft/Raft.java", 1));
    gradebook.grade(clones);
    Path renamed = Files.move(clones, folder.resolve("lab3"));
    touch(Files.write(renamed.resolve("ada/raft/Raft.java"), Gradebook.solutionWorth(9)));

    gradebook.grade(renamed);
    assertThat(gradebook.points()).containsOnly(entry("ada", 9));
  }

  @Test
  void anOldExportNeverUndoesAResubmission() throws IOException {
    Map<String, Integer> first = Map.of("ada/raft/Raft.java", 1);
    Path original = export("class", first);
    gradebook.grade(original);
    gradebook.grade(export("late", Map.of("ada/raft/Raft.java", 9)));

    Path moved = Files.move(original, folder.resolve("moved"));
    gradebook.grade(moved);
    assertThat(gradebook.points()).containsOnly(entry("ada", 9));

    gradebook.grade(touch(moved));
    assertThat(gradebook.points()).containsOnly(entry("ada", 9));

    gradebook.grade(export("copy", first));
    assertThat(gradebook.points()).containsOnly(entry("ada", Gradebook.IN_REVIEW));
  }

  @Test
  void noBatchRemovesAStudentEvenAfterThePlanChanges() throws IOException {
    Path original = export("class", Map.of("ada.zip", 1, "bob.zip", 2, "cy.zip", 3));
    gradebook.grade(original);
    gradebook.grade(export("late", Map.of("zed.zip", 9)));
    Files.delete(original.resolve("cy.zip"));

    gradebook.grade(original);
    gradebook.useSeeds(2);
    gradebook.grade(export("final", Map.of("ada.zip", 1, "bob.zip", 2)));

    assertThat(gradebook.points()).containsOnlyKeys("ada", "bob", "cy", "zed");
  }

  @ParameterizedTest
  @CsvSource({
    "Lab3_j_doe" + ATTEMPT + ", doe, j_doe",
    "Lab3_j_doe" + ATTEMPT + ", doe-a6b31bcf, j_doe",
    "doe_123_500001_65840_lab3.zip, doe_123_500001, doe_123",
  })
  void aWaiverUnderAFormerIdWithholdsTheGrade(String upload, String formerId, String id)
      throws IOException {
    Path export = export("class", Map.of(upload, 9, "ada.zip", 1));
    List<String> waiver = List.of("TestReElection3A");
    gradebook.allow(Map.of(formerId, waiver));
    gradebook.grade(export);
    assertThat(gradebook.points()).containsOnly(entry(id, Gradebook.IN_REVIEW), entry("ada", 1));

    gradebook.allow(Map.of(formerId, waiver, id, List.of()));
    gradebook.grade(export);
    assertThat(gradebook.points()).containsEntry(id, 9);
  }

  @Test
  void adoptsARowThatWasCopiedFromAnotherMachine() throws IOException {
    Path export = export("class", Map.of("Lab3_j_doe" + ATTEMPT, 9));
    gradebook.store("j_doe", Gradebook.read(export).getFirst());

    assertThat(gradebook.grade(export)).isEmpty();
    assertThat(gradebook.points()).containsOnly(entry("j_doe", 9));
  }

  // ---- Helpers

  /** Writes a folder or zip of uploads, each with a solution that is worth the given points. */
  private Path export(String name, Map<String, Integer> pointsByUpload) throws IOException {
    Map<String, byte[]> files = new HashMap<>();
    for (Map.Entry<String, Integer> upload : pointsByUpload.entrySet()) {
      byte[] solution = Gradebook.solutionWorth(upload.getValue());
      boolean isZip = upload.getKey().endsWith(".zip");
      files.put(
          upload.getKey(), isZip ? TestArchives.zip(Map.of("raft/Raft.java", solution)) : solution);
    }
    Path export = TestArchives.put(folder, name, files);
    return touch(export);
  }

  /** Makes a file or folder the newest one, however coarse the file system's clock is. */
  private Path touch(Path path) throws IOException {
    TestArchives.setTimes(path, FileTime.from(++day, TimeUnit.DAYS));
    return path;
  }
}
