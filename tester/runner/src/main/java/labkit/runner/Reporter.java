package labkit.runner;

import java.util.List;
import labkit.runner.RunList.Run;
import labkit.runner.execution.Failure;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.Worker;

/**
 * Prints the results of a command: {@link TestProgress} each run, {@link SweepReport} a summary of
 * each test's seeds. Thread-safe.
 */
abstract sealed class Reporter implements Worker.Listener permits TestProgress, SweepReport {

  final Flags flags;
  final Console console;
  final SuggestedCommands commands;
  final ProgressLine progressLine;

  // Guarded by this.
  long startNanos = System.nanoTime();
  boolean failed;
  boolean hasPassed;

  /** Whether a test ran and found that it does not apply, as opposed to being disabled. */
  boolean hasInapplicableRun;

  Reporter(Flags flags, Console console) {
    this.flags = flags;
    this.console = console;
    this.commands = new SuggestedCommands(flags);
    this.progressLine = ProgressLine.onErrorOutput(flags.launch.isTerminal());
  }

  /** The tests begin. If there are none, the command has failed. */
  synchronized void runStarted(Suite suite) {
    startNanos = System.nanoTime();
    console.started();
    suite.notes().forEach(this::line);
    if (suite.asked().isEmpty()) {
      failed = true;
      line(suite.nothingToRun(flags));
    }
  }

  /** Prints the names of these tests instead of running them, as {@code go test -list} does. */
  final synchronized void list(List<String> tests) {
    console.started();
    tests.forEach(console::line);
    console.listed(secondsSince(startNanos));
  }

  abstract void started(Run run);

  abstract void ended(Run run, TaskResult result);

  /** Whether nothing is to be run after this result, which has been reported. */
  abstract boolean isLast(TaskResult result);

  /** Nothing more can be run, because of a problem of the kit or of this machine. */
  abstract void broken(Failure why);

  /** The command stops where it is; what is running has failed. */
  abstract void cutShort(Failure why);

  /** Nothing more comes: prints the overall result. */
  abstract void runEnded();

  @Override
  public synchronized void failedOutsideTests(Failure failure) {
    failed = true;
    failure.lines().forEach(this::line);
  }

  /** Whether anything has failed; after {@link #runEnded}, also if something has not run. */
  synchronized boolean failed() {
    return failed;
  }

  /** Prints the overall result. If nothing applied, nothing has passed and nothing is wrong. */
  final synchronized void printResult(double seconds) {
    progressLine.clear();
    console.ended(
        failed ? Console.Result.FAIL : hasPassed ? Console.Result.PASS : Console.Result.SKIP,
        seconds);
  }

  synchronized void line(String line) {
    progressLine.clear();
    console.line(line);
  }

  static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
