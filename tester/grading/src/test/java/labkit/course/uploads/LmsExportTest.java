package labkit.course.uploads;

import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.course.intake.Batch;
import labkit.files.FileTree;
import labkit.grader.GoldenEntries;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.TestArchives;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An LMS export yields exactly one submission per student. */
class LmsExportTest {

  private static final GoldenEntries WORDING = new GoldenEntries("class-notes");

  private static final Map<String, byte[]> FILES =
      TestArchives.files("raft/Raft.java", "raft/Log.java = package raft; class Log {}");

  @TempDir private Path folder;

  @Test
  void readsEveryUploadStyle() throws IOException {
    SampleUploads.write(folder, FILES);
    List<Submission> all = SampleUploads.readAll(folder);
    assertThat(all)
        .allSatisfy(each -> assertThat(each.refusals()).as(each.name()).isEmpty())
        .allSatisfy(
            each -> assertThat(each.files()).as(each.name()).containsOnlyKeys(FILES.keySet()));
    assertThat(byId(Submission::name)).isEqualTo(SampleUploads.NAMES);
    assertThat(all.stream().map(Submission::hash).distinct())
        .as("one has another comment")
        .hasSize(2);
  }

  @Test
  void readsStudentIdsFromGradescopeMetadata() throws IOException {
    put("submission_1/raft/Raft.java");
    TestArchives.put(
        folder,
        "submission_metadata.yml",
        TestArchives.bytes(
            """
            ---
            submission_1:
              :submitters:
              - :name: Ann Lee
                :sid: '0017'
                :email: ann@example.edu
              - :name: "Zo\\xEB Roe"
                :sid:
                :email: zoe@example.edu
              :created_at: 2026-11-02 10:11:12.000000000 Z
              :history:
              - :submitters:
                - :name: Ann Lee
            """));
    assertThat(SampleUploads.readAll(folder))
        .singleElement()
        .satisfies(group -> assertThat(group.name()).isEqualTo("Ann Lee, Zoë Roe"))
        .satisfies(group ->
            assertThat(group.students())
                .containsExactly(
                    new Student("Ann Lee", "0017", "ann@example.edu"),
                    new Student("Zoë Roe", "", "zoe@example.edu")));
  }

  @Test
  @Tag("golden")
  void notesWhichFilesAreGraded() throws IOException {
    SampleUploads.write(folder, FILES);
    Map<String, List<String>> notes = byId(Submission::notes);
    for (String id : List.of("jdoe", "Roe_John_1234502", "doejane_12345", "Muller-a7842989")) {
      assertWording("note for " + id, notes.get(id));
    }
    assertThat(notes.get("ada")).isEmpty();
    assertThat(notes.get("Doe_Jane_1234501")).isEmpty();
  }

  @Test
  void readsAWholeClassFromOneZip() throws IOException {
    Map<String, byte[]> entries =
        files(
            "Doe Jane_1_assignsubmission_file_/lab3.zip",
            "李伟_2_assignsubmission_file_/raft/Raft.java",
            "Roe John_3_assignsubmission_file_lab3.zip",
            "Roe John_3_assignsubmission_file_report.pdf");
    for (Path source : List.of(TestArchives.put(folder, "CS-Lab 3-17.zip", entries), folder)) {
      assertThat(SampleUploads.readAll(source))
          .noneMatch(Submission::isRefused)
          .extracting(each -> each.id() + ": " + each.name())
          .containsExactly("Doe_Jane_1: Doe Jane", "Roe_John_3: Roe John", "student_2: 李伟");
    }
  }

  /** This must work even when the entries have plain student names and not LMS names. */
  @ParameterizedTest
  @ValueSource(strings = {"zip", "folder", "zip/Lab 3.zip"})
  void unwrapsASingleEnclosingZipOrFolder(String name) throws IOException {
    TestArchives.put(folder, "zip/Lab 3.zip", files("ada.zip", "bob/raft/Raft.java", "cyd/"));
    put("zip/names.csv");
    put("folder/lab3/ada/raft/Raft.java", "folder/lab3/bob/src/main/java/raft/Raft.java");
    assertThat(Batch.containsSeveral(CURRENT, folder.resolve(name))).isTrue();
    assertThat(ids(folder.resolve(name))).startsWith("ada", "bob");
  }

