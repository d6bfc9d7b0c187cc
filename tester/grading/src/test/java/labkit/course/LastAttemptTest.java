package labkit.course;

import static labkit.grader.submissions.TestArchives.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import labkit.course.gradebook.GradebookFindings.Kind;
import labkit.course.reports.ClassReport;
import labkit.grader.grades.AboutFile;
import labkit.grader.submissions.TestArchives;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An older attempt never counts silently. */
@ResourceLock(Resources.SYSTEM_ERR)
class LastAttemptTest {

  private static final String FIRST = "L_ada_attempt_2026-11-01-00-00-00";
  private static final String SECOND = "L_ada_attempt_2026-11-02-00-00-00";
  private static final String MOODLE = "Ada_1_assignsubmission_file/";

  enum Content {
    TRUNCATED,
    EMPTY_FILE,
    RAR,
    UNSAFE_PATH,
    MISNAMED_IN_ZIP,
    BROKEN_IN_ZIP,
    NO_PACKAGE,
    CLASS_FILES,
    TEXT;

    byte[] bytes() throws IOException {
      byte[] code = Gradebook.solutionWorth(9);
      return switch (this) {
        case TRUNCATED -> Arrays.copyOf(solution(9), 60);
        case EMPTY_FILE -> new byte[0];
        case RAR -> HexFormat.of().parseHex("526172211a070100");
        case UNSAFE_PATH -> TestArchives.zip(Map.of("../raft/Raft.java", code));
        case MISNAMED_IN_ZIP -> TestArchives.zip(Map.of("raft/Raft.java.txt", code));
        case BROKEN_IN_ZIP -> TestArchives.zip(Map.of("lab.zip", TRUNCATED.bytes()));
        case NO_PACKAGE -> TestArchives.bytes("class Raft {}");
        case CLASS_FILES -> TestArchives.zip(Map.of("raft/Raft.class", code));
        case TEXT -> TestArchives.bytes("See my repository.");
      };
    }
  }

  private final Path folder;
  private final GradedCourse course;
  private final Gradebook gradebook;
  private int day;

  LastAttemptTest(@TempDir Path folder) {
    this.folder = folder;
    course = new GradedCourse(folder);
    gradebook = new Gradebook(course.out, GradedCourse.TESTS);
  }

  @ParameterizedTest
  @CsvSource({
    "ada_101_9001_lab.zip, ada_101_9002_lab-1.zip, TRUNCATED",
    "ada_101_9001_lab.zip, ada_LATE_101_9002_lab, TRUNCATED",
    "ada_101_9001_lab.zip, ada_101_9002_lab.tar-1.gz, EMPTY_FILE",
    "ada_101_9001_lab.zip, ada_101_9002_lab, RAR",
    "ada_101_9001_lab.zip, ada_101_9002_lab.zip, UNSAFE_PATH",
    "ada_101_9001_lab.zip, ada_101_9002_lab.zip, MISNAMED_IN_ZIP",
    "ada_101_9001_lab.zip, ada_101_9002_lab.zip, BROKEN_IN_ZIP",
    "ada_101_9001_lab.zip, ada_101_9002_Raft-1.java, NO_PACKAGE",
    "ada_101_9001_lab.zip, ada_101_9002_Raft.java.txt, TEXT",
    FIRST + "_lab.zip, " + SECOND + "_lab.zip, TRUNCATED",
    MOODLE + "lab4a.zip, " + MOODLE + "lab4b.zip, TRUNCATED",
    MOODLE + "lab4a.zip, " + MOODLE + "lab4b.rar, RAR",
    MOODLE + "lab4a.zip, " + MOODLE + "lab4b.zip, CLASS_FILES",
    "ada_101_9001_lab.zip, ada_101_9002_lab-1.zip, CLASS_FILES",
    "ada_101_9001_lab.zip, ada_101_9002_lab4b, EMPTY_FILE",
    "ada.zip, ada.rar, RAR",
  })
  void unreadableCodeThatMayBeNewerNeedsReview(String first, String second, Content content)
      throws IOException {
    Path original = batch("class", Map.of(first, solution(1)));
    for (Path source :
        List.of(original, batch("late", Map.of(second, content.bytes())), original)) {
      gradebook.grade(source);
    }
    assertThat(gradebook.points().values()).containsExactly(Gradebook.IN_REVIEW);

    assertThat(Gradebook.read(batch("both", Map.of(first, solution(1), second, content.bytes()))))
        .singleElement()
        .satisfies(ada -> assertThat(ada.needsReview()).isTrue())
        .satisfies(
            ada -> assertThat(ada.refusals().getFirst()).contains(second.replace(MOODLE, "")));
  }

