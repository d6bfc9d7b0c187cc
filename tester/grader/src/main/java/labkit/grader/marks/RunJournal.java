package labkit.grader.marks;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import labkit.grader.marks.DecidedRun.GradingIdentity;
import labkit.grader.marks.DecidedRun.Outcome;
import labkit.grader.marks.DecidedRun.RunKey;
import labkit.grader.marks.Plan.PlannedTest;
import labkit.grader.marks.Plan.RaftChoice;
import labkit.grader.marks.Plan.StopRules;

/**
 * All decided runs of a submission, from the files of all processes that graded it. The order of
 * files and lines does not matter.
 */
public final class RunJournal {

  static final String PREFIX = "runs-";
  static final String SUFFIX = ".jsonl";

  /** A pattern for the names of its files. */
  public static final String FILES = PREFIX + "*" + SUFFIX;

  /** The lines of each run. Several files may have the same run. */
  private final Map<RunKey, List<DecidedRun>> runs = new HashMap<>();

  private final List<String> damage = new ArrayList<>();
  private final List<String> foreign = new ArrayList<>();

  /** A journal without runs. */
  public RunJournal() {}

  /**
   * Reads all files in a submission's folder. Runs with another identity or weaker isolation are
   * left out.
   */
  public static RunJournal read(Path folder, GradingIdentity identity, Isolation least)
      throws IOException {
    RunJournal journal = new RunJournal();
    for (Path file : files(folder)) {
      journal.readFile(file, identity, least);
    }
    return journal;
  }

  /**
   * Requires that this kit knows the formats of all lines in a submission's folder. {@link #read}
   * finds unknown fields and values as well, but takes longer.
   */
  public static void requireKnown(Path folder) throws IOException {
    for (Path file : files(folder)) {
      JsonFile.requireKnownLines(file);
    }
  }

  /** All files in a submission's folder, by name. */
  private static List<Path> files(Path folder) throws IOException {
    List<Path> sorted = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, FILES)) {
        files.forEach(sorted::add);
      }
    }
    sorted.sort(Comparator.comparing(Path::toString));
    return sorted;
  }

  private void readFile(Path file, GradingIdentity identity, Isolation least) throws IOException {
    Map<String, Integer> others = new TreeMap<>();
    int number = 0;
    for (String line : JsonFile.lines(file)) {
      number++;
      if (line.isEmpty()) {
        continue;
      }
      try {
        DecidedRun run = JournalLine.parse(file + ", line " + number, line);
        if (!run.of().equals(identity)) {
          others.merge(run.of().difference(identity), 1, Integer::sum);
        } else if (!run.isolation().isAtLeast(least)) {
          others.merge("weaker isolation than the plan requires", 1, Integer::sum);
        } else {
          add(run);
        }
      } catch (ParseException e) {
        damage.add(
            "%s, line %d %s; ignoring that run"
                .formatted(file.getFileName(), number, e.getMessage()));
      }
    }
    others.forEach((what, lines) ->
        foreign.add(
            "%s: ignoring %d %s made with %s"
                .formatted(file.getFileName(), lines, lines == 1 ? "run" : "runs", what)));
  }

  public void add(DecidedRun run) {
    runs.computeIfAbsent(run.key(), _ -> new ArrayList<>()).add(run);
  }

  /** The run with this key; empty if it is not decided. */
  public Optional<DecidedRun> run(RunKey key) {
    List<DecidedRun> same = runs.getOrDefault(key, List.of());
    return same.stream()
        .min(DecidedRun.IN_ANY_ORDER)
        .map(first ->
            same.stream().allMatch(first::isLike)
                ? first
                : first.notDeterministic(
                    "not deterministic: the same seed produced different runs"));
  }

  /**
   * The runs of one test that count, in the order of their seeds. Runs after the point where the
   * plan says to stop never count, even if they exist. So the result does not depend on which runs
   * were made first.
   *
   * @param missing the number of the next seed to run; empty if there is none
   */
  public record TestRecord(List<DecidedRun> runs, OptionalInt missing) {

    int passed() {
      return (int) runs.stream().filter(DecidedRun::hasPassed).count();
    }

    int skipped() {
      return (int) runs.stream().filter(DecidedRun::isSkipped).count();
    }
  }

  /** Selects the runs of a test on a Raft. */
  public TestRecord record(PlannedTest test, RaftChoice raft, StopRules stops) {
    List<DecidedRun> counted = new ArrayList<>();
    Map<String, Integer> crashes = new HashMap<>();
    boolean hasPassed = false;
    int applicable = 0;
    for (int k = 1; k <= test.seeds(); k++) {
      Optional<DecidedRun> found = run(new RunKey(test.name(), raft, k));
      if (found.isEmpty()) {
        return new TestRecord(counted, OptionalInt.of(k));
      }
      DecidedRun run = found.get();
      counted.add(run);
      if (run.isSkipped()) {
        continue;
      }
      applicable++;
      hasPassed |= run.hasPassed();
      boolean allFailed = !hasPassed && applicable == stops.firstFailed();
      boolean tooManyCrashes =
          run.outcome() == Outcome.CRASHED
              && crashes.merge(run.likeness(), 1, Integer::sum) == stops.alike();
      if (allFailed || tooManyCrashes) {
        break;
      }
    }
    return new TestRecord(counted, OptionalInt.empty());
  }

  /** Problems with lines that do not count, a sentence each. */
  public List<String> problems() {
    return Stream.concat(damage.stream(), foreign.stream()).toList();
  }

  public List<String> damage() {
    return List.copyOf(damage);
  }

  /** The weakest isolation of all runs; empty if there are no runs. */
  public Optional<Isolation> isolation() {
    return all().map(DecidedRun::isolation).max(Comparator.naturalOrder());
  }

  public int size() {
    return (int) all().count();
  }

  public double cpuSeconds() {
    return all().mapToLong(DecidedRun::cpuMs).sum() / 1e3;
  }

  private Stream<DecidedRun> all() {
    return runs.values().stream().flatMap(List::stream);
  }
}