  @ParameterizedTest
  @CsvSource({
    "ada.zip, src/main/java/raft/Raft.java",
    "ada.zip, main/raft/A.java test/raft/B.java",
    "ada.zip, code/raft/Raft.java report/a.pdf",
    "ada, lab3.zip lab3-final.zip",
    "ada, raft/Raft.java notes_12345_67890_x.zip",
  })
  void doesNotMistakeOneSubmissionForAClass(String name, String paths) throws IOException {
    Path ada = TestArchives.put(folder, name, files(paths.split(" ")));
    assertThat(ids(folder)).containsExactly("ada");
    assertThat(name.endsWith(".zip") && Batch.containsSeveral(CURRENT, ada)).isFalse();
  }

  @Test
  void explainsAnArchiveThatIsNestedTooDeeply() throws IOException {
    Map<String, byte[]> nested = files("raft/Raft.java");
    for (int depth = 0; depth < 4; depth++) {
      nested = Map.of("inner.zip", TestArchives.zip(nested));
    }

    Submission submission =
        SubmissionReader.readOne(TestArchives.put(folder, "ada.zip", nested), Lab.all(CURRENT));

    assertThat(submission.refusals()).singleElement().asString().contains("nested");
  }

  @Test
  void aStudentCannotImpersonateAnother() throws IOException {
    TestArchives.put(folder, "bob.zip", TestArchives.files("ada/raft/Raft.java = package raft;"));
    put("ada.zip");
    put("Lab3_eve_attempt_2026-11-02-10-11-12_Lab3_jdoe_attempt_2027-11-02-10-11-12_lab3.zip");
    assertThat(ids(folder)).containsExactly("ada", "bob", "eve");
  }

  @ParameterizedTest
  @CsvSource({"ada, ada", "bob.zip, bob"})
  void aSubmissionIsAClassOfOne(String name, String id) throws IOException {
    put("ada/raft/Raft.java", "ada/rsm/Rsm.java", "bob.zip");
    assertThat(SampleUploads.readAll(folder.resolve(name)))
        .noneMatch(Submission::isRefused)
        .extracting(Submission::id)
        .containsExactly(id);
  }

  /** A hosted autograder grades one submission, whatever the student put in it. */
  @Test
  void neverUnwrapsAHostedSubmission() throws IOException {
    put("submission/Lab3_jdoe_attempt_2026-11-02-10-11-12_lab3.zip");
    assertThat(ids(folder)).containsExactly("submission");
  }

  @Test
  void readsACanvasGroupThatSharesOneUpload() throws IOException {
    put("doejane_10101_67890_lab3.zip", "roerich_10102_67890_lab3.zip");
    put("leeann_LATE_10103_70001_Raft.java", "leeann_LATE_10103_70002_Log.java");
    assertThat(byId(each -> List.copyOf(each.files().keySet())))
        .containsOnlyKeys("doejane_10101", "roerich_10102", "leeann_10103")
        .allSatisfy(
            (_, paths) -> assertThat(paths).isEqualTo(List.of("raft/Log.java", "raft/Raft.java")));
    assertThat(byId(Submission::notes).get("leeann_10103")).contains(Submission.LATE_NOTE);
  }

  /** Two exports may have been unpacked into the same folder. */
  @Test
  void aLateCanvasAttemptSupersedesTheEarlierOne() throws IOException {
    put("doejane_10101_67890_Raft.java", "doejane_10101_67891_Old.java");
    put("doejane_LATE_10101_70000_Raft-1.java");
    Submission jane = SampleUploads.readAll(folder).getFirst();
    assertThat(jane.files()).containsOnlyKeys("raft/Raft.java");
    assertThat(jane.notes()).contains(Submission.LATE_NOTE);
  }

  @ParameterizedTest
  @CsvSource({
    "Name: Jo (Jojo) Doe (j_doe), j_doe",
    "Naam: Jo Doe (j_doe), j_doe",
    "Name: Jo Doe (ada), 2_j_doe",
    "'', 2_j_doe",
  })
  void takesTheBlackboardUsernameFromTheReceipt(String firstLine, String id) throws IOException {
    String attempt = "Lab_2_j_doe_attempt_2026-11-02-10-11-12";
    Map<String, byte[]> export = files(attempt + "_lab.zip");
    export.put(attempt + ".txt", TestArchives.bytes(firstLine + "\r\nAssignment: Lab_2 (doe)\r\n"));
    assertThat(ids(TestArchives.put(folder, "unpacked", export))).containsExactly(id);
    assertThat(ids(TestArchives.put(folder, "gradebook.zip", export))).containsExactly(id);
  }

