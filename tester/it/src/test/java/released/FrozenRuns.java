package released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.Rules;
import mutants.RunHashes.Run;
import org.apache.commons.lang3.Validate;

/**
 * The output of {@code make hashes} at a release, with the stated changes since then applied.
 *
 * @param jdk the feature release of the JDK that made the runs
 */
record FrozenRuns(String commit, Rules rules, int jdk, List<Run> runs) {

  static final Path FOLDER = Release.ARCHIVES.resolveSibling("released-hashes");

  /** Paragraphs, each of a reason in comment lines and then the runs that it has changed. */
  static final Path CHANGES = FOLDER.resolveSibling("released-hashes-changed.txt");

  private static final String EXTENSION = ".txt";
  private static final Pattern HEADER = Pattern.compile("rules (\\S+), JDK (\\d+)");

  static List<FrozenRuns> all() throws IOException {
    String changes = Files.readString(CHANGES);
    List<FrozenRuns> all = new ArrayList<>();
    for (Path file : Release.sortedEntries(FOLDER)) {
      String commit = file.getFileName().toString().replace(EXTENSION, "");
      all.add(parse(commit, Files.readAllLines(file)).withChanges(changes));
    }
    return all;
  }

  static FrozenRuns parse(String commit, List<String> lines) {
    Matcher header = HEADER.matcher(lines.getFirst());
    Validate.isTrue(header.matches(), "the hashes of %s name no rules and JDK", commit);
    return new FrozenRuns(
        commit,
        Rules.named(header.group(1)).orElseThrow(),
        Integer.parseInt(header.group(2)),
        lines.stream().skip(1).map(Run::parse).toList());
  }

  void write() throws IOException {
    List<String> lines = new ArrayList<>(List.of("rules %s, JDK %d".formatted(rules, jdk)));
    runs.forEach(run -> lines.add(run.toString()));
    Files.write(FOLDER.resolve(commit + EXTENSION), lines);
  }

  /** Applies the lines that start with this release's commit. Later lines take precedence. */
  FrozenRuns withChanges(String changes) {
    Map<String, Run> byName = new LinkedHashMap<>();
    runs.forEach(run -> byName.put(run.name(), run));
    for (String paragraph : changes.strip().split("(\r?\n){2,}", -1)) {
      for (String line : paragraph.lines().filter(it -> it.startsWith(commit + " ")).toList()) {
        Validate.isTrue(paragraph.matches("(?s)# *\\w.*"), "no reason is given for %s", line);
        Run run = Run.parse(line.substring(commit.length() + 1));
        Validate.isTrue(byName.put(run.name(), run) != null, "no such run: %s", line);
      }
    }
    return new FrozenRuns(commit, rules, jdk, List.copyOf(byName.values()));
  }

  /**
   * Leaves out the runs that a later release has frozen too, with the same outcome and hash. No
   * guard between their rules affects those, so checking them again would show nothing new.
   */
  FrozenRuns withoutRunsOf(FrozenRuns later) {
    return new FrozenRuns(
        commit, rules, jdk, runs.stream().filter(run -> !later.runs.contains(run)).toList());
  }

  List<Run> runsOf(String testClass) {
    return runs.stream().filter(run -> run.testClass().equals(testClass)).toList();
  }

  @Override
  public String toString() {
    return commit;
  }
}
