package labkit.course.gradebook;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.grader.grades.JsonFile;
import labkit.grader.grades.JsonFile.BrokenFileException;

/**
 * The grades that have been written for an LMS. They tell the grader's own grades in a download
 * from those that a person entered. Each export adds a file and changes none, so copying one
 * results folder's files into another combines their records.
 */
final class SentGrades {
  private static final String FOLDER = ".sent";

  /**
   * One export. Its grades are as the LMS would show them, by student.
   *
   * @param writtenMillis when the file to import was written, by the clock that dates downloads
   * @param sent the grades in that file, which may never have been imported
   * @param confirmed the grades that it left out because the download already had them
   */
  record Export(long writtenMillis, Map<String, String> sent, Map<String, String> confirmed) {}

  private final Path folder;

  /** Newest first. */
  private final List<Export> earlier = new ArrayList<>();

  private final Map<String, String> sent = new TreeMap<>();
  private final Map<String, String> confirmed = new TreeMap<>();

  SentGrades(Path resultsFolder) throws IOException {
    folder = resultsFolder.resolve(FOLDER);
    for (Path file : FileTree.entries(folder)) {
      if (file.toString().endsWith(".json")) {
        earlier.add(read(file));
      }
    }
    earlier.sort(Comparator.comparingLong(Export::writtenMillis).reversed());
  }

  private static Export read(Path file) throws IOException {
    try {
      return JsonFile.read(file, Export.class);
    } catch (BrokenFileException e) {
      throw new UsageException(e.getMessage() + "; delete it, and download the gradebook again");
    }
  }

  /** Whether a download is too old to show what became of a grade sent for these students. */
  boolean hasSentSince(Instant downloaded, Collection<String> students) {
    return earlier.stream()
        .filter(export -> export.writtenMillis > downloaded.toEpochMilli())
        .anyMatch(export -> students.stream().anyMatch(export.sent::containsKey));
  }

  /** Whether this is the grade that the grader last gave the student. */
  boolean isLatest(String student, BigDecimal grade) {
    return earlier.stream()
        .flatMap(export ->
            Optional.ofNullable(export.sent.getOrDefault(student, export.confirmed.get(student)))
                .stream())
        .findFirst()
        .filter(format(grade)::equals)
        .isPresent();
  }

  void addSent(String student, BigDecimal grade) {
    sent.put(student, format(grade));
  }

  void addConfirmed(String student, BigDecimal grade) {
    confirmed.put(student, format(grade));
  }

  /** Records the added grades, once the file to import has been written. */
  void save(Path written) throws IOException {
    JsonFile.writeCompact(
        folder.resolve(UUID.randomUUID() + ".json"),
        new Export(Files.getLastModifiedTime(written).toMillis(), sent, confirmed));
  }

  private static String format(BigDecimal grade) {
    return grade.stripTrailingZeros().toPlainString();
  }
}
