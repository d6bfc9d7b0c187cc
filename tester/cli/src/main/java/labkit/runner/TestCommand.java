package labkit.runner;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import labkit.execution.TestMethod;
import labkit.workers.Worker;

/** One command that runs or lists tests, from starting the first worker to printing the result. */
final class TestCommand {

  private final Flags flags;
  private final Reporter reporter;
  private final CommandRuns runs;
  private final boolean ownsProcess;

  private TestCommand(Flags flags, OutputStream out, boolean ownsProcess) {
    this.flags = flags;
    this.ownsProcess = ownsProcess;
    Console.Format format = flags.json ? Console.Format.JSON : Console.Format.TEXT;
    reporter = Reporter.of(flags, new Console(out, flags.packageName(), format));
    runs = CommandRuns.of(reporter);
  }

  /** Prints to standard output, and halts the JVM after a signal or a timeout. */
  static TestCommand inOwnProcess(Flags flags) {
    return new TestCommand(
        flags, new FileOutputStream(FileDescriptor.out), /* ownsProcess= */ true);
  }

  /**
   * Leaves the JVM alone, so it ignores signals and {@code -timeout}. Like a runner that was
   * started directly, it does not simulate a real-time failure. Call {@link #stopWorkers}
   * afterward.
   */
  static TestCommand embedded(Flags flags, OutputStream out) {
    TestCommand command = new TestCommand(flags, out, /* ownsProcess= */ false);
    command.runs.simulator.close();
    return command;
  }

  /** Returns the exit status. */
  int run(Main.Hooks hooks) throws Worker.NotStartedException, IOException, InterruptedException {
    RunShutdown shutdown = new RunShutdown(reporter, runs, hooks::beforeExit);
    runs.boot();
    int status = hooks.compile();
    if (status != 0) {
      return status;
    }
    if (ownsProcess) {
      shutdown.installHandlers();
    }
    Suite suite = runs.findTests();
    if (flags.listFilter != null) {
      reporter.printList(
          suite.selected().stream()
              .map(TestMethod::name)
              .filter(flags.listFilter::matches)
              .toList());
      return 0;
    }
    if (suite.selected().isEmpty() && System.getenv(Main.MAY_SKIP_VARIABLE) != null) {
      return Main.EXIT_SKIPPED;
    }
    reporter.commandStarted(suite);
    flags.workers().whyNotParallel().ifPresent(reporter::println);
    if (ownsProcess) {
      shutdown.startTimeout(flags.timeout);
    }
    runs.runAll(suite);
    return shutdown.finishNormally();
  }

  /** Any thread may call this. */
  void stopWorkers() {
    runs.pool.stop();
    runs.first.stop();
  }
}
