package labkit.grader.reports;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import labkit.grader.marks.ClassResults;
import labkit.grader.marks.SubmissionResult;

/** Writes results in formats of other programs. */
public final class Exports {

  /** JSON for other programs, without null fields. */
  static final Gson PRETTY = new GsonBuilder().setPrettyPrinting().create();

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private Exports() {}

  public enum Format {
    /** {@code OUT/grades.csv} and {@code OUT/tests.csv}. */
    CSV("csv"),
    /** {@code OUT/grades-excel.csv} and {@code OUT/tests-excel.csv}. */
    EXCEL("csv"),
    GRADESCOPE("gradescope.json"),
    PRAIRIELEARN("prairielearn.json"),
    AUTOLAB("autolab.txt"),
    JUNIT("junit.xml");

    /** The name of the file in a submission's folder {@code exports}. */
    private final String fileName;

    Format(String fileName) {
      this.fileName = fileName;
    }

    /** The name on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Writes the tables of a class, or a file for each submission: {@code OUT/ID/exports/FILE}.
   * Returns a sentence for each submission without a file.
   */
  public static List<String> write(Format format, Path out) throws IOException {
    ClassResults all = ClassResults.read(out);
    List<String> notes = new ArrayList<>();
    all.missing().forEach(missing -> notes.add(missing.id() + ": " + missing.why()));
    if (format == Format.CSV || format == Format.EXCEL) {
      writeTable(format, out, "grades", CsvTables.grades(all));
      writeTable(format, out, "tests", CsvTables.tests(all));
      writeTable(format, out, "submissions", CsvTables.submissions(all));
      writeTable(format, out, "students", CsvTables.students(all));
      writeTable(format, out, "skipped", CsvTables.skipped(all));
      return notes;
    }
    for (SubmissionResult result : all.results()) {
      Path file = all.folder(result).resolve("exports").resolve(format.fileName);
      if (!write(format, result, file)) {
        notes.add(result.id() + ": not exported to " + format + ", because it has no grade yet");
      }
    }
    return notes;
  }

  /** Writes a table. An empty one is deleted, so that no outdated rows remain. */
  private static void writeTable(Format format, Path out, String name, String table)
      throws IOException {
    // Without the mark, Excel reads a table in the character set of the machine's language.
    String mark = format == Format.EXCEL ? BYTE_ORDER_MARK : "";
    String suffix = format == Format.EXCEL ? "-excel.csv" : ".csv";
    Path file = out.resolve(name + suffix);
    if (table.isEmpty()) {
      Files.deleteIfExists(file);
    } else {
      Files.writeString(file, mark + table);
    }
  }

  /** Says where {@link #write} has written the files. */
  public static String place(Format format, Path out) {
    return switch (format) {
      case CSV -> "%s and tests.csv".formatted(out.resolve("grades.csv"));
      case EXCEL -> "%s and tests-excel.csv".formatted(out.resolve("grades-excel.csv"));
      default -> out.resolve("ID").resolve("exports").resolve(format.fileName).toString();
    };
  }

  /** Writes the file of one submission. Returns whether there is one. */
  private static boolean write(Format format, SubmissionResult result, Path file)
      throws IOException {
    Optional<String> text =
        switch (format) {
          case CSV, EXCEL -> throw new IllegalArgumentException("tables cover the whole class");
          case GRADESCOPE -> GradescopeOutput.of(result);
          case PRAIRIELEARN -> Optional.of(PrairieLearnOutput.of(result));
          case AUTOLAB -> autolab(result);
          case JUNIT -> Optional.of(JUnitXml.of(result));
        };
    Files.createDirectories(file.toAbsolutePath().getParent());
    if (text.isPresent()) {
      Files.writeString(file, text.get());
    } else {
      // A file of an older grading would be mistaken for this one's.
      Files.deleteIfExists(file);
    }
    return text.isPresent();
  }

  /** Autolab reads scores from the last line. Each part is a problem. Empty if there is no mark. */
  static Optional<String> autolab(SubmissionResult result) {
    if (result.points().isEmpty()) {
      return Optional.empty();
    }
    StringBuilder text = new StringBuilder(FeedbackText.status(result)).append('\n');
    result
        .tests()
        .forEach(test ->
            text.append(test.name()).append(": ").append(FeedbackText.outcome(test)).append('\n'));
    Map<String, Double> scores = new LinkedHashMap<>();
    result.parts().forEach(part -> scores.merge(part.name(), part.points(), Double::sum));
    // The scores must be a single line.
    return Optional.of(text + new Gson().toJson(Map.of("scores", scores)) + "\n");
  }
}