  @ParameterizedTest
  @CsvSource({
    "ada_101_9001_lab.zip, ada_101_9002_lab-1.zip",
    FIRST + "_lab.zip, " + SECOND + "_lab.zip",
    MOODLE + "lab.zip, " + MOODLE + "lab.zip",
    "ada.tgz, ada.zip",
  })
  void aLaterReadableUploadSettlesIt(String first, String second) throws IOException {
    gradebook.grade(batch("class", Map.of(first, Content.TRUNCATED.bytes())));
    assertThat(gradebook.grade(batch("late", Map.of(second, solution(9)))))
        .noneMatch(message -> message.contains(AboutFile.EARLIER_UPLOAD_PREFIX));
    assertThat(gradebook.points().values()).containsExactly(9);
  }

  @Test
  void backupsInsideAProjectNeedNoReview() throws IOException {
    byte[] project =
        TestArchives.zip(
            Map.of(
                "src/main/java/raft/Raft.java", Gradebook.solutionWorth(9),
                "src/main/java/raft/Raft.java.orig", bytes("old"),
                "old.zip", Content.TRUNCATED.bytes(),
                "logs.rar", Content.RAR.bytes()));
    assertThat(gradebook.grade(batch("class", Map.of(MOODLE + "lab.zip", project)))).isEmpty();
    assertThat(gradebook.points().values()).containsExactly(9);
  }

  @ParameterizedTest
  @CsvSource({
    "ada_101_9001_lab.zip, ada_101_9002_figures.zip, CLASS_FILES",
    "ada_101_9001_lab.zip, ada_101_9002_report.pdf, TEXT",
    "ada_101_9001_lab.zip, ada_LATE_101_link.html, TEXT",
    FIRST + "_lab.zip, " + SECOND + ".txt, TEXT",
  })
  void aLastAttemptWithoutCodeIsPointedOut(String first, String second, Content content)
      throws IOException {
    Path original = batch("class", Map.of(first, solution(1)));
    gradebook.grade(original);
    for (Path source : List.of(batch("late", Map.of(second, content.bytes())), original)) {
      assertThat(gradebook.grade(source)).anyMatch(message -> message.endsWith(second));
    }
    assertThat(gradebook.points().values()).containsExactly(1);

    course.writeReports();
    assertThat(course.out.resolve(ClassReport.NAME)).content().contains(second);
    assertThat(course.export("Login,Canvas ID\nada,101").lines(Kind.UNCERTAIN))
        .singleElement()
        .asString()
        .endsWith(second);
  }

  @ParameterizedTest
  @EnumSource(names = {"TRUNCATED", "RAR", "UNSAFE_PATH", "BROKEN_IN_ZIP", "CLASS_FILES"})
  void aResubmissionIsNotBlamedForAnUnreadableAttempt(Content content) throws IOException {
    Path source =
        batch(
            "class", Map.of(FIRST + "_lab.zip", content.bytes(), SECOND + "_lab.zip", solution(9)));

    assertThat(Gradebook.read(source).getFirst().notes()).isEmpty();
  }

  private static byte[] solution(int points) throws IOException {
    return TestArchives.zip(Map.of("raft/Raft.java", Gradebook.solutionWorth(points)));
  }

  /** Each batch is a day newer than the last. */
  private Path batch(String name, Map<String, byte[]> files) throws IOException {
    Path batch = TestArchives.put(folder, name, files);
    TestArchives.setTimes(batch, FileTime.from(++day, TimeUnit.DAYS));
    return batch;
  }
}
