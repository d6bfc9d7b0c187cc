package labkit.course.gradebook;

import static java.util.stream.Collectors.toSet;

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
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.grader.grades.JsonFile;
import labkit.grader.grades.JsonFile.BrokenFileException;
import org.jspecify.annotations.Nullable;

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
   * @param column its heading; null if the export did not record it
   * @param sent the grades in that file, which may never have been imported
   * @param confirmed the grades that it left out because the download already had them
   */
  record Export(
      long writtenMillis,
      @Nullable String column,
      Map<String, String> sent,
      Map<String, String> confirmed) {

    private Optional<String> gradeOf(String student) {
      return Optional.ofNullable(sent.getOrDefault(student, confirmed.get(student)));
    }
  }

  private final Path folder;
  private final String column;

  /** Newest first. */
  private final List<Export> earlier = new ArrayList<>();

  private final Map<String, String> sent = new TreeMap<>();
  private final Map<String, String> confirmed = new TreeMap<>();

  /** {@code column} is the heading of the one that is being filled in. */
  SentGrades(Path resultsFolder, String column) throws IOException {
    this.column = column;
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
    return toThisColumn()
        .filter(export -> export.writtenMillis > downloaded.toEpochMilli())
        .anyMatch(export -> students.stream().anyMatch(export.sent::containsKey));
  }

  private Stream<Export> toThisColumn() {
    return earlier.stream().filter(export -> export.column == null || export.column.equals(column));
  }

  /** The grades that the grader has given the student in this column, newest first. */
  private Stream<String> gradesOf(String student) {
    return toThisColumn().flatMap(export -> export.gradeOf(student).stream());
  }

  boolean isLatest(String student, BigDecimal grade) {
    return gradesOf(student).findFirst().equals(Optional.of(format(grade)));
  }

  boolean hasGiven(String student, BigDecimal grade) {
    return gradesOf(student).anyMatch(format(grade)::equals);
  }

  /** The headings of the other columns that have been filled in. */
  Set<String> otherColumns() {
    return earlier.stream()
        .flatMap(export -> Optional.ofNullable(export.column).stream())
        .filter(heading -> !heading.equals(column))
        .collect(toSet());
  }

  boolean hasSent(String heading, String student, BigDecimal grade) {
    return earlier.stream()
        .anyMatch(it -> heading.equals(it.column) && format(grade).equals(it.sent.get(student)));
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
        new Export(Files.getLastModifiedTime(written).toMillis(), column, sent, confirmed));
  }

  private static String format(BigDecimal grade) {
    return grade.stripTrailingZeros().toPlainString();
  }
}
