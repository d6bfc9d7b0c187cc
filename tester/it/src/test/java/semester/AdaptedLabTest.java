package semester;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static semester.GradedClass.LATE;
import static semester.GradedClass.RIGHT;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.ReplaysFile;
import labkit.handout.leaks.UnpackedFiles;
import org.junit.jupiter.api.Test;

/** The handout, the class grader and their replays all follow the instructor's changes. */
@PartOfSemester
class AdaptedLabTest {

  @Test
  void theAssignmentStatesTheRelaxedDeadline() {
    assertThat(Instructor.handout().resolve("docs/lab4.md"))
        .content()
        .contains("| its waiting submits return | 3 s |");
  }

  @Test
  void theReadmeOpensWithTheCoursesIntroduction() {
    assertThat(Instructor.handout().resolve("README.md"))
        .content()
        .startsWith(Instructor.INTRO)
        .contains("make torture4")
        .doesNotContain("# Raft labs");
  }

  @Test
  void theAssignmentAndBothGradersAgreeOnThePoints() throws IOException {
    String assignment = Files.readString(Instructor.handout().resolve("docs/lab4.md"));

    for (JsonElement each :
        Instructor.parse(Files.readString(Instructor.PLAN)).getAsJsonArray("parts")) {
      JsonObject part = each.getAsJsonObject();
      String name = part.get("name").getAsString();
      double points =
          part.getAsJsonArray("tests").asList().stream()
              .mapToDouble(test -> test.getAsJsonObject().get("points").getAsDouble())
              .sum();
      String checked =
          Student.firstTry().grade().rows().stream()
              .filter(row -> row.matches(name + " .* of \\d.*"))
              .map(row -> row.replaceFirst(".*? of ([\\d.]+).*", "$1"))
              .findFirst()
              .orElse("0");
      assertThat(assignment)
          .contains("| %s | %s | %s |".formatted(name, PlainText.formatNumber(points, 2), checked));
    }
    assertThat(GradedClass.get().result(RIGHT).tests())
        .filteredOn(test -> test.name().equals("TestLeaderPartition4A"))
        .singleElement()
        .matches(test -> test.maxPoints() == Instructor.OWN_POINTS);
  }

  @Test
  void theHandoutHasNoWithheldTest() throws IOException {
    for (String folder : List.of("src", "build")) {
      assertThat(FileTree.files(Instructor.handout().resolve(folder)))
          .allSatisfy(
              file -> assertThat(file).content().doesNotContain("LostOffice", "ContractMaybe"));
    }
    assertThat(Instructor.handout().resolve("scripts/rsm/lost-office.play")).doesNotExist();
    assertThat(UnpackedFiles.below(Instructor.handout().resolve("lib")).entries())
        .filteredOn(file -> file.name().contains("!/"))
        .filteredOn(file -> new String(file.bytes(), ISO_8859_1).contains("TestContractMaybe4B"))
        .extracting(UnpackedFiles.Entry::name)
        .as("the tables of seeds and timings have only the tests' names")
        .allMatch(name -> name.contains(".jar!/labkit/grader/"));
  }

  @Test
  void theStudentIsHeldToTheRelaxedDeadlineWithoutSuspectLines() throws IOException {
    Student.Failure failure = Student.firstTry();
    Path late = Instructor.newFolder("late");
    Student.writeLateRsm(late, 5);
    String test = "make SIM=1 SEED=1 RUN='-run LostPlace' rsm1";

    assertThat(failure.grade().text() + failure.replay().text()).doesNotContain("suspect lines");
    assertThat(Student.folder().run(test + " SOLUTION='" + late + "'").text())
        .containsIgnoringWhitespaces("the deadline is 3 s")
        .doesNotContain("suspect lines");
    assertThat(Student.folder().run(test).text()).contains("--- PASS");
    assertThat(Student.folder().run("make help").text()).contains("Lab 4A").doesNotContain("Lab 3");
  }

  @Test
  void theClassIsHeldToTheRelaxedDeadline() throws Exception {
    GradedClass graded = GradedClass.get();

    assertThat(graded.result(LATE).tests())
        .filteredOn(test -> test.failures().isEmpty())
        .singleElement()
        .matches(test -> test.name().equals("TestBasic4A"));
    assertThat(Instructor.run(graded.replayCommand(RIGHT, "TestContractLostPlace4A")))
        .contains("--- PASS");
  }

  @Test
  void feedbackCanLeaveOutTheSuspectLinesAndNeverReplaysAWithheldTest() throws Exception {
    GradedClass graded = GradedClass.regraded();
    Instructor.run("build/grade reveal '%s' --key '%s'".formatted(graded.out(), Instructor.KEY));

    assertThat(GradedClass.get().feedback(LATE)).content().contains("Suspect lines");
    assertThat(graded.feedback(LATE))
        .content()
        .containsPattern("make HASH=\\w{6} SIM=1")
        .doesNotContain("Suspect lines");
    assertThat(graded.out().resolve(LATE).resolve(ReplaysFile.NAME))
        .content()
        .contains("revealed")
        .doesNotContain("LostOffice");
  }

  @Test
  void theLastReleasesCustomLabStillPasses() throws Exception {
    assertThat(Instructor.run("make SIM=1 SEED=1 backup")).contains("--- PASS: TestPrimaryCrashes");
  }
}
