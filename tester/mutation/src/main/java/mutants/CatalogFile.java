package mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.TextFile;
import mutants.Detector.Label;
import mutants.Detector.LabelRule;
import mutants.Detector.Symptom;
import org.apache.commons.lang3.Validate;

/** Parses one file of the {@link Catalog}. docs/contributors/mutants.md describes the format. */
final class CatalogFile {

  private static final Pattern TITLE = Pattern.compile("\\[([a-zA-Z0-9-]+)]");
  private static final Pattern KEY = Pattern.compile("([a-z]+): +(.+)");
  private static final Pattern TEST = Pattern.compile("(\\S+) (\\w+)(?: SEED=(\\d+))?");
  private static final String NEXT_PATCH = "...";

  private CatalogFile() {}

  /**
   * A line and its continuation lines, which start with a space, + or -.
   *
   * @param location the file and line number
   * @param key empty if the line has none, as with a title
   */
  private record Entry(String location, String key, String value, List<String> text) {

    /** One side of a diff: drops the lines with this sign, and strips the first column. */
    private String textWithout(String sign) {
      return text.stream()
          .filter(line -> !line.startsWith(sign))
          .map(line -> line.substring(1))
          .collect(Collectors.joining("\n"));
    }
  }

  /**
   * Reads all solutions in a file.
   *
   * @param known the solutions that {@code in:} may name, besides earlier ones in this file
   * @throws IllegalArgumentException if a line is invalid
   */
  static List<PatchedSolution> read(Path path, List<PatchedSolution> known) throws IOException {
    List<PatchedSolution> all = new ArrayList<>(known);
    for (Entry entry : entries(path)) {
      try {
        if (entry.key.isEmpty()) {
          all.add(newSolution(entry, all));
        } else if (all.size() > known.size()) {
          all.add(applyEntry(entry, all.removeLast(), all));
        } else {
          throw new IllegalArgumentException("expected a [title] before the first key");
        }
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(entry.location + ": " + e.getMessage(), e);
      }
    }
    return List.copyOf(all.subList(known.size(), all.size()));
  }

  private static List<Entry> entries(Path path) throws IOException {
    List<Entry> entries = new ArrayList<>();
    int number = 0;
    for (String line : TextFile.read(path).lines().toList()) {
      number++;
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      if (" +-".indexOf(line.charAt(0)) >= 0 && !entries.isEmpty()) {
        entries.getLast().text.add(line);
        continue;
      }
      String location = path + ":" + number;
      Matcher pair = KEY.matcher(line.strip());
      if (pair.matches()) {
        entries.add(new Entry(location, pair.group(1), pair.group(2), new ArrayList<>()));
      } else if (line.strip().equals(NEXT_PATCH) && !entries.isEmpty()) {
        Entry last = entries.getLast();
        entries.add(new Entry(location, last.key, last.value, new ArrayList<>()));
      } else {
        entries.add(new Entry(location, "", line.strip(), new ArrayList<>()));
      }
    }
    return entries;
  }

  private static PatchedSolution newSolution(Entry entry, List<PatchedSolution> others) {
    Matcher title = TITLE.matcher(entry.value);
    if (!title.matches()) {
      throw new IllegalArgumentException("expected a [title] or a key: value pair");
    }
    if (others.stream().anyMatch(other -> other.title().equals(title.group(1)))) {
      throw new IllegalArgumentException("duplicate title: " + title.group(1));
    }
    String description = entry.text.stream().map(String::strip).collect(Collectors.joining(" "));
    return new PatchedSolution(
        title.group(1), description, BaseSolution.REFERENCE, List.of(), Detector.NONE);
  }

  private static PatchedSolution applyEntry(
      Entry entry, PatchedSolution solution, List<PatchedSolution> others) {
    if (!entry.key.equals("file") && !entry.text.isEmpty()) {
      throw new IllegalArgumentException("a patch must follow a file: line");
    }
    return switch (entry.key) {
      case "in" -> solution.onTopOf(PatchedSolution.named(entry.value, others));
      case "test" -> withDetector(solution, Symptom.FAILURE, entry.value);
      case "warning" -> withDetector(solution, Symptom.WARNING, entry.value);
      case "race" -> withDetector(solution, Symptom.RACE, entry.value);
      case "names", "near", "misleads" -> {
        Label label = Label.valueOf(entry.key.toUpperCase(Locale.ROOT));
        yield solution.with(solution.detector().with(LabelRule.parse(label, entry.value)));
      }
      case "file" -> {
        if (!Files.exists(solution.base().root.resolve(entry.value))) {
          throw new IllegalArgumentException("no such file: " + entry.value);
        }
        yield solution.with(
            new Patch(entry.value, entry.textWithout("+"), entry.textWithout("-"), entry.location));
      }
      default ->
          throw new IllegalArgumentException(
              "unknown key; expected one of in, test, warning, race, names, near, misleads, file");
    };
  }

  private static PatchedSolution withDetector(PatchedSolution mutant, Symptom symptom, String run) {
    Matcher words = TEST.matcher(run);
    Validate.isTrue(words.matches(), "expected LAB TEST [SEED=NUMBER]");
    Lab lab = Catalog.lab(words.group(1));
    int seed = words.group(3) == null ? 1 : Integer.parseInt(words.group(3));
    return mutant.with(
        new Detector(symptom, lab, words.group(2), seed, mutant.detector().labelRules()));
  }
}
