package labkit.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.lang3.StringUtils;

/** Reads the files of {@code build/grade gradebook} by the rules that Canvas and Moodle apply. */
final class LmsImporters {

  private LmsImporters() {}

  /**
   * A column by ID. The file must be UTF-8 with commas, start with its header and be rectangular.
   */
  static Map<String, String> grades(Path csv, String idColumn, String column) throws IOException {
    String text = StringUtils.stripStart(Files.readString(csv), "\uFEFF");
    Map<String, String> grades = new TreeMap<>();
    try (CSVParser parser = CSVParser.parse(text, CSVFormat.RFC4180.builder().setHeader().get())) {
      for (CSVRecord row : parser) {
        assertThat(row.isConsistent()).isTrue();
        if (!row.get(idColumn).isEmpty() && !row.get(column).isEmpty()) {
          grades.put(row.get(idColumn), row.get(column));
        }
      }
    }
    return grades;
  }

  /** Canvas takes the first two numbers for a user and one of their files; returns "USER FILE". */
  static String canvasRecipient(String fileName) {
    List<String> parts = List.of(fileName.split("_", -1));
    assertThat(parts.getFirst()).isNotEqualTo("anon");
    assertThat(parts.getLast()).doesNotStartWith("link");
    return parts.stream().filter(StringUtils::isNumeric).limit(2).collect(Collectors.joining(" "));
  }

  /** Returns the number of a participant, or in a group assignment that of a group. */
  static String moodleRecipient(String fileName) {
    String[] parts = fileName.split("_", 5);
    assertThat(fileName).doesNotStartWith(".").doesNotStartWith("~").doesNotContain("/");
    assertThat(parts).hasSize(5).endsWith("assignsubmission", "file", "feedback.html");
    return parts[1];
  }

  /** The pages in a zip, unpacked as a student would, by file name. Empty if there is no zip. */
  static Map<String, String> pages(Path zip) throws IOException {
    return Files.exists(zip) ? pages(Files.readAllBytes(zip)) : Map.of();
  }

  private static Map<String, String> pages(byte[] zip) throws IOException {
    Map<String, String> pages = new TreeMap<>();
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        pages.put(entry.getName(), unpack(entry.getName(), in.readAllBytes()));
      }
    }
    return pages;
  }

  private static String unpack(String name, byte[] file) throws IOException {
    if (name.endsWith(".zip")) {
      return Objects.requireNonNull(pages(file).get("feedback.html"));
    }
    if (name.endsWith(".tgz")) {
      try (var tar =
          new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(file)))) {
        assertThat(tar.getNextEntry().getName()).isEqualTo("feedback.html");
        return new String(tar.readAllBytes(), UTF_8);
      }
    }
    return new String(file, UTF_8);
  }
}
