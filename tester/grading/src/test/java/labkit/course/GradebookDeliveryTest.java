package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.course.gradebook.GradebookFindings;
import labkit.course.gradebook.GradebookFindings.Kind;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * In random classes with namesakes, groups and late batches, every grade and feedback page reaches
 * its author or is listed. Each submission has different points, which identify its page.
 */
class GradebookDeliveryTest {

  private static final int SEEDS = 4;
  private static final int STUDENTS = 14;
  private static final List<String> NAMES =
      List.of("Jane Doe", "Jane Doe", "Jane Do", "Zoë O'Neil", "李 明", "Link 3 Lee");
  private static final List<String> GROUPS =
      List.of("Team 1", "Team 11", "Team_2", "Doe", "Rafters: A/B", "Team 1-Jane", "~Ünit");
  private static final Pattern SCORE = Pattern.compile("<b>(\\d+) of 100</b>");

  enum Assignment {
    CANVAS,
    MOODLE,
    MOODLE_GROUPS,
    OLDER_MOODLE_GROUPS,
    ROSTER
  }

  /** The numbers of students and groups overlap, and an SIS ID is another student's number. */
  private record Student(int number, String name, int group) {

    String sisId() {
      return String.valueOf(number + 1);
    }

    int groupNumber() {
      return 100 + group;
    }
  }

