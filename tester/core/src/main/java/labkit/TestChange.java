package labkit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A change to the labs' tests or tables of choices, which earlier rules undo. It is written as its
 * reason, in lines that start with {@code #}, followed by the output of {@code git diff}. Hunks are
 * found by their text, so their line numbers and counts may be out of date.
 *
 * @param hunksByFile by path from the project's root, with slashes
 */
record TestChange(String reason, Map<String, List<Hunk>> hunksByFile) {

  private static final Pattern BEFORE_REASON = Pattern.compile("(?m)^(?=#)(?<!^#.{0,999}\n)");
  private static final Pattern FILE_HEADER = Pattern.compile("(?m)^diff --git ");
  private static final Pattern SAME_PATH_TWICE = Pattern.compile("\\w/(\\S+) \\w/\\1\n");
  private static final Pattern HUNK_HEADER = Pattern.compile("(?m)^@@.*\n");

  /** Each line starts with a space if it is context, with + if it was added, or else with -. */
  record Hunk(List<String> lines) {

    /**
     * Empty unless the changed lines are in exactly one place. All but the nearest line of context
     * on each side may have been edited.
     */
    Optional<List<String>> undo(List<String> file) {
      int before = contextLength(lines);
      int after = contextLength(lines.reversed());
      for (int context = Math.max(1, Math.max(before, after)); context >= 1; context--) {
        Hunk trimmed =
            new Hunk(
                lines.subList(
                    Math.max(0, before - context), lines.size() - Math.max(0, after - context)));
        List<String> current = trimmed.without('-');
        int[] starts =
            IntStream.rangeClosed(0, file.size() - current.size())
                .filter(start -> matchesAt(file, start, current))
                .toArray();
        if (starts.length == 1) {
          List<String> earlier = new ArrayList<>(file.subList(0, starts[0]));
          earlier.addAll(trimmed.without('+'));
          earlier.addAll(file.subList(starts[0] + current.size(), file.size()));
          return Optional.of(earlier);
        }
      }
      return Optional.empty();
    }

    private static int contextLength(List<String> lines) {
      return (int) lines.stream().takeWhile(line -> line.startsWith(" ")).count();
    }

    private static boolean matchesAt(List<String> file, int start, List<String> wanted) {
      return IntStream.range(0, wanted.size())
          .allMatch(i -> file.get(start + i).strip().equals(wanted.get(i).strip()));
    }

    private List<String> without(char mark) {
      return lines.stream().filter(it -> it.charAt(0) != mark).map(it -> it.substring(1)).toList();
    }

    private boolean deletesFile() {
      return without('-').isEmpty();
    }
  }

  /** The changes in a patch file, oldest first. Throws IllegalArgumentException if malformed. */
  static List<TestChange> parseAll(String patch) {
    return BEFORE_REASON
        .splitAsStream(patch)
        .filter(text -> !text.isBlank())
        .map(TestChange::parse)
        .toList();
  }

  private static TestChange parse(String text) {
    List<String> sections = FILE_HEADER.splitAsStream(text).toList();
    String reason = sections.getFirst().replaceAll("(?m)^#", "").strip().replaceAll("\\s+", " ");
    require(!reason.isEmpty() && sections.size() > 1, "a change needs a reason and a diff", text);
    Map<String, List<Hunk>> hunksByFile = new LinkedHashMap<>();
    for (String diff : sections.subList(1, sections.size())) {
      Matcher paths = SAME_PATH_TWICE.matcher(diff);
      List<Hunk> hunks =
          HUNK_HEADER.splitAsStream(diff).skip(1).map(TestChange::parseHunk).toList();
      require(
          paths.lookingAt() && !hunks.isEmpty(),
          "each diff must edit one file, as with git diff --no-renames",
          reason);
      require(
          hunksByFile.put(paths.group(1), hunks) == null,
          "a second diff of the same file needs a reason of its own",
          reason);
    }
    return new TestChange(reason, hunksByFile);
  }

  private static Hunk parseHunk(String text) {
    // An editor may have removed the space from a blank line of context.
    List<String> lines =
        text.replaceFirst("\n+\\z", "")
            .lines()
            .filter(line -> !line.startsWith("\\")) // "No newline at end of file"
            .map(line -> line.isEmpty() ? " " : line)
            .toList();
    require(
        lines.stream().allMatch(line -> " +-".indexOf(line.charAt(0)) >= 0)
            && Hunk.contextLength(lines) < lines.size(),
        "not a hunk of a diff",
        text);
    return new Hunk(lines);
  }

  private static void require(boolean condition, String problem, String where) {
    if (!condition) {
      throw new IllegalArgumentException(problem + ": " + where);
    }
  }

  /**
   * The earlier texts of the changed files, or empty if one was edited in the same lines. Missing
   * files are left out, because a handout has only some labs.
   */
  Optional<Map<String, String>> undo(Function<String, Optional<String>> read) {
    Map<String, String> earlier = new HashMap<>();
    if (hunksByFile.keySet().stream().allMatch(file -> read.apply(file).isEmpty())) {
      return Optional.of(earlier);
    }
    for (Map.Entry<String, List<Hunk>> file : hunksByFile.entrySet()) {
      Optional<String> text = read.apply(file.getKey());
      if (text.isPresent() || file.getValue().getFirst().deletesFile()) {
        Optional<List<String>> lines = Optional.of(text.orElse("").lines().toList());
        for (Hunk hunk : file.getValue()) {
          lines = lines.flatMap(hunk::undo);
        }
        if (lines.isEmpty()) {
          return Optional.empty();
        }
        earlier.put(file.getKey(), String.join("\n", lines.get()) + "\n");
      }
    }
    return Optional.of(earlier);
  }
}
