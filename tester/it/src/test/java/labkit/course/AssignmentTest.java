package labkit.course;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static labkit.course.ScriptedUploads.BUGGY;
import static labkit.course.ScriptedUploads.CORRECT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.course.GradeCommand.Output;
import labkit.files.FileTree;
import labkit.grader.ScriptedMachine;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestResult;
import labkit.grader.submissions.LabLabel;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A results folder belongs to one assignment and key, and no command loses a grade in it. */
@Tag("long")
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
class AssignmentTest extends GradingTestBase {
  private ScriptedMachine scripted = ScriptedUploads.newMachine();

  @BeforeEach
  void gradeTheClass() throws Exception {
    machine = scripted;
    ScriptedUploads.write(submissions, "ada", CORRECT, 0);
    ScriptedUploads.write(submissions, "bob", BUGGY, 0);
    assertThat(run().status()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"small, large", "TestBasic4A, TestBasic4B"})
  void theNextAssignmentIsRefusedEvenIfItHasTheSameStudents(String text, String edited)
      throws Exception {
    Map<Path, String> before = gradeFiles();
    writePlan(PLAN.replace(text, edited));

    Output output = run();

    assertThat(output.status()).isEqualTo(2);
    assertThat(output.err()).hasLineCount(1).contains("for a new assignment");
    assertThat(gradeFiles()).isEqualTo(before);
  }

  @Test
  void theRowsStillNameTheAssignmentAndKeyIfTheFoldersOwnFilesAreLost() throws Exception {
    Files.delete(out.resolve("plan.json"));
    Files.delete(out.resolve("grading.json"));
    writePlan(PLAN.replace("small", "large"));
    assertThat(run().err()).contains("has the grades for small");

    writePlan(PLAN);
    Files.delete(key());
    assertThat(run().err()).contains("is missing");
  }

  @Test
  void aPartCanBeDroppedOrAddedOnPurpose() throws Exception {
    writePlan(PLAN.replace("\"points\": 6", "\"points\": 0"));
    assertThat(run().status()).isZero();
    assertThat(result("ada").points()).hasValue(4);

    Files.writeString(out.resolve("plan.json"), Files.readString(Path.of(writePlan(PLAN))));
    assertThat(run().status()).isZero();
    assertThat(result("ada").points()).hasValue(10);
  }

  @Test
  void noCommandReplacesALostKey() throws Exception {
    Map<Path, String> before = gradeFiles();
    Files.delete(key());
    String plan = "--plan=" + folder.resolve("plan.json");

    for (Output output :
        List.of(
            run(),
            grade("slurm", plan, "--out=" + out, "--submissions=" + submissions),
            grade("calibrate", plan),
            run(folder.resolve("marks")),
            grade("reveal", out.toString()))) {
      assertThat(output.status()).as(output.err()).isEqualTo(2);
      assertThat(output.err()).hasLineCount(1).contains("plan.json.key is missing");
    }
    assertThat(key()).doesNotExist();
    assertThat(gradeFiles()).isEqualTo(before);
  }

  @Test
  void anotherKeyIsRefused() throws Exception {
    Files.writeString(key(), "ab".repeat(32));

    assertThat(run().combined()).contains("a different key").endsWith("status 2");
  }

  @Test
  void theResultsFolderAloneIdentifiesThePlanAndKey() throws Exception {
    Path late = ScriptedUploads.write(folder.resolve("late"), "bob", CORRECT, 1);

    Output output = grade("run", "--submissions=" + late, "--out=" + out, "--public-seeds=0");

    assertThat(output.status()).as(output.err()).isZero();
    assertThat(result("bob").points()).hasValue(10);
  }

  @Test
  void aForgottenResultsFolderDoesNotSplitTheClass() throws Exception {
    Output output =
        grade("run", "--submissions=" + submissions, "--plan=" + folder.resolve("plan.json"));

    assertThat(output.combined()).contains("has its grades in " + out).endsWith("status 2");
  }

  @Test
  void aStudentWhoIsMissingFromABatchKeepsTheirRowUnderANewPlan() throws Exception {
    FileTree.delete(submissions.resolve("ada"));
    writePlan(PLAN.replace("\"points\": 6", "\"points\": 16"));

    assertThat(run().err()).contains("has nothing from ada");

    assertThat(out.resolve("grades.csv")).content().contains("ada,GRADED,20.0,20.0");
  }

  @Test
  void aStudentWhoIsMissingFromABatchGetsTheRunsThatTheyNeed() throws Exception {
    FileTree.delete(submissions.resolve("ada"));
    writePlan(PLAN.replace("\"seeds\": 3", "\"seeds\": 4"));

    assertThat(run().status()).isZero();
    assertThat(result("ada").tests()).extracting(TestResult::passed).containsOnly(4);
  }

  @Test
  void theWholeClassMayResubmit() throws Exception {
    ScriptedUploads.write(submissions, "cy", CORRECT, 0);
    run();
    for (String id : List.of("ada", "bob", "cy")) {
      ScriptedUploads.write(submissions, id, CORRECT, 14);
    }
    assertThat(run().status()).isZero();
    assertThat(result("bob").points()).hasValue(10);
  }

  @Test
  void anUploadForAnotherLabKeepsTheGradeAndTheDecision() throws Exception {
    grade("decide", out.toString(), "bob", "3", "For the write-up");
    submissions = folder.resolve("lab5");
    for (String id : List.of("ada", "bob")) {
      Path upload = submissions.resolve(id);
      ScriptedUploads.write(upload.resolve("src/main"), "java", BUGGY, 14);
      Files.write(upload.resolve(LabLabel.FILE), LabLabel.of("5"));
    }

    assertThat(run().combined()).contains("ada: an earlier upload was graded").endsWith("status 1");
    assertThat(out.resolve("grades.csv")).content().contains("ada,GRADED,10.0", "bob,GRADED,3.0");
  }