  /**
   * One student's part in an assignment.
   *
   * @param recipient whom the LMS must find in the name of the student's feedback
   */
  private record Work(String id, String upload, int points, String recipient, String csvRow) {}

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource
  void everythingReachesItsAuthorOrIsListed(Assignment assignment) throws IOException {
    for (int seed = 1; seed <= SEEDS; seed++) {
      try {
        check(assignment, new Random(seed), new GradedCourse(folder.resolve("seed" + seed)));
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  private static void check(Assignment assignment, Random random, GradedCourse course)
      throws IOException {
    List<Work> everyone = new ArrayList<>();
    for (int i = 0; i < STUDENTS; i++) {
      String name = NAMES.get(random.nextInt(NAMES.size()));
      everyone.add(work(assignment, new Student(100 + i, name, random.nextInt(GROUPS.size()))));
    }
    Map<String, Integer> submitted = submit(everyone, random, course);
    Collections.shuffle(everyone, random);
    List<Work> enrolled = everyone.subList(0, STUDENTS - random.nextInt(4));

    GradebookFindings findings =
        course.export(
            header(assignment)
                + enrolled.stream().map(work -> work.csvRow + "\n").collect(Collectors.joining()));

    Map<String, String> grades = new TreeMap<>();
    Map<String, String> pages = new TreeMap<>();
    List<String> absent = new ArrayList<>();
    List<String> undeliverable = new ArrayList<>();
    Map<String, Integer> unclaimed = new TreeMap<>(submitted);
    for (Work work : enrolled) {
      Integer points = submitted.get(work.upload);
      unclaimed.remove(work.upload);
      if (points == null) {
        absent.add(work.id);
      } else {
        grades.put(work.id, String.valueOf(2 * points));
        if (assignment == Assignment.MOODLE_GROUPS && hasOutsidersNumber(work, enrolled)) {
          undeliverable.add(work.id);
        } else {
          pages.put(work.recipient, points.toString());
        }
      }
    }
    assertThat(importGrades(assignment, course))
        .isEqualTo(assignment == Assignment.ROSTER ? pages : grades);
    assertThat(importFeedback(assignment, course)).isEqualTo(pages);
    assertThat(findings.lines(Kind.NO_SUBMISSION))
        .map(line -> StringUtils.substringBetween(line, "(", ")"))
        .isEqualTo(absent);
    Map<String, Integer> stored = new Gradebook(course.out, GradedCourse.TESTS).points();
    assertThat(findings.lines(Kind.NO_STUDENT))
        .map(line -> stored.getOrDefault(StringUtils.substringBefore(line, ":"), -1))
        .containsExactlyInAnyOrderElementsOf(unclaimed.values());
    assertThat(findings.lines(Kind.MANUAL_FEEDBACK)).hasSameSizeAs(undeliverable);
    assertThat(findings.isComplete())
        .isEqualTo(absent.isEmpty() && unclaimed.isEmpty() && undeliverable.isEmpty());
  }

  private static boolean hasOutsidersNumber(Work work, List<Work> enrolled) {
    return enrolled.stream()
        .anyMatch(it -> it.id.endsWith(" " + work.recipient) && !it.upload.equals(work.upload));
  }

  /** Grades the class, then a latecomer and a resubmission. Returns the points that count. */
  private static Map<String, Integer> submit(
      List<Work> everyone, Random random, GradedCourse course) throws IOException {
    Map<String, Integer> submitted = new TreeMap<>();
    everyone.forEach(work -> submitted.put(work.upload, work.points));
    List<String> uploads = new ArrayList<>(submitted.keySet());
    Collections.shuffle(uploads, random);
    uploads.subList(0, 1 + random.nextInt(2)).forEach(submitted::remove);
    course.grade(submitted);
    Map<String, Integer> late = Map.of(uploads.getFirst(), 80, uploads.getLast(), 81);
    course.grade(late);
    submitted.putAll(late);
    return submitted;
  }

  private static String header(Assignment assignment) {
    return switch (assignment) {
      case CANVAS ->
          "Student,ID,SIS User ID,SIS Login ID,Section,Lab 4 (7)\n    Points Possible,,,,,200.00\n";
      case MOODLE -> "Identifier,Full name,ID number,Grade,Maximum grade\n";
      case MOODLE_GROUPS, OLDER_MOODLE_GROUPS -> "Identifier,Full name,Group,Grade,Maximum grade\n";
      case ROSTER -> "Name,ID\n";
    };
  }

  private static Work work(Assignment assignment, Student student) {
    String number = String.valueOf(student.number);
    String participant = "Participant " + number;
    String group = GROUPS.get(student.group);
    String groupRow = String.join(",", participant, student.name, group, "", "200.00");
    int points = student.number - 100;
    return switch (assignment) {
      case CANVAS ->
          new Work(
              number,
              "%s_%s_77%s_lab4.zip".formatted(student.name.replaceAll("[ ']", ""), number, number),
              points,
              number + " 77" + number,
              String.join(",", student.name, number, student.sisId(), "", "A", ""));
      case MOODLE ->
          new Work(
              participant,
              moodleFolder(student.name, student.number),
              points,
              number,
              String.join(",", participant, student.name, student.sisId(), "", "200.00"));
      case MOODLE_GROUPS ->
          new Work(
              participant,
              moodleFolder(group, student.groupNumber()),
              student.group,
              String.valueOf(student.groupNumber()),
              groupRow);
      case OLDER_MOODLE_GROUPS ->
          new Work(
              participant,
              moodleFolder(group + "-" + student.name, student.number),
              points,
              number,
              groupRow);
      case ROSTER ->
          new Work("s" + number, "s" + number, points, "s" + number, student.name + ",s" + number);
    };
  }

  private static String moodleFolder(String name, int number) {
    return name.replace('_', ' ').replaceAll("[':/]", "") + "_" + number + "_assignsubmission_file";
  }

  private static Map<String, String> importGrades(Assignment assignment, GradedCourse course)
      throws IOException {
    return switch (assignment) {
      case CANVAS -> LmsImporters.grades(course.graded, "ID", "Lab 4 (7)");
      case MOODLE, MOODLE_GROUPS, OLDER_MOODLE_GROUPS ->
          LmsImporters.grades(course.graded, "Identifier", "Grade");
      case ROSTER -> LmsImporters.grades(course.graded, "ID", "Grade");
    };
  }

  /** The points on the page that each recipient gets. */
  private static Map<String, String> importFeedback(Assignment assignment, GradedCourse course)
      throws IOException {
    UnaryOperator<String> recipient =
        switch (assignment) {
          case CANVAS -> LmsImporters::canvasRecipient;
          case MOODLE, MOODLE_GROUPS, OLDER_MOODLE_GROUPS -> LmsImporters::moodleRecipient;
          case ROSTER -> name -> StringUtils.substringBefore(name, "_");
        };
    return LmsImporters.pages(course.feedback).entrySet().stream()
        .collect(
            Collectors.toMap(
                page -> recipient.apply(page.getKey()),
                page ->
                    SCORE.matcher(page.getValue()).results().findFirst().orElseThrow().group(1)));
  }
}
