package labkit.course.gradebook;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.course.sheets.Sheet;
import labkit.course.sheets.Sheet.Row;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Strings;
import org.jspecify.annotations.Nullable;

/** Finds a sheet's rows by the IDs in some of its columns. */
final class IdIndex {

  private static final Pattern HEADING =
      Pattern.compile(
          "(sis|canvas)?(student|user|login|net|orgdefined|s)?id(number)?|(roster)?identifier"
              + "|student(number|no)|username|login|email(address)?"
              + "|github(user(name)?|login|handle)");

  /** What keeps a spreadsheet from reading an ID as a number: Brightspace's #0042, or '0042. */
  private static final Pattern TEXT_MARK = Pattern.compile("^[#']");

  /** How a spreadsheet saves a long number: 1.23457E+11. */
  private static final Pattern ROUNDED = Pattern.compile("\\d([.,]\\d+)?[Ee]\\+\\d+");

  private static final Pattern WHOLE_NUMBER = Pattern.compile("(\\d+)([.,]00?)?");

  private final Map<String, Set<Row>> rowsById = new HashMap<>();

  /** GitHub ignores the case of a username, and people write it with or without an @. */
  private final Map<String, Set<Row>> rowsByGitHubName = new HashMap<>();

  static boolean isIdHeading(String heading) {
    return HEADING.matcher(heading.toLowerCase(Locale.ROOT).replaceAll("[ _.-]", "")).matches();
  }

  /**
   * Reads a file with a row for each student. {@code idColumn} is null unless the user names it.
   */
  static Sheet readSheet(Path file, @Nullable String idColumn) throws IOException {
    Sheet sheet =
        new Sheet(
            file,
            idColumn == null ? IdIndex::isIdHeading : Sheet.normalize(idColumn)::equalsIgnoreCase);
    if (sheet.body().isEmpty()) {
      throw sheet.error("there are no students below the header; download the file again");
    }
    return sheet;
  }

  /** Indexes columns in which students may share a value, such as a placeholder for an address. */
  static IdIndex of(Sheet sheet, List<Row> rows, List<Integer> columns) {
    IdIndex index = new IdIndex();
    for (int column : columns) {
      boolean isGitHub = Strings.CI.contains(sheet.heading(column), "github");
      for (Row row : rows) {
        add(index.rowsById, key(row.get(column)), row);
        if (isGitHub) {
          add(index.rowsByGitHubName, gitHubKey(row.get(column)), row);
        }
      }
    }
    return index;
  }

  /** Indexes the main ID, and throws if one is repeated or damaged. */
  static IdIndex unique(Sheet sheet, List<Row> rows, Function<Row, String> idOf) {
    IdIndex index = new IdIndex();
    for (Row row : rows) {
      String id = idOf.apply(row);
      if (ROUNDED.matcher(id).matches()) {
        throw sheet.error(
            "the ID %s in row %d looks like a number that a spreadsheet rounded; download the file again"
                .formatted(Sheet.quote(id), row.number()));
      }
      List<Row> earlier = index.find(id);
      if (!earlier.isEmpty()) {
        throw sheet.error(
            "rows %d and %d have the same ID, %s; correct or delete the duplicate"
                .formatted(earlier.getFirst().number(), row.number(), Sheet.quote(id)));
      }
      add(index.rowsById, key(id), row);
    }
    return index;
  }

  static String withoutTextMark(String cell) {
    return TEXT_MARK.matcher(cell).replaceFirst("");
  }

  private static void add(Map<String, Set<Row>> index, String key, Row row) {
    if (!key.isEmpty()) {
      index.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(row);
    }
  }

  /** Spreadsheets reformat numbers. Case matters, as it does in grading, except in addresses. */
  private static String key(String cell) {
    String id = withoutTextMark(cell);
    Matcher number = WHOLE_NUMBER.matcher(id);
    if (number.matches()) {
      return "0" + StringUtils.stripStart(number.group(1), "0");
    }
    return id.contains("@") ? id.toLowerCase(Locale.ROOT) : id;
  }

  private static String gitHubKey(String name) {
    return Strings.CS.removeStart(name, "@").toLowerCase(Locale.ROOT);
  }

  List<Row> find(String id) {
    String normal = Sheet.normalize(id);
    Set<Row> rows = new LinkedHashSet<>(rowsById.getOrDefault(key(normal), Set.of()));
    rows.addAll(rowsByGitHubName.getOrDefault(gitHubKey(normal), Set.of()));
    return List.copyOf(rows);
  }

  /** Finds one student, all of whose IDs must lead to the same row or to none. */
  Match match(List<String> ids) {
    List<Row> rows = ids.stream().flatMap(id -> find(id).stream()).distinct().toList();
    String quoted = ids.stream().map(Sheet::quote).collect(Collectors.joining(" or "));
    return switch (rows.size()) {
      case 0 ->
          Match.none(ids.isEmpty() ? "an author has no ID" : "no student has the ID " + quoted);
      case 1 -> Match.of(rows);
      default ->
          Match.none(
              "rows %d and %d both have the ID %s"
                  .formatted(rows.get(0).number(), rows.get(1).number(), quoted));
    };
  }
}
