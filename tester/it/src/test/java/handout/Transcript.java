package handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.util.diff.Chunk;
import org.assertj.core.util.diff.Delta;
import org.assertj.core.util.diff.DiffUtils;

/**
 * A command and its output in a document: a "console" code block that starts with {@code $}. A
 * comment before the block says which solution to run it on, or why it is not run:
 *
 * <pre>{@code
 * <!-- with: skeleton -->               or: reference, mistake NAME
 * <!-- with: reference, simulated -->   slow in real time, and prints the same lines
 * <!-- not run: REASON -->
 * }</pre>
 *
 * <p>Numbers and column widths are ignored. A line of three dots matches any number of lines.
 *
 * @param location the document and line, such as {@code guide.md:12}
 * @param solution the solution to run the command on; empty if it is not run
 */
record Transcript(
    String location, String solution, boolean isSimulated, String command, List<String> lines) {

  private static final Pattern FENCE = Pattern.compile("\\s*```(\\w*)\\s*");
  private static final Pattern COMMENT =
      Pattern.compile("\\s*<!-- (?:with: ([^,]+)(, simulated)?|not run: .+) -->\\s*");
  private static final String ELLIPSIS = "...";

  /**
   * The reference runs with only one seed here. Checking many seeds is the job of {@code make
   * simulated}.
   */
  private static final String REFERENCE = "reference";

  private static final String ONE_SEED = "SEEDS=2";

  private static final Pattern SEEDS = Pattern.compile("\\bSEEDS=\\d+-\\d+\\b");

  /** The timestamp on a line that a test logs in real time. Simulated runs print no dates. */
  private static final Pattern DATE =
      Pattern.compile("^\\d{4}/\\d\\d/\\d\\d \\d\\d:\\d\\d:\\d\\d ");

  /** A number or a list of numbers, such as seeds or servers. Any such list matches any other. */
  private static final Pattern NUMBERS = Pattern.compile("\\d+(\\.\\d+)?(, \\d+(\\.\\d+)?)*");

  /** The ids of a run's faults and delays, which are ignored too. */
  private static final Pattern CHOICES = Pattern.compile("\\bONLY=[0-9A-Z,]+");

  Transcript {
    lines = List.copyOf(lines);
  }

  /**
   * Reads all transcripts in a document.
   *
   * @throws IllegalArgumentException if a block does not say how it is run
   */
  static List<Transcript> readAll(Path document) throws IOException {
    List<Transcript> transcripts = new ArrayList<>();
    List<String> all = Files.readAllLines(document);
    for (int i = 0; i < all.size(); i++) {
      Matcher fence = FENCE.matcher(all.get(i));
      if (fence.matches()) {
        int end = i + 1;
        while (!all.get(end).strip().equals("```")) {
          end++;
        }
        if (fence.group(1).equals("console")) {
          String location = document.getFileName() + ":" + (i + 1);
          transcripts.add(parse(location, i == 0 ? "" : all.get(i - 1), all.subList(i + 1, end)));
        }
        i = end;
      }
    }
    return transcripts;
  }

  private static Transcript parse(String location, String previousLine, List<String> block) {
    Matcher comment = COMMENT.matcher(previousLine);
    if (!comment.matches() || !block.getFirst().startsWith("$ ")) {
      throw new IllegalArgumentException(
          location + ": a comment must say with what the command is run, and $ must begin it");
    }
    String solution = comment.group(1) == null ? "" : comment.group(1).strip();
    String command = block.getFirst().substring(2);
    return new Transcript(
        location, solution, comment.group(2) != null, command, block.subList(1, block.size()));
  }

  /** A version of the command that prints the same output in less time. */
  String fastCommand() {
    String simulated =
        isSimulated
            ? command
                .replaceFirst("^make ", "make SIM=1 ")
                // Real-time runs skip the script tests.
                .replaceFirst("RUN=\"", "RUN=\"-skip TestScript ")
            : command;
    return solution.equals(REFERENCE) ? SEEDS.matcher(simulated).replaceFirst(ONE_SEED) : simulated;
  }

  /** Whether the actual output matches this transcript. */
  boolean matches(List<String> printed) {
    String pattern =
        lines.stream()
            .map(line -> isEllipsis(line) ? "(?s:.*\n)?" : Pattern.quote(normalize(line) + "\n"))
            .collect(Collectors.joining());
    return printed.stream()
        .map(line -> normalize(line) + "\n")
        .collect(Collectors.joining())
        .matches(pattern);
  }

  /** A readable diff, with - for the document's lines and + for the actual output. */
  List<String> diff(List<String> printed) {
    List<String> difference = new ArrayList<>();
    for (Delta<String> delta : DiffUtils.diff(normalize(lines), normalize(printed)).getDeltas()) {
      List<String> shown = linesOf(lines, delta.getOriginal());
      if (shown.isEmpty() || !shown.stream().allMatch(Transcript::isEllipsis)) {
        difference.add("line %d of the output:".formatted(delta.getRevised().getPosition() + 1));
        shown.forEach(line -> difference.add("- " + line));
        linesOf(printed, delta.getRevised()).forEach(line -> difference.add("+ " + line));
      }
    }
    return difference;
  }

  private static List<String> linesOf(List<String> lines, Chunk<String> chunk) {
    return lines.subList(chunk.getPosition(), chunk.getPosition() + chunk.size());
  }

  private static boolean isEllipsis(String line) {
    return line.strip().equals(ELLIPSIS);
  }

  private static List<String> normalize(List<String> lines) {
    return lines.stream().map(Transcript::normalize).toList();
  }

  private static String normalize(String line) {
    String withoutChoices = CHOICES.matcher(line).replaceAll("ONLY=#");
    String withoutDates = DATE.matcher(withoutChoices).replaceAll("0s ");
    String withoutNumbers =
        NUMBERS.matcher(withoutDates).replaceAll("#").replaceAll("\\s+", " ").strip();
    return withoutNumbers.replace("# seed ", "# seeds ");
  }

  @Override
  public String toString() {
    return location + " " + command;
  }
}