  @Test
  void aStudentNamedLikeAPackageIsStillAStudent() throws IOException {
    put("ada/raft/Raft.java", "mr/raft/Raft.java", "rsm/Raft.java");
    assertThat(ids(folder)).containsExactly("ada", "mr", "rsm");
  }

  @Test
  void aStrayPackageDoesNotTurnAClassIntoOneSubmission() throws IOException {
    put("ada/raft/Raft.java", "bob.zip", "raft/Raft.java");
    assertThat(ids(folder)).contains("ada", "bob");
  }

  @ParameterizedTest
  @CsvSource({
    "late.zip, ada/raft/Raft.java",
    "late.zip, ada/src/main/java/raft/Raft.java ada/docs/notes.md",
    "late.zip, ada/lab3.zip",
    "late.zip, ada/Raft.java",
    "late.zip, late/ada.zip",
    "ada.zip, lab3/raft/Raft.java",
    "ada.zip, src/main/java/raft/Raft.java",
    "ada, src/main/java/raft/Raft.java docs/notes.md",
  })
  void findsTheStudentsNameInABatchOfOne(String source, String paths) throws IOException {
    assertThat(SampleUploads.readAll(TestArchives.put(folder, source, files(paths.split(" ")))))
        .noneMatch(Submission::isRefused)
        .extracting(Submission::id)
        .containsExactly("ada");
  }

  @ParameterizedTest
  @CsvSource({
    "ada_11_501_a.zip late/bob_LATE_12_502_a.zip late/cy_13_503_a.zip, ada_11 bob_12 cy_13",
    "ada_11_501_a.zip monday/bob_12_502_Raft.java, ada_11 bob_12",
    "ada_11_501_a.zip late/ada_LATE_11_502_a.zip, ada_11",
    "ada.zip late/bob.zip late/cy/raft/Raft.java, ada bob cy",
    "ada.zip late/week2/Bo_1_assignsubmission_file/a.zip late/week2/Cy_2_assignsubmission_file/a.zip, Bo_1 Cy_2 ada",
    "ada.zip Late_John/mine.zip, Late_John ada",
    "ada/doe_11_501_a.zip bob-late/mine.zip late/raft/Raft.java, ada bob-late late",
  })
  void findsTheStudentsInASubfolder(String paths, String ids) throws IOException {
    for (String source : List.of("class", "class.zip")) {
      assertThat(SampleUploads.readAll(TestArchives.put(folder, source, files(paths.split(" ")))))
          .noneMatch(Submission::isRefused)
          .extracting(Submission::id)
          .containsExactly(ids.split(" "));
    }
  }

  @Test
  void readsASecondExportBesideTheFirst() throws IOException {
    put("ada_11_501_a.zip");
    TestArchives.put(folder, "submissions (1).zip", files("bob_12_502_a.zip", "cy_13_503_a.zip"));
    assertThat(ids(folder)).containsExactly("ada_11", "bob_12", "cy_13");
  }

  @ParameterizedTest
  @CsvSource({
    "monday, bob.zip cy.zip",
    "monday, bob/raft/Raft.java cy/src/main/java/raft/Raft.java",
    "eve.zip, ada_11_999_a.zip bob_12_502_a.zip",
    "late.tgz, bob_12_502_Raft.java cy_13_503_Log.java",
    "., Raft.java",
  })
  void asksForReviewIfItIsUnclearWhoseFilesTheseAre(String name, String paths) throws IOException {
    put("ada_11_501_a.zip");
    TestArchives.put(folder, name, files(paths.split(" ")));
    assertThat(byId(Submission::needsReview))
        .hasSize(2)
        .containsEntry("ada_11", false)
        .containsValue(true);
  }

  @Test
  void readsAFolderOfGitClones() throws IOException {
    for (String clone : List.of("lab3-submissions/lab3-ada", "lab3-submissions/lab3-bob")) {
      put(clone + "/.git/config", clone + "/src/main/java/raft/Raft.java");
    }
    assertThat(ids(folder)).containsExactly("lab3-ada", "lab3-bob");
  }

