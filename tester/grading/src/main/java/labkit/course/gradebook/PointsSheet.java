package labkit.course.gradebook;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.UsageException;
import labkit.course.results.ClassResults;
import labkit.course.sheets.Sheet;
import labkit.course.sheets.Sheet.Row;
import labkit.grader.grades.Entries;
import labkit.grader.grades.HandPart;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.Plan;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * A spreadsheet with the points for the parts that staff grade by hand. Its students are matched as
 * a gradebook's are, or by their IDs in the grader's tables.
 */
public final class PointsSheet {

  private static final int MAX_COMMENT_LENGTH = 5_000;
  private static final String COMMENT = "(?:comments?|feedback)";

  private final Sheet sheet;
  private final Map<String, Map<String, String>> entries = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();

  /** A part's columns. */
  private record Columns(HandPart part, int points, Optional<Integer> comments) {}

  /** Throws a {@link UsageException} for the first cell that is invalid. */
  public PointsSheet(Path file, @Nullable String idColumn, ClassResults all, Plan plan)
      throws IOException {
    sheet = IdIndex.readSheet(file, idColumn);
    List<Columns> columns = findColumns(plan.handParts());
    List<StoredSubmission> submissions = StoredSubmission.readAll(all, plan);
    Layout layout =
        Layout.of(
            sheet,
            submissions,
            plan.name(),
            new GradebookOptions(sheet.heading(columns.getFirst().points), idColumn, null));
    Map<Row, List<String>> idsByStudent = match(layout, submissions);
    for (Row student : layout.students) {
      Map<String, String> values = read(student, columns);
      List<String> ids = idsByStudent.getOrDefault(student, List.of());
      if (!values.isEmpty() && ids.size() == 1) {
        add(ids.getFirst(), values, student);
      } else if (!values.isEmpty()) {
        problems.add(
            "row %d: %s %s; use the ID from grades.csv"
                .formatted(
                    student.number(),
                    Sheet.quote(layout.id(student)),
                    ids.isEmpty()
                        ? "matches no submission for certain"
                        : "has several submissions"));
      }
    }
  }

  /** For each submission's ID, the values by the fields of {@link Entries}. */
  public Map<String, Map<String, String>> entries() {
    return entries;
  }

  /** A sentence for each row that was left out. */
  public List<String> problems() {
    return problems;
  }

  // ---- Columns

  private List<Columns> findColumns(List<HandPart> parts) {
    Map<HandPart, Integer> found = new LinkedHashMap<>();
    for (HandPart part : parts) {
      String name = Sheet.normalize(part.name());
      only(
              heading ->
                  heading.equalsIgnoreCase(name) || ColumnHeading.parse(heading).hasTitle(name),
              name)
          .ifPresent(column -> found.put(part, column));
    }
    if (found.isEmpty()) {
      throw sheet.error(
          parts.stream()
              .map(part -> Sheet.quote(part.name()))
              .collect(Collectors.joining(" or ", "there is no column named ", "")));
    }
    List<Columns> all = new ArrayList<>();
    found.forEach((part, column) -> {
      requireSameMaximum(part, column);
      String prefix =
          "(?:%s[ :_-]+)%s"
              .formatted(Pattern.quote(Sheet.normalize(part.name())), found.size() == 1 ? "?" : "");
      Pattern heading = Pattern.compile("(?iu)" + prefix + COMMENT);
      all.add(
          new Columns(
              part, column, only(heading.asMatchPredicate(), "comments on " + part.name())));
    });
    if (found.size() > 1
        && !sheet.columns(Pattern.compile("(?i)" + COMMENT).asMatchPredicate()).isEmpty()) {
      throw sheet.error(
          "say which part the comments are on, with a heading such as "
              + Sheet.quote(all.getFirst().part.name() + " comment"));
    }
    return all;
  }

  private Optional<Integer> only(Predicate<String> hasHeading, String content) {
    List<Integer> columns = sheet.columns(hasHeading);
    if (columns.size() > 1) {
      throw sheet.error("several columns may have " + content + "; rename all but one");
    }
    return columns.stream().findFirst();
  }

  private void requireSameMaximum(HandPart part, int column) {
    List<String> stated =
        new ArrayList<>(List.of(ColumnHeading.parse(sheet.heading(column)).scale()));
    sheet.body().stream()
        .filter(row -> RosterColumns.isMaximumRow(sheet, row))
        .forEach(row -> stated.add(row.get(column)));
    for (String maximum : stated) {
      if (!maximum.isEmpty()
          && GradeColumn.parse(maximum)
              .filter(it -> it.doubleValue() == part.maxPoints())
              .isEmpty()) {
        throw sheet.error(
            "the file grades %s out of %s, but the plan gives it %s points"
                .formatted(
                    part.name(),
                    Sheet.quote(maximum),
                    PlainText.formatNumber(part.maxPoints(), 4)));
      }
    }
  }

  // ---- Rows

  private Map<Row, List<String>> match(Layout layout, List<StoredSubmission> submissions) {
    IdIndex ids = IdIndex.of(sheet, layout.students, sheet.idColumns());
    Map<Row, List<String>> idsByStudent = new HashMap<>();
    for (StoredSubmission submission : submissions) {
      Match match = layout.match(submission);
      // Only the layout can tell whose a bare number is.
      if (!StringUtils.isNumeric(submission.id()) && ids.find(submission.id()).size() == 1) {
        match = Match.of(ids.find(submission.id()));
      }
      for (Row student : match.doubts().isEmpty() ? match.students() : List.<Row>of()) {
        idsByStudent.computeIfAbsent(student, _ -> new ArrayList<>()).add(submission.id());
      }
    }
    return idsByStudent;
  }

  private Map<String, String> read(Row student, List<Columns> all) {
    Map<String, String> values = new LinkedHashMap<>();
    for (Columns columns : all) {
      HandPart part = columns.part;
      String cell = GradeColumn.withoutPlaceholder(student.get(columns.points));
      if (!cell.isEmpty()) {
        values.put(part.pointsField(), part.entryFor(parsePoints(cell, part, student)));
      }
      String comment = columns.comments.map(student::get).orElse("");
      if (comment.length() > MAX_COMMENT_LENGTH) {
        throw sheet.error(
            "the comment in row %d has more than %,d characters"
                .formatted(student.number(), MAX_COMMENT_LENGTH));
      } else if (!comment.isEmpty()) {
        values.put(
            part.commentField(),
            comment.equalsIgnoreCase("none")
                ? ""
                : PlainText.sanitizeLine(comment, MAX_COMMENT_LENGTH));
      }
    }
    return values;
  }

  private double parsePoints(String cell, HandPart part, Row student) {
    return GradeColumn.parse(cell)
        .map(BigDecimal::doubleValue)
        .filter(points -> points >= 0 && points <= part.maxPoints())
        .orElseThrow(() ->
            sheet.error(
                "%s in row %d must be a number from 0 to %s, not %s"
                    .formatted(
                        part.name(),
                        student.number(),
                        PlainText.formatNumber(part.maxPoints(), 4),
                        Sheet.quote(cell))));
  }

  /** The members of a group share a submission, so they must not have different values. */
  private void add(String id, Map<String, String> values, Row student) {
    Map<String, String> known = entries.computeIfAbsent(id, _ -> new LinkedHashMap<>());
    values.forEach((field, value) -> {
      if (!known.computeIfAbsent(field, _ -> value).equals(value)) {
        throw sheet.error(
            "row %d and an earlier row both belong to %s, but disagree on the %s"
                .formatted(student.number(), id, field));
      }
    });
  }
}
