package labkit.runner;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.runner.RunList.Run;
import labkit.runner.execution.Failure;
import labkit.runner.execution.TestMethod;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.Worker;
import labkit.runner.workers.WorkerCommand;
import labkit.runner.workers.WorkerSetup;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a lab's tests with a few seeds each, after an edit: first those that have failed
 * before, with the same seeds.
 *
 * <p>Threading: one thread runs it; any may call {@link #stop}.
 */
public final class WatchRound {

  private final Flags flags;
  private final SeedRange seeds;
  private final Map<String, Long> failedBefore;
  private final WatchScreen screen;
  private final Map<String, Long> failed = new LinkedHashMap<>();
  private final Set<String> passed = new HashSet<>();
  private volatile WorkerSlot slot;
  private volatile boolean isStopped;

  /** The text of the test that runs. */
  private @Nullable TestProgress progress;

  private String running = "";
  private long startNanos;

  /**
   * Starts the process that will run the tests. Their classes need not be there yet.
   *
   * @param flags of simulated runs; each test runs with each of these seeds
   * @param failedBefore the tests that failed in the last round, and with which seeds
   */
  public WatchRound(Flags flags, String seeds, Map<String, Long> failedBefore, WatchScreen screen)
      throws Worker.NotStartedException {
    this.flags = flags;
    try {
      this.seeds = SeedRange.parse(seeds);
    } catch (IllegalArgumentException e) {
      throw new UsageException("SEEDS: " + e.getMessage());
    }
    this.failedBefore = new LinkedHashMap<>(failedBefore);
    this.screen = screen;
    slot = slot(flags.setup());
    slot.startEarly();
  }

  private WorkerSlot slot(WorkerSetup setup) {
    List<String> command = WorkerCommand.single(setup, flags.classPath, List.of());
    return new WorkerSlot(flags, command, setup, new Output());
  }

  /** Runs the tests, and shows the result unless the round was stopped. */
  public void run() {
    try {
      runAll(Suite.of(flags, slot.ready().tests()));
    } catch (Worker.NotStartedException e) {
      if (!isStopped) {
        screen.broken(String.valueOf(e.getMessage()));
      }
    } finally {
      stop();
    }
  }

  private void runAll(Suite suite) throws Worker.NotStartedException {
    List<Run> runs = List.copyOf(runs(suite));
    if (runs.isEmpty()) {
      screen.broken(suite.nothingToRun(flags));
      return;
    }
    for (int i = 0; i < runs.size() && !isStopped; i++) {
      if (!failed.containsKey(runs.get(i).test())) {
        run(runs.get(i));
      }
      screen.progress(i + 1, runs.size());
    }
    if (!isStopped) {
      passed.removeAll(failed.keySet());
      screen.ended(passed.size());
    }
  }

  /** First what has failed, then all tests with the first seed, then with the next one. */
  private Set<Run> runs(Suite suite) {
    List<String> tests =
        suite.asked().stream()
            .filter(test -> test.disabled() == null)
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

  private void run(Run run) throws Worker.NotStartedException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    progress = new TestProgress(flags, new Console(text, flags.packageName(), Console.Format.TEXT));
    progress.started(run);
    running = run.test();
    startNanos = System.nanoTime();
    TaskResult result = slot.run(run);
    if (isStopped) {
      return;
    }
    progress.ended(run, result);
    if (!result.isFailure()) {
      passed.add(run.test());
      return;
    }
    if (failed.isEmpty()) { // only the first failure is explained, which takes time
      slot.close();
      slot = slot(flags.setup().onlyResults());
    }
    failed.put(run.test(), run.seed());
    screen.failed(run.test(), text.toString(StandardCharsets.UTF_8).lines().toList());
  }

  /** The tests that have failed, with their seeds; also those of before that have not run yet. */
  public Map<String, Long> failed() {
    Map<String, Long> all = new LinkedHashMap<>(failed);
    failedBefore.forEach((test, seed) -> {
      if (!passed.contains(test)) {
        all.putIfAbsent(test, seed);
      }
    });
    return all;
  }

  /** Ends the round at once. */
  public void stop() {
    isStopped = true;
    slot.close();
  }

  /** Adds what the worker prints to the text of its test. */
  private final class Output implements Worker.Listener {

    @Override
    public void printed(String line) {
      if (progress != null) {
        progress.printed(line);
      }
    }

    @Override
    public void goesOn(String doing) {
      screen.goesOn(TestProgress.goesOn(running, doing, Reporter.secondsSince(startNanos)));
    }

    @Override
    public void failedOutsideTests(Failure failure) {
      screen.broken(String.join("\n", failure.lines()));
    }
  }
}
