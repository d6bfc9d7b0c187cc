package ownlab;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares what a command prints with what the page shows. */
final class PrintedLines {

  /** Stands for any number of lines. */
  private static final String LEFT_OUT = "...";

  /** Times, sizes and the seeds that fail differ between machines and versions. */
  private static final Pattern NUMBERS = Pattern.compile("\\d+(\\.\\d+)?(, \\d+)*");

  private PrintedLines() {}

  static boolean match(List<String> shown, List<String> printed) {
    String pattern =
        shown.stream()
            .map(line -> line.equals(LEFT_OUT) ? "(?:.*\n)*?" : Pattern.quote(plain(line)) + "\n")
            .collect(Collectors.joining());
    String text = printed.stream().map(line -> plain(line) + "\n").collect(Collectors.joining());
    return text.matches(pattern);
  }

  private static String plain(String line) {
    return NUMBERS.matcher(line).replaceAll("#").replaceAll("\\s+", " ").strip();
  }
}
