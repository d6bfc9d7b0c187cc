package labkit.course.uploads;

import static labkit.grader.submissions.TestArchives.bytes;
import static labkit.grader.submissions.TestArchives.files;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import labkit.ProjectLayout;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.TestArchives;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The newest version of each file is graded, unless it is unclear which that is. */
class FileSelectionTest {

  private static final String CLERK = "kvsrv/Clerk.java";
  private static final String SERVER = "kvsrv/KvServer.java";
  private static final String PROJECT = "lab/src/main/java/";
  private static final byte[] OLD = bytes("package kvsrv; public class Clerk { int old; }");
  private static final byte[] NEW = bytes("package kvsrv; public class Clerk {}");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "ada_11_501_lab2.zip, ada_11_502_fixed.zip",
    "ada_11_999_lab2.zip, ada_11_1000_Clerk.java",
    "ada_11_501_lab2.zip, late/ada_LATE_11_502_Clerk-1.java",
    "L_ada_attempt_2026-11-01-00-00-00_lab2.zip, L_ada_attempt_2026-11-02-00-00-00_Clerk.java",
    "Ada_1_assignsubmission_file/lab2.zip, Ada_1_assignsubmission_file/fixed.zip",
    "ada/lab2.zip, ada/lab2-fixed.zip",
  })
  void appliesACorrectionToAnOlderProject(String project, String correction) throws IOException {
    Submission ada = projectAndCorrection(project, correction, 3);

    assertThat(ada.files()).containsOnlyKeys(CLERK, SERVER).containsEntry(CLERK, NEW);
    assertThat(ada.notes()).anyMatch(note -> note.contains("lab2.zip/" + PROJECT + CLERK));
  }

  @ParameterizedTest
  @CsvSource({
    "ada_11_501_lab2.zip, ada_11_502_backup.zip, 1",
    "Ada_1_assignsubmission_file/lab2.zip, Ada_1_assignsubmission_file/other.zip, 2",
    "Ada_1_assignsubmission_file/lab2.zip, Ada_1_assignsubmission_file/Clerk.java, 3",
    "Ada_1_assignsubmission_file/lab2.zip, Ada_1_assignsubmission_file/kvsrv/Clerk.java, 3",
  })
  void asksForReviewIfTheOrderIsUnknown(String project, String other, int day) throws IOException {
    Submission ada = projectAndCorrection(project, other, day);

    assertThat(ada.needsReview()).isTrue();
    assertThat(ada.refusals())
        .singleElement()
        .asString()
        .contains("lab2.zip", FileNames.lastPart(other));
  }

  @Test
  void asksForReviewIfTheWorkIsBesideTheStarterCode() throws IOException {
    put(
        "ada/" + PROJECT + CLERK,
        Files.readAllBytes(ProjectLayout.CURRENT.skeletons().resolve(CLERK)));
    put("ada/lab/work/" + CLERK, NEW);

    assertThat(read().needsReview()).isTrue();
  }

  @Test
  void aHostedAutograderRefusesInstead() throws IOException {
    Submission hosted = projectAndCorrection("submission/lab2.zip", "submission/Clerk.java", 3);

    assertThat(hosted.isRefused()).isTrue();
    assertThat(hosted.needsReview()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "lab/backup/kvsrv/Clerk.java, 2, false",
    "lab/target/handout/src/main/java/kvsrv/Clerk.java, 3, false",
    "Clerk.java, 1, false",
    "Clerk.java, 2, true",
    "lab/kvsrv/Clerk.java, 2, true",
    "lab/fixed/Clerk.java, 3, true",
    "lab/src/main/java/kvsrv/Clerk (1).java, 3, true",
  })
  void namesASecondCopyInTheSameArchive(String copy, int day, boolean needsReview)
      throws IOException {
    Map<String, byte[]> files = Map.of(PROJECT + CLERK, NEW, copy, OLD);
    put("ada_11_501_lab2.zip", TestArchives.zip(files, path -> path.equals(copy) ? day : 2));

    Submission ada = read();

    assertThat(ada.needsReview()).isEqualTo(needsReview);
    assertThat(needsReview ? ada.refusals() : ada.notes()).anyMatch(text -> text.contains(copy));
    assertThat(ada.files().get(CLERK)).isEqualTo(needsReview ? null : NEW);
  }

  @ParameterizedTest
  @CsvSource({
    "class Clerk { Entry last; }, true",
    "class Clerk { kvsrv.Entry last; }, true",
    "class Clerk { /* Entry */ java.util.Map.Entry last; }, false",
    "import java.util.Map.Entry; class Clerk { Entry last; }, false",
    "class Clerk { record Entry() {} Entry last; }, false",
  })
  void keepsAnOlderHelperOnlyIfItIsStillUsed(String clerk, boolean isKept) throws IOException {
    put(
        "ada_11_501_lab2.zip",
        TestArchives.zip(files(CLERK, "kvsrv/Entry.java = public record Entry() {}")));
    put("ada_11_502_lab2-1.zip", TestArchives.zip(files(CLERK + " = " + clerk)));

    assertThat(read().files()).containsKey(CLERK).hasSize(isKept ? 2 : 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Clerk-3f2b8c1e-7a4d-4e0b-9c55-0d1e2f3a4b5c",
        "Clerk (1)-2",
        "Copy of Clerk",
        "Clerk_v2",
        "clerk",
        "Clerk.java"
      })
  void namesALooseFileAfterItsClass(String stem) throws IOException {
    String code =
        """
        /*
        package old;
        public class Commented {} */ package kvsrv;
        class Helper { public class Inner {} String text = "} public class Quoted {"; }
        @Uses({Helper.class}) public final class Clerk {}
        """;
    put("ada_11_501_" + stem + ".java", bytes(code));

    assertThat(read().files()).containsOnlyKeys(CLERK);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Clerk.java.txt", "Clerk.JAVA", "Clerk.java", "fixed.rar", "fixed.zip"})
  void asksForReviewIfItCannotUseANewerUpload(String name) throws IOException {
    put("ada_11_501_lab2.zip", TestArchives.zip(Map.of(CLERK, OLD)));
    put("ada_11_502_" + name, bytes("public class Clerk {}"));

    assertThat(read().needsReview()).isTrue();
    assertThat(read().refusals()).singleElement().asString().contains(name);
  }

  /** The project is from day 2. */
  private Submission projectAndCorrection(String project, String correction, int day)
      throws IOException {
    put(
        project,
        TestArchives.zip(
            Map.of(PROJECT + CLERK, OLD, PROJECT + SERVER, bytes("class KvServer {}")), _ -> 2));
    put(
        correction,
        correction.endsWith(".zip") ? TestArchives.zip(Map.of(CLERK, NEW), _ -> day) : NEW);
    return read();
  }

  private void put(String path, byte[] bytes) throws IOException {
    TestArchives.put(folder, path, bytes);
  }

  private Submission read() throws IOException {
    return assertThat(SampleUploads.readAll(folder)).singleElement().actual();
  }
}