  @Test
  void aResubmissionKeepsTheGradeAndTheSourcesThatItReplaces() throws Exception {
    String before = Files.readString(out.resolve("ada/result.json"));

    gradeLate("ada", BUGGY, 1);

    assertThat(result("ada").points()).hasValue(0);
    Path kept = FileTree.entries(out.resolve("ada/replaced")).getFirst();
    assertThat(kept.resolve("result.json")).hasContent(before);
    assertThat(kept.resolve("src/raft/Raft.java")).content().contains(CORRECT);
  }

  @Test
  void onlyUploadsAfterARevealGetNewSeeds() throws Exception {
    Set<Long> known = new HashSet<>(secretSeeds());
    SubmissionResult ada = result("ada");

    for (int day = 1; day <= 2; day++) {
      assertThat(grade("reveal", out.toString(), "--key=" + key()).status()).isZero();
      gradeLate("bob", BUGGY, day);
      assertThat(secretSeeds()).isNotEmpty().doesNotContainAnyElementsOf(known);
      known.addAll(secretSeeds());
    }

    SubmissionResult bob = result("bob");
    forgetRuns();
    assertThat(run().status()).isZero();
    assertThat(merge().status()).isZero();
    assertThat(secretSeeds()).isEmpty();
    assertThat(List.of(result("ada"), result("bob"))).containsExactly(ada, bob);
  }

  @Test
  void aRevealedKeyGivesNextYearsClassNewSeedsAndThisYearsTheSame() throws Exception {
    Set<Long> known = secretSeeds();
    grade("reveal", out.toString(), "--key=" + key());

    forgetRuns();
    run(folder.resolve("again"));
    assertThat(secretSeeds()).isEqualTo(known);

    forgetRuns();
    submissions = ScriptedUploads.write(folder.resolve("next"), "cy", BUGGY, 365);
    run(folder.resolve("next-year"));
    assertThat(secretSeeds()).isNotEmpty().doesNotContainAnyElementsOf(known);
  }

  @ParameterizedTest
  @ValueSource(strings = {"out", "another"})
  void anOlderCopyOfTheKeyDoesNotBringRevealedSeedsBack(String results) throws Exception {
    Set<Long> known = secretSeeds();
    String backup = Files.readString(key());
    grade("reveal", out.toString(), "--key=" + key());
    Files.writeString(key(), backup);
    out = folder.resolve(results);

    gradeLate("bob", BUGGY, 1);

    assertThat(secretSeeds()).isNotEmpty().doesNotContainAnyElementsOf(known);
    assertThat(key()).content().contains("revealed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"plan.json", "out/plan.json", "plan.json out/plan.json"})
  void theGradebookGetsNoGradeFromBeforeAWaiver(String editedCopies) throws Exception {
    String waiver = "{\"allowed\": {\"bob\": [\"TestInitialElection3A\"]},";
    for (String copy : StringUtils.split(editedCopies)) {
      Path file = folder.resolve(copy);
      Files.writeString(file, Files.readString(file).replaceFirst("\\{", waiver));
    }
    Path roster = Files.writeString(folder.resolve("roster.csv"), "ID\nada\nbob\n");
    Path graded = folder.resolve("roster-graded.csv");
    assertThat(grade("gradebook", out.toString(), roster.toString()).status()).isZero();
    assertThat(graded).content().contains("bob,4");
    assertThat(out.resolve("grades.csv")).content().contains("bob,GRADED,4.0");
  }

  @Test
  void aWaiverForNobodyNeedsAttentionBeforeTheGradesAreImported() throws Exception {
    writePlan(PLAN.replaceFirst("\\{", "{\"allowed\": {\"Bob\": [\"TestBasic4A\"]},"));
    run();
    Path roster = Files.writeString(folder.resolve("roster.csv"), "ID\nada\nbob\n");
    assertThat(grade("gradebook", out.toString(), roster.toString()).combined())
        .contains("did you mean bob?")
        .endsWith("status 1");
  }

  @Test
  void aReasonMayNameAFile() throws Exception {
    grade("decide", out.toString(), "bob", "3", "see", "@" + key());

    assertThat(out.resolve("bob/feedback/index.html"))
        .content()
        .contains("see @")
        .doesNotContain(Files.readString(key()).strip());
  }

  private Path key() {
    return folder.resolve("plan.json.key");
  }

  private void gradeLate(String id, String quality, int day) throws Exception {
    forgetRuns();
    Path late = ScriptedUploads.write(folder.resolve("late-" + day), id, quality, day);
    String[] arguments = arguments(out, 0);
    arguments[1] = "--submissions=" + late;
    Output output = grade(arguments);
    assertThat(output.status()).as(output.combined()).isZero();
  }

  private void forgetRuns() {
    scripted = ScriptedUploads.newMachine();
    machine = scripted;
  }

  private Set<Long> secretSeeds() {
    return scripted.runs().stream()
        .map(run -> run.task().seed())
        .filter(seed -> seed > Integer.MAX_VALUE)
        .collect(Collectors.toSet());
  }

  private Map<Path, String> gradeFiles() throws IOException {
    Map<Path, String> files = new TreeMap<>();
    for (Path file : FileTree.files(out)) {
      files.put(file, Files.readString(file, ISO_8859_1));
    }
    return files;
  }
}
