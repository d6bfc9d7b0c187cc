package labkit.course.uploads;

import static labkit.grader.submissions.TestArchives.files;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import labkit.UsageException;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.TestArchives;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file that the submission policy ignores never costs a student their grade. */
class IgnoredFilesTest {

  private static final String RAFT = "lab/src/main/java/raft/Raft.java";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"ada.tgz", "ada.tar", "Ada_1_assignsubmission_file/lab.tar"})
  void largeCachesAreSkipped(String upload) throws IOException {
    Map<String, byte[]> files = files();
    files.put("lab/target/lab.aot", new byte[65 << 20]);
    files.putAll(files(RAFT));
    TestArchives.put(folder, upload, files);

    assertIsAccepted(folder);
  }

  @Test
  void aLargeUploadInsideAnExportIsRead() throws IOException {
    Map<String, byte[]> files = files(RAFT);
    files.put("lab/target/lab.aot", new byte[65 << 20]);
    byte[] upload = Files.readAllBytes(TestArchives.put(folder, "lab.tar", files));

    assertIsAccepted(TestArchives.put(folder, "class.zip", Map.of("ada_101_9001_a.tar", upload)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"target/raft", "target/Old.java", "latest.zip", "logs/raft"})
  void aLinkOutsideTheSolutionIsSkipped(String link) throws IOException {
    Path file = TestArchives.put(folder, "ada", files(RAFT)).resolve("lab").resolve(link);
    Files.createDirectories(file.getParent());
    Files.createSymbolicLink(file, Path.of("elsewhere"));

    assertIsAccepted(folder);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lab/target/a\tb.java", "lab/.cache/a\\b.zip", "../notes/Old.java"})
  void anInvalidNameOutsideTheSolutionIsSkipped(String name) throws IOException {
    TestArchives.put(folder, "ada.tar", files(RAFT, name));

    assertIsAccepted(folder);
  }

  @Test
  void aCopyInTheBuildOutputDoesNotStandInForALinkedPackage() throws IOException {
    Path ada = TestArchives.put(folder, "ada", files("target/src/raft/Raft.java"));
    Path sources = Files.createDirectories(ada.resolve("src/main/java"));
    Files.createSymbolicLink(sources.resolve("raft"), Path.of("elsewhere"));

    assertThat(read(folder).refusals()).singleElement().asString().contains("contains a link");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ada.zip", "Ada_1_assignsubmission_file/lab.zip"})
  void anUploadThatIsTooLargeToReadNeedsReview(String upload) throws IOException {
    TestArchives.put(folder, upload, zipOfManyEntries());

    Submission ada = read(folder);

    assertThat(ada.needsReview()).isTrue();
    assertThat(ada.refusals()).singleElement().asString().contains("200,000 entries");
  }

  @Test
  void anExportWithTooManyEntriesIsRefused() throws IOException {
    Path export = TestArchives.put(folder, "class.zip", zipOfManyEntries());

    assertThatThrownBy(() -> SampleUploads.readAll(export))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("200,000 entries");
  }

  /** A zip whose Zip64 end record declares a million entries. */
  private static byte[] zipOfManyEntries() throws IOException {
    byte[] zip = TestArchives.zip(files(RAFT));
    int end = zip.length - 22;
    ByteBuffer bytes = ByteBuffer.allocate(zip.length + 76).order(ByteOrder.LITTLE_ENDIAN);
    bytes.put(zip, 0, end).putInt(0x06064b50).putLong(44).put(new byte[12]);
    bytes.putLong(1_000_000).putLong(1_000_000).putLong(0).putLong(0);
    bytes.putInt(0x07064b50).putInt(0).putLong(end).putInt(1);
    return bytes.put(zip, end, 22).array();
  }

  private static Submission read(Path source) throws IOException {
    return SampleUploads.readAll(source).getFirst();
  }

  private static void assertIsAccepted(Path source) throws IOException {
    Submission ada = read(source);
    assertThat(ada.refusals()).isEmpty();
    assertThat(ada.files()).containsOnlyKeys("raft/Raft.java");
  }
}
