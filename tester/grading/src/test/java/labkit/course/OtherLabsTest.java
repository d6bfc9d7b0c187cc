package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import labkit.ProjectLayout;
import labkit.grader.submissions.TestArchives;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An upload for another lab never replaces a grade, and a resubmission for this one does. */
class OtherLabsTest {
  private static final String SOURCES = "src/main/java/";
  private static final int FIRST = 9;
  private static final int SECOND = 1;

  private final Path folder;
  private final Gradebook gradebook;
  private int day;

  OtherLabsTest(@TempDir Path folder) {
    this.folder = folder;
    gradebook = new Gradebook(folder.resolve("out"), GradedCourse.TESTS);
  }

  @ParameterizedTest
  @CsvSource({
    "3A, raft,     3,  raft rsm, " + SECOND,
    "3A, raft,     3A, raft,     " + SECOND,
    "3A, raft,     4,  raft rsm, " + FIRST,
    "3A, raft,     4B, raft rsm, " + FIRST,
    "3A, raft,     3B, raft,     " + Gradebook.IN_REVIEW,
    "3A, raft,     '', raft rsm, " + Gradebook.IN_REVIEW,
    "3A, raft,     '', raft kvsrv, " + SECOND,
    "3A, raft rsm, '', raft rsm, " + SECOND,
    "4A, raft rsm, 3,  raft rsm, " + FIRST,
    "4A, raft rsm, '', raft,     " + FIRST,
    "4A, raft rsm, '', raft rsm kvraft, " + SECOND,
  })
  void goesByTheLabelOrElseByTheCode(
      String graded, String before, String label, String after, int points) throws IOException {
    gradebook.usePart(graded);
    gradebook.grade(batch("ada.zip", project("", before, FIRST)));
    for (String name : List.of("ada.zip", "ada")) {
      gradebook.grade(batch(name, project(label, after, SECOND)));
      assertThat(gradebook.points()).as(name).isEqualTo(Map.of("ada", points));
    }
  }

  @Test
  void theStarterCodeReplacesNoWork() throws IOException {
    gradebook.grade(batch("ada.zip", project("3", "raft", FIRST)));
    Map<String, byte[]> starter = project("3", "", 0);
    starter.put(
        SOURCES + "raft/Raft.java",
        Files.readAllBytes(ProjectLayout.CURRENT.skeletons().resolve("raft/Raft.java")));

    assertThat(gradebook.grade(batch("ada.zip", starter)))
        .singleElement()
        .asString()
        .contains("ada.zip");
    assertThat(gradebook.points()).containsEntry("ada", FIRST);
  }

  @Test
  void theStarterCodeReplacesNoWorkInItsOwnBatch() throws IOException {
    Map<String, byte[]> starter =
        Map.of(
            "raft/Raft.java",
            Files.readAllBytes(ProjectLayout.CURRENT.skeletons().resolve("raft/Raft.java")));
    Path batch = folder.resolve("class");
    TestArchives.put(
        batch, "ada_1_101_lab.zip", TestArchives.zip(project("", "raft", FIRST), _ -> 1));
    TestArchives.put(batch, "ada_1_102_lab-1.zip", TestArchives.zip(starter, _ -> 2));

    gradebook.grade(batch);

    assertThat(gradebook.points()).containsOnly(entry("ada_1", Gradebook.IN_REVIEW));
  }

  @Test
  void aSingleFileMayCorrectAnEarlierLabsCode() throws IOException {
    gradebook.usePart("4A");
    gradebook.grade(batch("ada.zip", project("4", "raft rsm", FIRST)));
    gradebook.grade(batch("ada", Map.of("Raft.java", Gradebook.solutionWorth(SECOND))));
    assertThat(gradebook.points()).containsEntry("ada", SECOND);
  }

  @Test
  void workOnTheNextLabNeedsNoReviewIfThisLabsCodeIsTheSame() throws IOException {
    gradebook.grade(batch("ada", project("", "raft", FIRST)));
    gradebook.grade(batch("ada", project("", "raft rsm", FIRST)));
    assertThat(gradebook.points()).containsEntry("ada", FIRST);
  }

  @Test
  void aFirstUploadForAnotherLabNeedsReviewUntilTheRightOneArrives() throws IOException {
    Path right = batch("ada.zip", project("3", "raft", FIRST));
    gradebook.grade(batch("ada.zip", project("4", "raft rsm", SECOND)));
    assertThat(gradebook.points()).containsEntry("ada", Gradebook.IN_REVIEW);
    gradebook.grade(right);
    assertThat(gradebook.points()).containsEntry("ada", FIRST);
  }

  @Test
  void theLabelOfAnUnpackedBackupSaysNothingAboutTheProject() throws IOException {
    Map<String, byte[]> files = project("", "raft", FIRST);
    project("2", "kvsrv", 0).forEach((path, bytes) -> files.put("backup/" + path, bytes));
    gradebook.grade(batch("ada", files));
    assertThat(gradebook.points()).containsEntry("ada", FIRST);
  }

  /** The files that {@code make lab3} or the like packs. Only Raft states the points. */
  private static Map<String, byte[]> project(String label, String packages, int points) {
    Map<String, byte[]> files = new HashMap<>();
    if (!label.isEmpty()) {
      files.put("submitted-for.txt", TestArchives.bytes("Lab " + label + "\n"));
    }
    for (String name : StringUtils.split(packages)) {
      String type = StringUtils.capitalize(name);
      files.put(
          SOURCES + name + "/" + type + ".java",
          TestArchives.bytes("package %s; class %s {} // %d".formatted(name, type, points)));
    }
    return files;
  }

  /** A new batch with one zip or folder, which is newer than all before it. */
  private Path batch(String upload, Map<String, byte[]> files) throws IOException {
    Path batch = folder.resolve("batch" + ++day);
    TestArchives.put(batch, upload, files);
    TestArchives.setTimes(batch, FileTime.from(day, TimeUnit.DAYS));
    return batch;
  }
}
