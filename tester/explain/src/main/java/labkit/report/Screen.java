package labkit.report;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import labkit.events.Report;

/** The terminal window that a failure report should fit in. */
public final class Screen {

  public static final int ROWS = 24;
  public static final int COLUMNS = 120;

  private static final int MIN_COLUMNS = 40;

  private Screen() {}

  /** The width that the {@code lab} script has found; empty if the output is not for a terminal. */
  public static OptionalInt terminalColumns() {
    String columns = System.getenv().getOrDefault("LAB_COLUMNS", "");
    return columns.matches("[1-9]\\d{0,3}")
        ? OptionalInt.of(Math.max(MIN_COLUMNS, Integer.parseInt(columns)))
        : OptionalInt.empty();
  }

  /**
   * Breaks a line between words, and indents the later rows by {@code hang} more than the first.
   */
  public static List<String> wrap(String line, int hang, int columns) {
    int depth = line.length() - line.stripLeading().length();
    String indent = " ".repeat(Math.min(depth + hang, columns / 2));
    List<String> rows = new ArrayList<>();
    String rest = line.stripTrailing();
    while (rest.length() > columns) {
      int end = rest.lastIndexOf(' ', columns);
      int start = Math.max(depth, indent.length());
      end = end > start ? end : rest.indexOf(' ', Math.max(start, columns));
      if (end < 0) {
        break;
      }
      rows.add(rest.substring(0, end));
      rest = indent + rest.substring(end).stripLeading();
    }
    rows.add(rest);
    return rows;
  }

  public static List<String> wrap(List<String> lines, int columns) {
    return lines.stream().flatMap(line -> wrap(line, Report.HANG, columns).stream()).toList();
  }

  /** What a terminal of this width shows of a report. */
  public static List<String> wrap(Report report, int columns) {
    return report.onScreen().lines().stream()
        .flatMap(line ->
            line.role().canWrap()
                ? wrap(line.toString(), Report.HANG, columns).stream()
                : Stream.of(line.toString()))
        .toList();
  }

  /** Wraps a sentence that ends in a command, which gets its own row rather than being broken. */
  public static List<String> wrapBefore(String text, String command, int columns) {
    List<String> rows = new ArrayList<>(wrap(text, 0, columns));
    boolean fits = rows.getLast().length() + command.length() < columns;
    rows.add((fits ? rows.removeLast() + " " : "    ") + command);
    return rows;
  }

  /** How many rows the lines take once they are wrapped. */
  public static int rows(List<String> lines) {
    return lines.stream().mapToInt(line -> Math.max(1, Math.ceilDiv(line.length(), COLUMNS))).sum();
  }
}
