package mistakes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import mistakes.Finder.Judged;
import mistakes.Finder.Sign;
import mistakes.Finder.Verdict;

/** Reads text files that describe solutions. docs/internals/mistakes.md explains their format. */
final class SolutionFile {

  private static final Pattern TITLE = Pattern.compile("\\[([a-zA-Z0-9-]+)]");
  private static final Pattern KEY = Pattern.compile("([a-z]+): +(.+)");
  private static final Pattern TEST = Pattern.compile("(\\w+) (\\w+)(?: SEED=(\\d+))?");
  private static final String NEXT_PLACE = "...";

  private SolutionFile() {}

  /**
   * A line, and those below it that begin with a space, + or -.
   *
   * @param place the path of the file and the number of the line
   * @param key empty if the line has none, such as that of a title
   */
  private record Entry(String place, String key, String value, List<String> text) {

    /** The text without the lines that begin with a sign, and without the first column. */
    private String textWithout(String sign) {
      return text.stream()
          .filter(line -> !line.startsWith(sign))
          .map(line -> line.substring(1))
          .collect(Collectors.joining("\n"));
    }
  }

  /**
   * Reads all solutions of a file.
   *
   * @param known those that {@code in:} can name, besides the ones above it
   * @throws IllegalArgumentException if a line is wrong
   */
  static List<EditedSolution> read(Path path, List<EditedSolution> known) throws IOException {
    List<EditedSolution> all = new ArrayList<>(known);
    for (Entry entry : entries(path)) {
      try {
        if (entry.key.isEmpty()) {
          all.add(titled(entry, all));
        } else if (all.size() > known.size()) {
          all.add(with(entry, all.removeLast(), all));
        } else {
          throw new IllegalArgumentException("a [title] must come first");
        }
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(entry.place + ": " + e.getMessage(), e);
      }
    }
    return List.copyOf(all.subList(known.size(), all.size()));
  }

  private static List<Entry> entries(Path path) throws IOException {
    List<Entry> entries = new ArrayList<>();
    int number = 0;
    for (String line : Files.readAllLines(path)) {
      number++;
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      if (" +-".indexOf(line.charAt(0)) >= 0 && !entries.isEmpty()) {
        entries.getLast().text.add(line);
        continue;
      }
      String place = path + ":" + number;
      Matcher pair = KEY.matcher(line.strip());
      if (pair.matches()) {
        entries.add(new Entry(place, pair.group(1), pair.group(2), new ArrayList<>()));
      } else if (line.strip().equals(NEXT_PLACE) && !entries.isEmpty()) {
        Entry last = entries.getLast();
        entries.add(new Entry(place, last.key, last.value, new ArrayList<>()));
      } else {
        entries.add(new Entry(place, "", line.strip(), new ArrayList<>()));
      }
    }
    return entries;
  }

  private static EditedSolution titled(Entry entry, List<EditedSolution> others) {
    Matcher title = TITLE.matcher(entry.value);
    if (!title.matches()) {
      throw new IllegalArgumentException("neither a [title] nor a key with a value");
    }
    if (others.stream().anyMatch(other -> other.title().equals(title.group(1)))) {
      throw new IllegalArgumentException("there is another solution " + title.group(1));
    }
    String sentence = entry.text.stream().map(String::strip).collect(Collectors.joining(" "));
    return new EditedSolution(title.group(1), sentence, Base.REFERENCE, List.of(), Finder.NONE);
  }

  private static EditedSolution with(Entry entry, EditedSolution it, List<EditedSolution> others) {
    if (!entry.key.equals("file") && !entry.text.isEmpty()) {
      throw new IllegalArgumentException("the lines below it belong to no file:");
    }
    return switch (entry.key) {
      case "in" -> it.in(EditedSolution.named(entry.value, others));
      case "test" -> it.with(finder(Sign.FAILURE, entry.value, it.finder().lines()));
      case "warning" -> it.with(finder(Sign.WARNING, entry.value, it.finder().lines()));
      case "race" -> it.with(finder(Sign.RACE, entry.value, it.finder().lines()));
      case "names", "near", "misleads" -> {
        Verdict verdict = Verdict.valueOf(entry.key.toUpperCase(Locale.ROOT));
        yield it.with(it.finder().with(Judged.parse(verdict, entry.value)));
      }
      case "file" -> {
        if (!Files.exists(it.base().root().resolve(entry.value))) {
          throw new IllegalArgumentException("there is no file " + entry.value);
        }
        yield it.with(
            new Change(entry.value, entry.textWithout("+"), entry.textWithout("-"), entry.place));
      }
      default ->
          throw new IllegalArgumentException(
              "the key is none of in, test, warning, race, names, near, misleads, file");
    };
  }

  private static Finder finder(Sign sign, String value, List<Judged> lines) {
    Matcher words = TEST.matcher(value);
    if (!words.matches()) {
      throw new IllegalArgumentException("expected LAB TEST, and perhaps SEED=NUMBER");
    }
    int seed = words.group(3) == null ? 1 : Integer.parseInt(words.group(3));
    return new Finder(sign, LabRun.lab(words.group(1)), words.group(2), seed, lines);
  }
}
