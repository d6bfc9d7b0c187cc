package mutants;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import labkit.execution.Failure;
import labkit.files.FileTree;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.TestList;
import labkit.mutation.MutantSwitch;
import labkit.verdict.TaskResult;
import labkit.verdict.WorkerSetup.SimulationSetup;
import labkit.workers.Jit;

/**
 * Runs tests on one lab's mechanical mutants, and journals each run so that a search can resume.
 * All mutants share one compilation, and one worker per test class.
 *
 * <p>Not thread-safe, but several processes may share a journal.
 */
class MechanicalRuns implements AutoCloseable {

  private static final Gson GSON = new Gson();

  /** The tester fails a thread that runs for this long without yielding. */
  private static final Duration HANG_TIMEOUT = Duration.ofSeconds(5);

  enum Verdict {
    PASSED,
    FAILED,
    /** The run was cut off, or its worker died, before the test could fail. */
    UNDECIDED;

    static Verdict of(TaskResult result) {
      if (!result.isFailure()) {
        return PASSED;
      }
      return result.requireFailure().kind() == Failure.Kind.STOPPED ? UNDECIDED : FAILED;
    }
  }

  /**
   * What a run's result depends on.
   *
   * @param mutant its name; empty for the reference
   * @param version for the reference, a hash of all code. For a mutant, it covers the solution and
   *     the reference's run with this test and seed, so that editing one test keeps the others'
   *     runs
   */
  record Key(String mutant, String test, int seed, String version) {}

  /**
   * A line of the journal.
   *
   * @param triggered for the reference, {@link MutantSwitch#triggered} in hexadecimal
   */
  record Run(Key key, Verdict verdict, String message, long cpuMs, String hash, String triggered) {

    boolean triggers(MechanicalMutant mutant) {
      return BitSet.valueOf(HexFormat.of().parseHex(triggered)).get(mutant.id());
    }
  }

  private final MutatedLab lab;
  private final TestList testList;
  private final String solutionHash;
  private final String codeHash;
  private final Path journalFile;
  private final Path scratch;
  private final MutantSwitch mutantSwitch;
  private final Map<Key, Run> journal = new HashMap<>();
  private final Map<String, SimulationWorker> workers = new HashMap<>();
  private Optional<Path> classes = Optional.empty();

  /** Reads the lab's journal in {@code home}. The lab is compiled only if a run is missing. */
  MechanicalRuns(MutatedLab lab, TestList testList, String kitHash, Path home) throws IOException {
    this.lab = lab;
    this.testList = testList;
    solutionHash = lab.reference().hash();
    codeHash = ShortHash.of(solutionHash + kitHash + lab.mutants());
    journalFile = home.resolve("lab" + lab.number() + ".jsonl");
    scratch = Files.createTempDirectory(Files.createDirectories(home), "solution");
    mutantSwitch = new MutantSwitch(switchFile());
    if (Files.exists(journalFile)) {
      new String(Files.readAllBytes(journalFile), StandardCharsets.UTF_8)
          .lines()
          .forEach(this::load);
    }
  }

  private void load(String line) {
    try {
      Optional.ofNullable(GSON.fromJson(line, Run.class))
          .ifPresent(run -> journal.put(run.key, run));
    } catch (JsonParseException _) {
      // An interrupted search left this line incomplete, so the run will be repeated.
    }
  }

  /** Runs a test with no mutant selected, unless the journal has that run. It must pass. */
  Run reference(String test, int seed) throws IOException {
    Key key = new Key("", test, seed, codeHash);
    Run run = journal.get(key);
    if (run == null || run.verdict != Verdict.PASSED) {
      run = execute(key, MutantSwitch.NONE, SimulationWorker.NO_CPU_LIMIT);
    }
    if (run.verdict != Verdict.PASSED) {
      throw new IllegalStateException(
          "the reference fails %s with seed %d: %s".formatted(test, seed, run.message));
    }
    return run;
  }

  /** The journaled result of {@link #repeat}, if there is one. */
  Optional<Run> find(Run reference, MechanicalMutant mutant) {
    return Optional.ofNullable(journal.get(key(reference, mutant)));
  }

  /** Repeats one of the reference's runs on a mutant. */
  Run repeat(Run reference, MechanicalMutant mutant, Duration cpuLimit) throws IOException {
    return execute(key(reference, mutant), mutant.id(), cpuLimit);
  }

  private Key key(Run reference, MechanicalMutant mutant) {
    return new Key(
        mutant.name(), reference.key.test, reference.key.seed, solutionHash + reference.hash);
  }

  /** A test overrides this to imitate a slow machine. */
  Run execute(Key key, int id, Duration cpuLimit) throws IOException {
    if (classes.isEmpty()) {
      classes = Optional.of(lab.compileIn(scratch));
    }
    mutantSwitch.select(id);
    SimulationWorker worker =
        workers.computeIfAbsent(testList.lab(key.test).testClassOf(key.test), this::startWorker);
    Duration start = worker.cpu();
    Optional<TaskResult> result = worker.tryRun(key.test, key.seed, cpuLimit);
    Run run =
        new Run(
            key,
            result.map(Verdict::of).orElse(Verdict.UNDECIDED),
            result.map(TaskResult::failure).map(Failure::reason).orElse(""),
            worker.cpu().minus(start).toMillis(),
            result.map(TaskResult::hash).orElse(""),
            id == MutantSwitch.NONE
                ? HexFormat.of().formatHex(mutantSwitch.triggered().toByteArray())
                : "");
    // The newline comes first, in case the previous line is incomplete.
    Files.write(
        journalFile, ("\n" + GSON.toJson(run)).getBytes(StandardCharsets.UTF_8), CREATE, APPEND);
    journal.put(key, run);
    return run;
  }

  private SimulationWorker startWorker(String testClass) {
    return new SimulationWorker(classes, testClass, SimulationSetup.defaults(HANG_TIMEOUT))
        .compilingWith(Jit.LIGHT)
        .startingWith(MutantSwitch.class, switchFile().toString());
  }

  private Path switchFile() {
    return scratch.resolve("switch");
  }

  @Override
  public void close() throws IOException {
    workers.values().forEach(SimulationWorker::close);
    FileTree.delete(scratch);
  }
}
