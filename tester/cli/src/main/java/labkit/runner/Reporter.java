package labkit.runner;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.report.Screen;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;
import labkit.workers.Worker;

/**
 * Prints a command's results. A <i>run</i> is one test with one seed. {@link PerRunReport} reports
 * every run, and {@link PerTestReport} summarizes each test's runs. Thread-safe.
 */
abstract sealed class Reporter implements Worker.Listener permits PerRunReport, PerTestReport {

  final Flags flags;
  final Console console;
  final SuggestedCommands commands;
  final ProgressLine progressLine;

  // Guarded by this.
  long startNanos = System.nanoTime();
  boolean hasFailed;
  private long unfinishedRuns;
  private final Set<String> slowTests = new HashSet<>();

  /** How runs have ended. A disabled test does not count as skipped. */
  final Set<TaskResult.Kind> outcomes = EnumSet.noneOf(TaskResult.Kind.class);

  Reporter(Flags flags, Console console) {
    this.flags = flags;
    this.console = console;
    this.commands = new SuggestedCommands(flags);
    this.progressLine = ProgressLine.onStderr(flags.launch.isTerminal());
  }

  static Reporter of(Flags flags, Console console) {
    if (flags.explore) {
      return new ExplorationReport(flags, console);
    }
    return flags.isSweep() ? new SweepReport(flags, console) : new PerRunReport(flags, console);
  }

  /** Called before the first test. An empty selection fails the command. */
  synchronized void commandStarted(Suite suite) {
    startNanos = System.nanoTime();
    unfinishedRuns = RunList.of(flags, suite).size();
    console.commandStarted();
    suite.notes().forEach(this::println);
    if (suite.selected().isEmpty()) {
      hasFailed = true;
      println(suite.noTestsMessage(flags));
    } else {
      console.nameInSummary(
          suite.selected().stream().map(TestMethod::packageName).distinct().toList());
    }
  }

  /** Prints the names of these tests instead of running them, as {@code go test -list} does. */
  final synchronized void printList(List<String> tests) {
    console.commandStarted();
    tests.forEach(console::println);
    console.printSummary(CommandResult.PASS, secondsSince(startNanos)); // just the "ok" line
  }

  abstract void runStarted(Run run);

  abstract void runEnded(Run run, TaskResult result);

  /** A subclass calls this for each result that it reports. */
  final synchronized void countFinishedRun() {
    unfinishedRuns--;
  }

  /** Whether the command should stop after this result, which has already been reported. */
  abstract boolean shouldStopAfter(TaskResult result);

  /** Reports that a problem with the kit or the machine prevents further runs. */
  void infrastructureFailed(Failure reason) {
    failedOutsideTests(reason);
  }

  /** Reports that the command was stopped early, which fails any running test. */
  abstract void aborted(Failure reason);

  abstract void commandEnded();

  @Override
  public synchronized void failedOutsideTests(Failure failure) {
    hasFailed = true;
    failure.lines().forEach(this::println);
  }

  /** Goes to stderr, because it depends on the machine. A test's other seeds would say the same. */
  @Override
  public synchronized void slowRun(Worker.SlowRun run) {
    if (slowTests.add(run.test())) {
      progressLine.clear();
      Screen.wrap(run.note(), columns()).forEach(System.err::println);
    }
  }

  /** May change until {@link #commandEnded}, which can fail a command whose tests did not run. */
  synchronized boolean hasFailed() {
    return hasFailed;
  }

  /** Fails the command unless every selected run has finished, and prints its result. */
  final synchronized void printResult(double seconds) {
    progressLine.clear();
    if (unfinishedRuns > 0 && !hasFailed) {
      hasFailed = true;
      console.println("runs that did not finish: " + unfinishedRuns);
    }
    console.commandEnded(result(), seconds);
  }

  /** Final once {@link #commandEnded} has been called. */
  final synchronized CommandResult result() {
    return hasFailed ? CommandResult.FAIL : CommandResult.of(outcomes);
  }

  /** Shows what the command is doing, on a terminal only. */
  final synchronized void showProgress(String text) {
    if (flags.launch.isTerminal() && !flags.json) {
      progressLine.show(text);
    }
  }

  /** The width at which to wrap lines, which only a terminal needs. */
  final int columns() {
    return flags.json ? Integer.MAX_VALUE : Screen.terminalColumns().orElse(Integer.MAX_VALUE);
  }

  synchronized void println(String line) {
    progressLine.clear();
    console.println(line);
  }

  static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
