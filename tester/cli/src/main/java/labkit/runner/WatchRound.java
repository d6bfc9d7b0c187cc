package labkit.runner;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import labkit.UsageException;
import labkit.engine.Program;
import labkit.engine.Runner;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.runner.RunList.Run;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.MachineException;
import labkit.verdict.TaskResult;
import labkit.workers.Worker;
import org.jspecify.annotations.Nullable;

/**
 * One round of watch mode, which retests after each edit: simulates a lab's tests with a few seeds
 * each, starting with the runs that failed last time.
 *
 * <p>One thread runs it; any thread may call {@link #stop} to end it at once.
 */
public final class WatchRound {

  private final Flags flags;
  private final SeedRange seeds;
  private final Map<String, Long> failedBefore;
  private final WatchScreen screen;
  private final Map<String, Long> failedNow = new LinkedHashMap<>();
  private final Map<String, Set<TaskResult.Kind>> outcomesByTest = new HashMap<>();
  private final Runner runner;
  private final Worker.Listener listener = new WorkerListener();
  private Program program;

  /** Formats the running test's report into a buffer. */
  private @Nullable PerRunReport report;

  private String runningTest = "";
  private long startNanos;

  /**
   * Starts the worker now, so that it boots while the caller compiles the solution.
   *
   * @param seeds the range of seeds for each test, such as {@code 1-10}
   * @param failedBefore the failing seed of each test that failed in the last round
   */
  public WatchRound(Flags flags, String seeds, Map<String, Long> failedBefore, WatchScreen screen) {
    this.flags = flags;
    try {
      this.seeds = SeedRange.parse(seeds);
    } catch (IllegalArgumentException e) {
      throw new UsageException("SEEDS: " + e.getMessage());
    }
    this.failedBefore = new LinkedHashMap<>(failedBefore);
    this.screen = screen;
    program = flags.workers().alone(flags.workerSetup());
    runner = Runner.alone(flags.launch.machine());
    runner.boot(program);
  }

  /** Runs the tests, and shows the result unless the round was stopped. */
  public void run() {
    try (runner) {
      runAll(Suite.inProject(flags, runner.tests(program, listener)));
    } catch (CancellationException _) {
      // The student has saved again.
    } catch (Worker.NotStartedException
        | MachineException
        | InconclusiveException
        | IOException e) {
      screen.showError(String.valueOf(e.getMessage()));
    }
  }

  private void runAll(Suite suite) {
    Requests requests = new Requests(flags, suite.all());
    List<Run> runs = List.copyOf(runs(suite));
    if (runs.isEmpty()) {
      screen.showError(suite.noTestsMessage(flags));
      return;
    }
    for (int i = 0; i < runs.size(); i++) {
      if (!failedNow.containsKey(runs.get(i).test())) {
        run(runs.get(i), requests);
      }
      screen.showProgress(i + 1, runs.size());
    }
    long passedCount =
        outcomesByTest.values().stream()
            .filter(outcomes -> CommandResult.of(outcomes) == CommandResult.PASS)
            .count();
    Set<TaskResult.Kind> all = EnumSet.noneOf(TaskResult.Kind.class);
    outcomesByTest.values().forEach(all::addAll);
    screen.showSummary(CommandResult.of(all), passedCount);
  }

  /** Earlier failures first, then every test with the first seed, then the second, and so on. */
  private Set<Run> runs(Suite suite) {
    List<String> tests =
        suite.selected().stream()
            .filter(test -> test.disabledReason() == null)
            .map(TestMethod::name)
            .toList();
    Set<Run> runs = new LinkedHashSet<>();
    failedBefore.forEach((test, seed) -> runs.add(new Run(test, seed)));
    runs.removeIf(run -> !tests.contains(run.test()));
    for (long seed = seeds.first(); seed <= seeds.last(); seed++) {
      for (String test : tests) {
        runs.add(new Run(test, seed));
      }
    }
    return runs;
  }

  private void run(Run run, Requests requests) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    report = new PerRunReport(flags, new Console(text, flags.packageName(), Console.Format.TEXT));
    report.runStarted(run);
    runningTest = run.test();
    startNanos = System.nanoTime();
    TaskResult result = runner.run(requests.of(program, run), listener).result();
    report.runEnded(run, result);
    outcomesByTest.computeIfAbsent(run.test(), _ -> new HashSet<>()).add(result.kind());
    if (!result.isFailure()) {
      return;
    }
    // Explaining a failure takes time, so later runs skip it.
    program = program.with(flags.workerSetup().resultsOnly());
    failedNow.put(run.test(), run.seed());
    screen.showFailure(
        run.test(),
        text.toString(StandardCharsets.UTF_8).lines().toList(),
        report.replayLine(run, result).text().getFirst());
  }

  /** The failing seed of each failed test, including earlier failures that were not rerun. */
  public Map<String, Long> failedSeeds() {
    Map<String, Long> all = new LinkedHashMap<>(failedNow);
    failedBefore.forEach((test, seed) -> {
      if (!outcomesByTest.containsKey(test)) {
        all.putIfAbsent(test, seed);
      }
    });
    return all;
  }

  public void stop() {
    runner.stop();
  }

  private final class WorkerListener implements Worker.Listener {

    @Override
    public void printed(String line) {
      if (report != null) {
        report.printed(line);
      }
    }

    @Override
    public void stillRunning(String activity) {
      screen.showActivity(
          PerRunReport.progressText(runningTest, activity, Reporter.secondsSince(startNanos)));
    }

    @Override
    public void slowRun(Worker.SlowRun run) {
      screen.showSlowRun(run.note());
    }

    @Override
    public void failedOutsideTests(Failure failure) {
      screen.showError(String.join("\n", failure.lines()));
    }
  }
}
