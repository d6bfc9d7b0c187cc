package labkit.course.uploads;

import static labkit.grader.submissions.TestArchives.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.TestArchives;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An archive is recognized by its contents, whatever it has been renamed to. */
class RenamedArchiveTest {

  private static final String RSM = "rsm/Rsm.java";
  private static final byte[] OLD = bytes("package rsm; public class Rsm { int old; }");
  private static final byte[] NEW = bytes("package rsm; public class Rsm {}");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "a.tgz, lab4a.tar-1.gz",
    "a.tgz, lab4a.tar (1).gz",
    "a.tgz, lab4a.gz",
    "a.tgz, lab4a.zip",
    "a.tar, lab4a",
    "a.zip, lab4a",
    "a.zip, lab4a-1.zip",
    "a.zip, lab4a (1).zip",
    "a.zip, lab4a.zip.txt",
    "a.zip, lab4a.tar.gz",
  })
  void readsItInEveryExport(String format, String name) throws IOException {
    byte[] archive = Files.readAllBytes(TestArchives.put(folder, format, project(NEW)));
    Map<String, byte[]> export =
        Map.of(
            "ada_101_9001_" + name, archive,
            "Bob_2_assignsubmission_file/" + name, archive,
            "Cy_3_assignsubmission_file_" + name, archive,
            "Lab4_dee_attempt_2026-11-02-10-11-12_" + name, archive,
            "5-77 - Eve - Nov 2, 2026 1011 AM - " + name, archive,
            "fay/" + name, archive);
    for (String source : List.of("class", "class.zip")) {
      assertThat(SampleUploads.readAll(TestArchives.put(folder, source, export)))
          .allSatisfy(each -> assertThat(each.files()).as(each.id()).containsEntry(RSM, NEW))
          .allSatisfy(each -> assertThat(each.notes()).isEmpty())
          .extracting(Submission::id)
          .containsExactly("Bob_2", "Cy_3", "Eve_5", "ada_101", "dee", "fay");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"lab4b.zip", "lab4a-1.zip", "lab4a (1).zip", "lab4a"})
  void aRenamedResubmissionCounts(String name) throws IOException {
    for (List<String> prefixes :
        List.of(
            List.of("ada_101_9001_", "ada_101_9002_"),
            List.of("Bob_2_assignsubmission_file/", "Bob_2_assignsubmission_file/"),
            List.of("cy/", "cy/"))) {
      TestArchives.put(
          folder, prefixes.getFirst() + "lab4a.zip", TestArchives.zip(project(OLD), _ -> 1));
      TestArchives.put(folder, prefixes.getLast() + name, TestArchives.zip(project(NEW), _ -> 2));
    }
    assertThat(SampleUploads.readAll(folder))
        .hasSize(3)
        .allSatisfy(each -> assertThat(each.files()).as(each.id()).containsEntry(RSM, NEW));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ada", "ada.tar-1.gz", "ada.zip.1", "ada.rar"})
  void theExtensionIsNoPartOfTheId(String name) throws IOException {
    TestArchives.put(folder, name, TestArchives.zip(project(NEW)));
    assertThat(SampleUploads.readAll(folder))
        .noneMatch(Submission::isRefused)
        .extracting(Submission::id)
        .containsExactly("ada");
  }

  @Test
  void readsARenamedArchiveInsideATarAndARenamedClass() throws IOException {
    Path ada = TestArchives.put(folder, "a.tgz", Map.of("lab4a", TestArchives.zip(project(NEW))));
    Path download =
        TestArchives.put(
            folder, "download", TestArchives.zip(Map.of("ada.tgz", Files.readAllBytes(ada))));
    assertThat(SampleUploads.readAll(download))
        .singleElement()
        .satisfies(each -> assertThat(each.files()).containsEntry(RSM, NEW));
  }

  @Test
  void documentsAndCompressedLogsAreNotArchives() throws IOException {
    byte[] document = TestArchives.zip(Map.of("[Content_Types].xml", bytes("<Types/>")));
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(log)) {
      out.write(bytes("S1 becomes the leader"));
    }
    TestArchives.put(
        folder,
        ".",
        Map.of(
            "roster.xlsx", document,
            "ada_101_9001_lab4a.zip", TestArchives.zip(project(NEW)),
            "ada_101_9002_report.docx", document,
            "bob/lab4a.zip", TestArchives.zip(project(NEW)),
            "bob/run.log.gz", log.toByteArray()));
    assertThat(SampleUploads.readAll(folder))
        .noneMatch(Submission::isRefused)
        .allSatisfy(each -> assertThat(each.notes()).isEmpty())
        .extracting(Submission::id)
        .containsExactly("ada_101", "bob");
  }

  private static Map<String, byte[]> project(byte[] rsm) {
    return Map.of("src/main/java/" + RSM, rsm);
  }
}
