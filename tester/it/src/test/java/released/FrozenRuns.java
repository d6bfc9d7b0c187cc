package released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.TestName;
import labkit.rules.Rules;
import mutants.RunHashes.Run;
import org.apache.commons.lang3.Validate;

/**
 * The output of {@code make hashes} at a release, with the stated changes since then applied.
 *
 * @param name starts each line of a stated change; for the reference, it is the release's commit
 * @param jdk the feature release of the JDK that made the runs
 */
record FrozenRuns(String name, Rules rules, int jdk, List<Run> runs) {

  static final Path FOLDER = Release.ARCHIVES.resolveSibling("released-hashes");

  /** Paragraphs, each of a reason in comment lines and then the runs that it has changed. */
  static final Path CHANGES = FOLDER.resolveSibling("released-hashes-changed.txt");

  static final String EXTENSION = ".txt";
  private static final Pattern HEADER = Pattern.compile("rules (\\S+), JDK (\\d+)");

  /** The runs of each release's reference solution. */
  static List<FrozenRuns> all() throws IOException {
    List<FrozenRuns> all = new ArrayList<>();
    for (Path file : Release.sortedEntries(FOLDER)) {
      all.add(read(file.getFileName().toString().replace(EXTENSION, ""), file));
    }
    return all;
  }

  static FrozenRuns read(String name, Path file) throws IOException {
    return parse(name, Files.readAllLines(file)).withChanges(Files.readString(CHANGES));
  }

  static FrozenRuns parse(String name, List<String> lines) {
    Matcher header = HEADER.matcher(lines.getFirst());
    Validate.isTrue(header.matches(), "the hashes of %s name no rules and JDK", name);
    return new FrozenRuns(
        name,
        Rules.named(header.group(1)).orElseThrow(),
        Integer.parseInt(header.group(2)),
        lines.stream().skip(1).map(Run::parse).toList());
  }

  void write(Path file) throws IOException {
    List<String> lines = new ArrayList<>(List.of("rules %s, JDK %d".formatted(rules, jdk)));
    runs.forEach(run -> lines.add(run.toString()));
    Files.write(file, lines);
  }

  /** Applies the lines that start with this name. Later lines take precedence. */
  FrozenRuns withChanges(String changes) {
    Map<String, Run> byName = new LinkedHashMap<>();
    runs.forEach(run -> byName.put(run.name(), run));
    for (String paragraph : changes.strip().split("(\r?\n){2,}", -1)) {
      for (String line : paragraph.lines().filter(it -> it.startsWith(name + " ")).toList()) {
        Validate.isTrue(paragraph.matches("(?s)# *\\w.*"), "no reason is given for %s", line);
        Run run = Run.parse(line.substring(name.length() + 1));
        Validate.isTrue(byName.put(run.name(), run) != null, "no such run: %s", line);
      }
    }
    return new FrozenRuns(name, rules, jdk, List.copyOf(byName.values()));
  }

  /**
   * Leaves out the runs that a later release has frozen too, with the same outcome and hash. No
   * guard between their rules affects those, so checking them again would show nothing new.
   */
  FrozenRuns withoutRunsOf(FrozenRuns later) {
    return new FrozenRuns(
        name, rules, jdk, runs.stream().filter(run -> !later.runs.contains(run)).toList());
  }

  /** Parts that can each run in one worker. An exploration is slow enough to be a part alone. */
  Collection<FrozenRuns> split() {
    return runs.stream()
        .collect(
            Collectors.groupingBy(
                FrozenRuns::partOf,
                LinkedHashMap::new,
                Collectors.collectingAndThen(
                    Collectors.toList(), part -> new FrozenRuns(name, rules, jdk, part))))
        .values();
  }

  /** The run's test class, or its own name if it is an exploration. */
  static String partOf(Run run) {
    return TestName.of(run.test()).isExploration() ? run.test() : run.testClass();
  }

  @Override
  public String toString() {
    return name;
  }
}
