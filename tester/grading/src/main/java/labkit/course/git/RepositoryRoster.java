package labkit.course.git;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import labkit.UsageException;
import labkit.course.sheets.Sheet;
import labkit.course.sheets.Sheet.Row;
import labkit.course.uploads.SubmissionNames;
import labkit.grader.grades.Entries;
import org.jspecify.annotations.Nullable;

/** The instructor's list of students and their repositories. */
public record RepositoryRoster(Path file, List<Student> students) {

  private static final Predicate<String> IS_ID = heading("id|username");
  private static final Predicate<String> IS_URL =
      heading("(student.)?(repository|repo)(.url)?|url");
  private static final Pattern COMMIT_ID = Pattern.compile("\\p{XDigit}{7,64}");
  private static final Pattern CREDENTIALS = Pattern.compile("(?i)^(https?://)[^/]*@");

  /** Withdraws an extension or a commit, since a blank cell changes nothing. */
  private static final String NONE = "none";

  /**
   * One row of the roster.
   *
   * @param id the ID of the student's row in the results
   * @param url empty if the cell is blank
   * @param entries the values of the cells that are not blank, by the fields of {@link Entries}
   */
  public record Student(String id, String url, Map<String, String> entries) {}

  private static Predicate<String> heading(String regex) {
    return Pattern.compile(regex, Pattern.CASE_INSENSITIVE).asMatchPredicate();
  }

  /** Reads a CSV file, or throws a {@link UsageException} for the first cell that is invalid. */
  public static RepositoryRoster read(Path file, @Nullable String idColumn, ZonedDateTime deadline)
      throws IOException {
    Sheet sheet =
        new Sheet(file, idColumn == null ? IS_ID : Sheet.normalize(idColumn)::equalsIgnoreCase);
    List<Integer> urls = sheet.columns(IS_URL);
    if (urls.size() != 1) {
      throw sheet.error("there must be exactly one column named Repository");
    } else if (sheet.idColumns().size() > 1) {
      throw sheet.error("several columns have IDs; choose one with --id-column");
    } else if (sheet.body().isEmpty()) {
      throw sheet.error("there are no students below the header");
    }
    // Ignoring a column of extensions would make students late.
    List<Integer> suspects = sheet.columns(heading("(?!extension$).*(exten|deadline|\\bdue).*"));
    if (!suspects.isEmpty()) {
      throw sheet.error(
          "the column %s may hold extensions; name it Extension, or remove it"
              .formatted(Sheet.quote(sheet.heading(suspects.getFirst()))));
    }
    Map<String, Integer> rowsById = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    List<Student> students = new ArrayList<>();
    for (Row row : sheet.body()) {
      Student student = readRow(sheet, row, urls.getFirst(), deadline);
      Integer earlier = rowsById.put(student.id, row.number());
      if (earlier != null) {
        throw sheet.error(
            "rows %d and %d have the same ID, %s".formatted(earlier, row.number(), student.id));
      }
      students.add(student);
    }
    return new RepositoryRoster(file, students);
  }

  private static Student readRow(Sheet sheet, Row row, int urlColumn, ZonedDateTime deadline) {
    String id = row.get(sheet.idColumns().getFirst());
    if (id.isEmpty()) {
      throw sheet.error("row %d has no ID".formatted(row.number()));
    }
    Map<String, String> entries = new LinkedHashMap<>();
    String url = row.get(urlColumn);
    if (!url.isEmpty()) {
      entries.put(CommitChoice.REPOSITORY, CREDENTIALS.matcher(url).replaceFirst("$1"));
    }
    String where = "%s: the extension in row %d".formatted(sheet.file(), row.number());
    readCell(
        sheet,
        row,
        CommitChoice.EXTENSION,
        text -> Deadlines.format(Deadlines.parse(text, deadline.getZone(), where)),
        entries);
    readCell(sheet, row, CommitChoice.COMMIT, text -> commitId(text, sheet, row), entries);
    return new Student(SubmissionNames.id(id), url, entries);
  }

  private static void readCell(
      Sheet sheet, Row row, String field, UnaryOperator<String> parse, Map<String, String> into) {
    sheet
        .column(field)
        .map(row::get)
        .filter(cell -> !cell.isEmpty())
        .ifPresent(cell -> into.put(field, cell.equalsIgnoreCase(NONE) ? "" : parse.apply(cell)));
  }

  private static String commitId(String text, Sheet sheet, Row row) {
    if (!COMMIT_ID.matcher(text).matches()) {
      throw sheet.error(
          "the commit in row %d must be at least 7 digits of a commit's ID, not %s"
              .formatted(row.number(), Sheet.quote(text)));
    }
    return text.toLowerCase(Locale.ROOT);
  }
}