  /** macOS stores an accent as a separate code point. */
  @Test
  void ignoresUnicodeNormalizationInIds() throws IOException {
    String composed = "Müller, Ada";
    String decomposed = Normalizer.normalize(composed, Normalizer.Form.NFD);
    for (String name : List.of(composed, decomposed)) {
      put(name + "/raft/Raft.java", "bob/raft/Raft.java");
      assertThat(byId(Submission::name))
          .isEqualTo(Map.of("Muller_Ada-60285aa8", composed, "bob", "bob"));
      FileTree.delete(folder.resolve(name));
    }
  }

  @Test
  @Tag("golden")
  void refusesATextEntryWithoutFiles() throws IOException {
    String moodle = "Text Tina_2_assignsubmission_onlinetext_";
    String blackboard = "Lab 3_jdoe_attempt_2026-11-01-23-59-59.txt";
    String canvas = "anon_x2Ya9_text.html";
    put(moodle + "/onlinetext.html", blackboard, canvas, "names.csv");
    put("Doe Jane_1_assignsubmission_file_/raft/Raft.java");
    put("Doe Jane_1_assignsubmission_onlinetext_/onlinetext.html");
    Map<String, List<String>> refusals = byId(Submission::refusals);
    assertThat(refusals)
        .containsOnlyKeys("Doe_Jane_1", "Text_Tina_2", "jdoe", "anon_x2Ya9")
        .containsEntry("Doe_Jane_1", List.of());
    for (String id : List.of("Text_Tina_2", "jdoe", "anon_x2Ya9")) {
      assertWording("only text from " + id, refusals.get(id));
    }
  }

  @Test
  @Tag("golden")
  void gradesTheLatestUsableAttempt() throws IOException {
    put(
        "L_ada_attempt_2026-11-01-00-00-00_lab.zip",
        "L_ada_attempt_2026-11-02-00-00-00_report.pdf");
    assertThat(byId(Submission::isRefused)).containsOnly(entry("ada", false));
    assertWording("the latest attempt is unusable", byId(Submission::notes).get("ada"));
  }

  @ParameterizedTest
  @CsvSource({
    "lab4_2026_1102_ada, lab4_2026_1103_bob",
    "lab4_20261102_1011_ada, lab4_20261102_1740_bob",
    "cs_101_2026_ada, cs_101_2026_bob",
    "cs_101_20261102_ada, cs_101_20261103_bob",
    "lab4_65840_123456_ada, lab4_65840_123456_bob",
    "dist_65840_123456_ada, dist_65840_123456_bob",
    "lab4_65840_123456_ada, lab4_65840_234567_bob",
    "sec_4_123456_lab3, sec_4_234567_lab3",
    "team_1, team_2",
  })
  void doesNotMergeNamesThatOnlyResembleCanvas(String one, String other) throws IOException {
    put(one + ".zip", other + ".zip");
    assertThat(ids(folder)).containsExactly(one, other);
  }

  @Test
  @Tag("golden")
  void reportsUnsupportedArchives() throws IOException {
    put("ada.rar", "bob/lab3.7z", "cyd/raft/Raft.java");
    TestArchives.put(folder, "cyd/backup.zip", new byte[9]);
    Map<String, List<String>> refusals = byId(Submission::refusals);
    assertThat(byId(Submission::needsReview)).containsEntry("cyd", true);
    assertWording("a rar file", refusals.get("ada"));
    assertThat(refusals.get("bob")).singleElement().asString().contains("lab3.7z");
    assertThat(refusals.get("cyd")).singleElement().asString().contains("backup.zip");
  }

  // ---- Helpers

  /** Files at these paths. Zips contain {@link #FILES}, and every other file is a minimal Raft. */
  private static Map<String, byte[]> files(String... paths) throws IOException {
    Map<String, byte[]> files = new LinkedHashMap<>();
    for (String path : paths) {
      files.put(path, path.endsWith(".zip") ? TestArchives.zip(FILES) : TestArchives.RAFT);
    }
    return files;
  }

  private static void assertWording(String key, @Nullable List<String> sentences) {
    assertThat(sentences)
        .isNotEmpty()
        .satisfies(all -> WORDING.assertMatches(key, String.join("\n", all)));
  }

  private void put(String... paths) throws IOException {
    TestArchives.put(folder, ".", files(paths));
  }

  private static List<String> ids(Path source) throws IOException {
    return SampleUploads.readAll(source).stream().map(Submission::id).toList();
  }

  private <T> Map<String, T> byId(Function<Submission, T> part) throws IOException {
    return SampleUploads.readAll(folder).stream().collect(Collectors.toMap(Submission::id, part));
  }
}
