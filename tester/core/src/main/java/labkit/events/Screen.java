package labkit.events;

import java.util.List;

/** The terminal window that a failure report should fit in. */
public final class Screen {

  public static final int ROWS = 24;
  public static final int COLUMNS = 120;

  private Screen() {}

  /** How many rows the lines take once they are wrapped. */
  public static int rows(List<String> lines) {
    return lines.stream().mapToInt(line -> Math.max(1, Math.ceilDiv(line.length(), COLUMNS))).sum();
  }
}
