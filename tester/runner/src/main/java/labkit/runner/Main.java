package labkit.runner;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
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

    /** Makes the classes that the tests need. The JVM that will load them starts meanwhile. */
    default void build() {}

    /** The result has been printed, and the process is about to end. */
    default void atEnd() {}
  }

  public static void main(String[] arguments) throws InterruptedException {
    Locale.setDefault(Locale.US);
    try {
      run(Flags.parse(System.getenv(), List.of(arguments)), Steps.NONE);
    } catch (UsageException e) {
      System.err.println(e.getMessage());
      Runtime.getRuntime().halt(USAGE);
    }
  }

  /** Runs the tests and ends the process. */
  public static void run(Flags flags, Steps steps) throws InterruptedException {
    try {
      runTests(flags, steps);
    } catch (Worker.RefusedException e) {
      System.err.println(e.getMessage());
      Runtime.getRuntime().halt(USAGE);
    } catch (Worker.NotStartedException e) {
      System.err.println(e.getMessage());
      Runtime.getRuntime().halt(FAILED);
    }
  }

  private static void runTests(Flags flags, Steps steps)
      throws Worker.NotStartedException, InterruptedException {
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
      steps.build();
      end.watch();
    }
    Suite suite = Suite.of(flags, first.ready().tests());
    if (flags.list != null) {
      reporter.list(suite.asked().stream().map(TestMethod::name).filter(flags.list::match).toList());
      Runtime.getRuntime().halt(0);
    }
    reporter.runStarted(suite);
    flags.whyNotParallel().ifPresent(reporter::line);
    end.limit(flags.timeout);
    pool.runAll(suite);
    end.normal();
  }
}
