package labkit.grader.grades;

import java.io.IOException;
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
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.TextFile;
import labkit.files.FileTree;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.StopRules;
import labkit.grader.grades.StoredRun.Outcome;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.sandbox.Isolation;

/**
 * A submission's completed runs, each one test with one seed. Each process that grades the
 * submission appends to a journal file of its own, and this class merges those files. The order of
 * files and lines does not matter.
 */
public final class RunJournal {

  static final String PREFIX = "runs-";
  static final String SUFFIX = ".jsonl";

  /** Each key has a list, because several files may record the same run. */
  private final Map<RunKey, List<StoredRun>> runs = new HashMap<>();

  private final List<String> corruptLineNotes = new ArrayList<>();

  /**
   * Reads the runs of a submission that count.
   *
   * @param counts whether a run had the inputs and the sandbox that are required now
   */
  public static RunJournal read(Path folder, Predicate<StoredRun> counts) throws IOException {
    RunJournal journal = new RunJournal();
    for (Path file : filesIn(folder)) {
      journal.readFile(file, counts);
    }
    return journal;
  }

  /** A text that changes if a journal does. */
  public static String state(Path folder) throws IOException {
    StringBuilder state = new StringBuilder();
    for (Path file : filesIn(folder)) {
      state.append(Facts.stateOf(file));
    }
    return state.toString();
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    return FileTree.entries(folder).stream()
        .filter(file -> file.getFileName().toString().startsWith(PREFIX))
        .filter(file -> file.toString().endsWith(SUFFIX))
        .toList();
  }

  private void readFile(Path file, Predicate<StoredRun> counts) throws IOException {
    int lineNumber = 0;
    // Invalid UTF-8 is replaced, so that one corrupt line spoils no others.
    for (String line :
        TextFile.decodeReplacing(Files.readAllBytes(file), '\uFFFD').lines().toList()) {
      lineNumber++;
      if (line.isEmpty()) {
        continue;
      }
      try {
        StoredRun run = JournalLine.parse(file + ", line " + lineNumber, line);
        if (counts.test(run)) {
          add(run);
        }
      } catch (ParseException e) {
        corruptLineNotes.add(
            "%s, line %d %s; ignoring that run"
                .formatted(file.getFileName(), lineNumber, e.getMessage()));
      }
    }
  }

  public void add(StoredRun run) {
    runs.computeIfAbsent(run.key(), _ -> new ArrayList<>()).add(run);
  }

  /**
   * Returns the recorded run, or empty if it has not completed. A run that was recorded more than
   * once with different results is marked as failed, because it is nondeterministic.
   */
  public Optional<StoredRun> find(RunKey key) {
    List<StoredRun> records = runs.getOrDefault(key, List.of());
    if (records.size() <= 1) { // a shortcut, because every run's progress report looks up them all
      return records.isEmpty() ? Optional.empty() : Optional.of(records.getFirst());
    }
    return records.stream()
        .min(StoredRun.CANONICAL_ORDER)
        .map(first ->
            records.stream().allMatch(first::agreesWith)
                ? first
                : first.asNondeterministic(
                    "not deterministic: the same seed produced different runs"));
  }

  /**
   * The runs of one test that count, in seed order. The grading plan stops a test early after too
   * many failures. Runs past that point never count even if they exist, so the result does not
   * depend on which runs finished first.
   *
   * @param nextSeedNumber the number of the next seed to run; empty if the test is complete
   */
  public record CountedRuns(List<StoredRun> runs, OptionalInt nextSeedNumber) {

    int passed() {
      return (int) runs.stream().filter(StoredRun::hasPassed).count();
    }

    int skipped() {
      return (int) runs.stream().filter(StoredRun::isSkipped).count();
    }
  }

  public CountedRuns countedRuns(PlannedTest test, RaftImplementation raft, StopRules stops) {
    List<StoredRun> counted = new ArrayList<>();
    Map<String, Integer> crashCounts = new HashMap<>();
    boolean hasPassed = false;
    int executedRuns = 0;
    for (int seedNumber = 1; seedNumber <= test.seeds(); seedNumber++) {
      Optional<StoredRun> found = find(new RunKey(test.name(), raft, seedNumber));
      if (found.isEmpty()) {
        return new CountedRuns(counted, OptionalInt.of(seedNumber));
      }
      StoredRun run = found.get();
      counted.add(run);
      if (run.isSkipped()) {
        continue;
      }
      executedRuns++;
      hasPassed |= run.hasPassed();
      boolean allFailed = !hasPassed && executedRuns == stops.maxInitialFailures();
      boolean tooManyCrashes =
          run.outcome() == Outcome.CRASHED
              && crashCounts.merge(run.groupingKey(), 1, Integer::sum) == stops.maxSimilarCrashes();
      if (allFailed || tooManyCrashes) {
        break;
      }
    }
    return new CountedRuns(counted, OptionalInt.empty());
  }

  /** All of a test's runs in seed order, even if earlier seeds have yet to run. */
  List<StoredRun> runsOf(PlannedTest test, RaftImplementation raft) {
    return IntStream.rangeClosed(1, test.seeds())
        .mapToObj(seedNumber -> find(new RunKey(test.name(), raft, seedNumber)))
        .flatMap(Optional::stream)
        .toList();
  }

  public List<String> corruptLines() {
    return List.copyOf(corruptLineNotes);
  }

  /** The weakest isolation, which is last in the enum's order; empty if there are no runs. */
  public Optional<Isolation> weakestIsolation() {
    return all().map(StoredRun::isolation).max(Comparator.naturalOrder());
  }

  /** The number of recorded runs, including duplicates. */
  public int size() {
    return (int) all().count();
  }

  public double cpuSeconds() {
    return all().mapToLong(StoredRun::cpuMs).sum() / 1e3;
  }

  /** Includes duplicates. */
  public Stream<StoredRun> all() {
    return runs.values().stream().flatMap(List::stream);
  }
}
