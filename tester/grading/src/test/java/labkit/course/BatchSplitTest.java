package labkit.course;

import static labkit.grader.submissions.TestArchives.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import labkit.ProjectLayout;
import labkit.Sampled;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.TestArchives;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every student gets a row of their own, and the same ID and grade however a class is split. */
@ResourceLock(Resources.SYSTEM_ERR)
@Tag("long")
class BatchSplitTest {

  /** Many of these differ only in case, in punctuation, or in letters that an ID cannot have. */
  private static final List<String> NAMES =
      List.of(
          "doe",
          "Doe",
          "j_doe",
          "m_doe",
          "j.doe",
          "j doe",
          "1_doe",
          "doe_12",
          "Müller",
          "Muller",
          "Möller",
          "李伟",
          "王芳",
          "O'Neil",
          "O Neil",
          "mr",
          "anon",
          "grades.csv");

  private static final List<String> FILE_NAMES =
      List.of("lab3.zip", "lab_3-1.tgz", "2026_1102_lab3.zip", "Raft.java");

  private static final List<String> TITLES = List.of("Lab3", "Lab 3", "Lab_3", "cs_101_3000");

  private enum Style {
    FOLDER,
    ARCHIVE,
    MOODLE,
    CANVAS,
    ANONYMOUS_CANVAS,
    BLACKBOARD,
    BLACKBOARD_WITH_RECEIPTS,
    BRIGHTSPACE,
    GRADESCOPE
  }

  /** A student's number is also the points that their solution is worth. */
  private record Student(int number, String name, String file, boolean isLate) {}

  private static TestList testList;

  @TempDir private Path folder;

  @BeforeAll
  static void readTestList() throws IOException {
    testList = TestList.read(ProjectLayout.CURRENT);
  }

  static IntStream seeds() {
    return IntStream.range(0, 4 * Style.values().length);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Sampled("^\\[\\d]") // one seed for each style
  void idsAndGradesDoNotDependOnTheBatches(int seed) throws IOException {
    Random random = new Random(seed);
    Style style = Style.values()[seed % Style.values().length];
    String title = pick(TITLES, random);
    List<Student> students = randomClass(style, random);
    Gradebook whole = new Gradebook(folder.resolve("whole"), testList);
    whole.grade(export("class", style, title, students, random));
    assertThat(whole.points().values())
        .containsExactlyInAnyOrderElementsOf(students.stream().map(Student::number).toList());

    Gradebook split = new Gradebook(folder.resolve("split"), testList);
    Collections.shuffle(students, random);
    for (int from = 0, to; from < students.size(); from = to) {
      to = Math.min(students.size(), from + 1 + random.nextInt(3));
      Path batch = export("batch" + from, style, title, students.subList(from, to), random);
      split.grade(batch);
    }
    assertThat(split.points()).as("%s %s", style, students).isEqualTo(whole.points());

    split.grade(export("again", style, title, students, random));
    assertThat(split.points()).isEqualTo(whole.points());
  }

  private static List<Student> randomClass(Style style, Random random) {
    boolean hasNumbers = !style.name().matches("FOLDER|ARCHIVE|BLACKBOARD.*");
    List<String> names = new ArrayList<>(NAMES);
    Collections.shuffle(names, random);
    List<Student> students = new ArrayList<>();
    for (int i = 3 + random.nextInt(8); i > 0; i--) {
      // Where the LMS numbers its students, several may have the same name.
      String name = names.get(hasNumbers ? random.nextInt(4) : i);
      students.add(new Student(i, name, pick(FILE_NAMES, random), random.nextBoolean()));
    }
    return students;
  }

  /** Writes a folder or a zip, with names normalized as on either Linux or macOS. */
  private Path export(String name, Style style, String title, List<Student> batch, Random random)
      throws IOException {
    Normalizer.Form form = pick(List.of(Normalizer.Form.NFC, Normalizer.Form.NFD), random);
    Map<String, byte[]> files = new HashMap<>();
    StringBuilder metadata = new StringBuilder();
    for (Student student : batch) {
      String user = Normalizer.normalize(student.name, form);
      String path = path(style, title, user, student);
      files.put(path, content(path, student.number));
      if (style == Style.BLACKBOARD_WITH_RECEIPTS) {
        files.put(path.replace("_" + student.file, ".txt"), bytes("Name: Jo (%s)".formatted(user)));
      }
      metadata.append(
          "submission_%1$d00:\n  :submitters:\n  - :name: %2$s\n    :sid: '%1$d'\n"
              .formatted(student.number, user));
    }
    if (style == Style.GRADESCOPE) {
      files.put("submission_metadata.yml", bytes(metadata.toString()));
    }
    return TestArchives.put(folder, name + pick(List.of("", ".zip"), random), files);
  }

  private static String path(Style style, String title, String user, Student student) {
    int number = 10_100 + student.number;
    String late = student.isLate ? "LATE_" : "";
    // Everyone with the same file name has the same file number, like the members of a group.
    String upload = 67_890 + FILE_NAMES.indexOf(student.file) + "_" + student.file;
    return switch (style) {
      case FOLDER -> user + (student.isLate ? "/src/main/java" : "") + "/raft/Raft.java";
      case ARCHIVE -> user + (student.isLate ? ".tgz" : ".zip");
      case MOODLE -> "%s_%d_assignsubmission_file/%s".formatted(user, number, student.file);
      case CANVAS -> "%s_%s%d_%s".formatted(user.toLowerCase(Locale.ROOT), late, number, upload);
      case ANONYMOUS_CANVAS -> "%sanon_%s_%s".formatted(late, anonymousCode(student), upload);
      case BLACKBOARD, BLACKBOARD_WITH_RECEIPTS ->
          "%s_%s_attempt_2026-11-02-10-11-12_%s".formatted(title, user, student.file);
      case BRIGHTSPACE ->
          "%d-77 - %s - Nov 2, 2026 1011 AM/%s".formatted(number, user, student.file);
      case GRADESCOPE -> "submission_%d00/%s".formatted(student.number, student.file);
    };
  }

  /** The codes differ only in case. */
  private static String anonymousCode(Student student) {
    return Integer.toBinaryString(16 + student.number).replace('0', 'x').replace('1', 'X');
  }

  private byte[] content(String path, int points) throws IOException {
    byte[] solution = Gradebook.solutionWorth(points);
    if (path.endsWith(".java")) {
      return solution;
    }
    String archive = "scratch" + path.substring(path.lastIndexOf('.'));
    return Files.readAllBytes(
        TestArchives.put(folder, archive, Map.of("raft/Raft.java", solution)));
  }

  private static <T> T pick(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
