package labkit.course.reports;

import com.google.gson.FieldNamingPolicy;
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
import labkit.course.results.ClassResults;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.TestResult;
import org.apache.commons.lang3.function.FailableFunction;

/** Exports results in the formats that other programs read. */
public final class Exports {

  /** Writes {@code maxScore} as {@code max_score}, and omits null fields. */
  static final Gson PRETTY_JSON =
      new GsonBuilder()
          .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
          .setPrettyPrinting()
          .create();

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private static final List<Table> CSV_TABLES =
      List.of(
          new Table("grades", CsvTables::grades),
          new Table("tests", CsvTables::tests),
          new Table("submissions", CsvTables::submissions),
          new Table("students", CsvTables::students),
          new Table("skipped", CsvTables::skipped),
          new Table("commits", CsvTables::commits));

  private Exports() {}

  private record Table(String name, FailableFunction<ClassResults, String, IOException> text) {

    Path file(Format format, Path out) {
      return out.resolve(name + (format == Format.EXCEL ? "-excel.csv" : ".csv"));
    }
  }

  public enum Format {
    /** Tables for the whole class, such as {@code OUT/grades.csv}. */
    CSV("csv"),
    /** The same tables, encoded for Excel, such as {@code OUT/grades-excel.csv}. */
    EXCEL("csv"),
    GRADESCOPE("gradescope.json"),
    PRAIRIELEARN("prairielearn.json"),
    AUTOLAB("autolab.txt"),
    JUNIT("junit.xml");

    /** The formats that cover the whole class. */
    public static final List<Format> TABLES = List.of(CSV, EXCEL);

    /** The file's name in a submission's {@code exports} folder; unused for CSV and EXCEL. */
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
   * Writes the class's tables to the results folder, or one file per submission to {@code
   * OUT/ID/exports}. Returns a note for each submission that could not be exported.
   *
   * @param visibility matters only to Gradescope
   */
  public static List<String> write(Format format, ClassResults all, Visibility visibility)
      throws IOException {
    Path out = all.resultsFolder();
    List<String> notes = new ArrayList<>();
    all.missing().forEach(missing -> notes.add(missing.id() + ": " + missing.reason()));
    if (Format.TABLES.contains(format)) {
      GraderFiles files = new GraderFiles(out);
      for (Path file : tableFiles(format, out)) {
        files.requireUnedited(file);
      }
      for (Map.Entry<Path, String> table : tables(format, all).entrySet()) {
        writeOrDelete(files, table.getKey(), table.getValue());
      }
      return notes;
    }
    Path name = Path.of(ResultsFolder.EXPORTS, format.fileName);
    for (SubmissionResult result : all.results()) {
      new GraderFiles(all.folder(result)).requireUnedited(all.folder(result).resolve(name));
    }
    for (SubmissionResult result : all.results()) {
      ReplaysFile replays = ReplaysFile.read(all.folder(result), result);
      String text = formatSubmission(format, result, replays, visibility).orElse("");
      writeOrDelete(new GraderFiles(all.folder(result)), all.folder(result).resolve(name), text);
      if (text.isEmpty()) {
        String lack = result.isDecided() ? "no scores by part" : "no grade yet";
        notes.add(result.id() + ": not exported to " + format + ", because it has " + lack);
      } else if (result.isOutdated()) {
        notes.add(result.id() + ": exported the grade from an earlier plan; finish grading first");
      }
    }
    return notes;
  }

  /** Updates the tables for Excel, if they have been exported and nobody has edited them. */
  public static void refreshExcelTables(ClassResults all) throws IOException {
    Path out = all.resultsFolder();
    GraderFiles files = new GraderFiles(out);
    List<Path> exported = tableFiles(Format.EXCEL, out).stream().filter(Files::exists).toList();
    for (Path file : exported) {
      if (files.isEdited(file)) {
        return;
      }
    }
    if (!exported.isEmpty()) {
      write(Format.EXCEL, all, Visibility.VISIBLE);
    }
  }

  /** Every file that a table in this format may have. */
  public static List<Path> tableFiles(Format format, Path out) {
    return CSV_TABLES.stream().map(table -> table.file(format, out)).toList();
  }

  /** The text of each table's file; empty for a table that is left out. */
  public static Map<Path, String> tables(Format format, ClassResults all) throws IOException {
    // Without a byte order mark, Excel assumes the system's legacy encoding.
    String prefix = format == Format.EXCEL ? BYTE_ORDER_MARK : "";
    Map<Path, String> texts = new LinkedHashMap<>();
    for (Table table : CSV_TABLES) {
      String text = table.text().apply(all);
      texts.put(table.file(format, all.resultsFolder()), text.isEmpty() ? "" : prefix + text);
    }
    return texts;
  }

  /** If there is no text, deletes any old file, which would be mistaken for current results. */
  private static void writeOrDelete(GraderFiles files, Path file, String text) throws IOException {
    if (text.isEmpty()) {
      files.delete(file);
    } else {
      files.write(file, text);
    }
  }

  /** Tells the user where {@link #write} puts its main files. */
  public static String describeLocation(Format format, Path out) {
    return switch (format) {
      case CSV -> "%s and tests.csv".formatted(out.resolve("grades.csv"));
      case EXCEL -> "%s and tests-excel.csv".formatted(out.resolve("grades-excel.csv"));
      default ->
          out.resolve("ID").resolve(ResultsFolder.EXPORTS).resolve(format.fileName).toString();
    };
  }

  /** Empty if the format requires a grade and the result has none. */
  private static Optional<String> formatSubmission(
      Format format, SubmissionResult result, ReplaysFile replays, Visibility visibility) {
    return switch (format) {
      case CSV, EXCEL -> throw new IllegalArgumentException("tables cover the whole class");
      case GRADESCOPE -> GradescopeOutput.format(result, replays, visibility);
      case PRAIRIELEARN -> Optional.of(PrairieLearnOutput.format(result, replays));
      case AUTOLAB -> formatAutolab(result, replays);
      case JUNIT -> Optional.of(JUnitXml.format(result, replays));
    };
  }

  /** Autolab reads one score per part from the last line. Empty if there is no grade. */
  static Optional<String> formatAutolab(SubmissionResult result, ReplaysFile replays) {
    if (result.points().isEmpty() || (result.isDecided() && result.parts().isEmpty())) {
      return Optional.empty();
    }
    StringBuilder text =
        new StringBuilder(FeedbackText.describeStatus(result, replays)).append('\n');
    for (TestResult test : result.tests()) {
      text.append(test.name()).append(": ").append(FeedbackText.describeOutcome(test)).append('\n');
      Occurrence.in(result, test, replays)
          .flatMap(failure -> failure.replay().stream())
          .forEach(replay -> text.append(FeedbackText.replayLine(replay)).append('\n'));
    }
    Map<String, Double> scores = new LinkedHashMap<>();
    for (PartResult part : result.parts()) {
      // Autolab adds up the parts, so a decided total is spread over them.
      double points =
          result.isDecided() && result.maxPoints() > 0
              ? result.points().getAsDouble() * part.maxPoints() / result.maxPoints()
              : part.points();
      scores.merge(part.name(), points, Double::sum);
    }
    // The scores must be a single line.
    return Optional.of(text + new Gson().toJson(Map.of("scores", scores)) + "\n");
  }
}
