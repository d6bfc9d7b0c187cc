package labkit.runner;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import labkit.runner.execution.TestMethod;
import labkit.runner.workers.Worker;
import labkit.simulator.Simulation;

/**
 * Runs the tests of one class: {@code labkit.runner.Main rsm.RsmTest [flags]}. The tests run in
 * workers; this process loads no class of a solution, so that none can change its report.
 *
 * <p>Exit status: 0 all passed; 1 a test failed, or there was none to run; 2 the command line is
 * wrong, or the time is up; 128 + n ended by signal n.
 */
public final class Main {

  private static final int FAILED = 1;
  private static final int USAGE = 2;

  private Main() {}

  /** What is done besides running the tests. */
  public interface Steps {

    Steps NONE = new Steps() {};

    /**
     * Compiles the classes that the tests need, while the JVM that will load them starts.
     *
     * @return 0, or the exit status if the tests cannot run
     */
    default int build() throws IOException {
      return 0;
    }

    /** The result has been printed, and the process is about to end. */
    default void atEnd() {}
  }

  public static void main(String[] arguments) throws InterruptedException {
    Locale.setDefault(Locale.US);
    int status;
    try {
      status = run(Flags.parse(System.getenv(), List.of(arguments)), Steps.NONE);
    } catch (UsageException | IOException e) {
      System.err.println(e.getMessage());
      status = USAGE;
    }
    Runtime.getRuntime().halt(status);
  }

  /**
   * Runs the tests and returns the exit status. The caller must halt with it: {@link RunEnd} takes
   * any other exit for a failure.
   */
  public static int run(Flags flags, Steps steps) throws IOException, InterruptedException {
    try {
      return runTests(flags, steps);
    } catch (Worker.NotStartedException e) {
      System.err.println(e.getMessage());
      return e instanceof Worker.RefusedException ? USAGE : FAILED;
    }
  }

  private static int runTests(Flags flags, Steps steps)
      throws Worker.NotStartedException, IOException, InterruptedException {
    Console console =
        new Console(
            new FileOutputStream(FileDescriptor.out),
            flags.packageName(),
            flags.json ? Console.Format.JSON : Console.Format.TEXT);
    Reporter reporter =
        flags.isSweep() ? new SweepReport(flags, console) : new TestProgress(flags, console);
    TestPool pool =
        reporter instanceof TestProgress progress && flags.isParallel()
            ? new ParallelPool(flags, progress)
            : new WorkerPool(flags, flags.workerCommand(), reporter);
    WorkerSlot first = pool.first();
    RunEnd end = new RunEnd(reporter, pool, steps::atEnd);
    if (flags.sim && !flags.isSweep() && Simulation.isAvailable()) {
      // An editor has started this process for debugging, with the flags of a simulation.
      end.watch();
      first.startInThisProcess();
    } else {
      first.startEarly();
      int status = steps.build();
      if (status != 0) {
        return status;
      }
      end.watch();
    }
    Suite suite = Suite.of(flags, first.ready().tests());
    if (flags.list != null) {
      reporter.list(
          suite.asked().stream().map(TestMethod::name).filter(flags.list::match).toList());
      return 0;
    }
    reporter.runStarted(suite);
    flags.whyNotParallel().ifPresent(reporter::line);
    end.limit(flags.timeout);
    pool.runAll(suite);
    return end.normal();
  }
}
