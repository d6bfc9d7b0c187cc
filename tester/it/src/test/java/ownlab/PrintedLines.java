package ownlab;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares a command's output with the output that docs/authors/own-lab.md shows for it. */
final class PrintedLines {

  /** Matches any number of lines. */
  private static final String ELLIPSIS = "...";

  /** Times, sizes and the seeds that fail differ between machines and versions. */
  private static final Pattern NUMBERS = Pattern.compile("\\d+(\\.\\d+)?(, \\d+)*");

  private PrintedLines() {}

  static boolean matches(List<String> shown, List<String> printed) {
    String pattern =
        shown.stream()
            .map(line ->
                line.equals(ELLIPSIS) ? "(?:.*\n)*?" : Pattern.quote(normalize(line)) + "\n")
            .collect(Collectors.joining());
    String text =
        printed.stream().map(line -> normalize(line) + "\n").collect(Collectors.joining());
    return text.matches(pattern);
  }

  private static String normalize(String line) {
    return NUMBERS.matcher(line).replaceAll("#").replaceAll("\\s+", " ").strip();
  }
}
