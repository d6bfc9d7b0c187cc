package labkit.runner;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import labkit.UsageException;
import labkit.sandbox.MachineException;
import labkit.workers.Worker;

/**
 * Runs the tests of one class: {@code labkit.runner.Main rsm.RsmTest [flags]}. The tests run in
 * worker processes, so a solution cannot tamper with the report.
 *
 * <p>Exits with 0 if all tests passed, 1 if one failed or none ran, 2 for a usage error or timeout,
 * 3 if none failed but one is undecided, and 128 + n after signal n.
 */
public final class Main {

  private static final int EXIT_FAILED = 1;
  private static final int EXIT_USAGE = 2;

  /** Tells a run that the user did not name its lab, so the flags need not select a test there. */
  public static final String MAY_SKIP_VARIABLE = "LAB_MAY_SKIP";

  /** Only for a run with {@link #MAY_SKIP_VARIABLE}. The number is Automake's. */
  public static final int EXIT_SKIPPED = 77;

  private Main() {}

  public interface Hooks {

    Hooks NONE = new Hooks() {};

    /** Compiles the tests while the first worker boots. A nonzero result is the exit status. */
    default int compile() throws IOException {
      return 0;
    }

    /** Called after the result has been printed. */
    default void beforeExit() {}
  }

  public static void main(String[] arguments) throws InterruptedException {
    Locale.setDefault(Locale.US);
    int status;
    try {
      status = run(Flags.parse(System.getenv(), List.of(arguments), Launch.DIRECT), Hooks.NONE);
    } catch (UsageException | IOException e) {
      System.err.println(e.getMessage());
      status = EXIT_USAGE;
    }
    Runtime.getRuntime().halt(status);
  }

  /**
   * Runs the tests and returns the exit status. The caller must use {@link Runtime#halt}, because
   * {@link RunShutdown} reports any other exit as a failure.
   */
  public static int run(Flags flags, Hooks hooks) throws IOException, InterruptedException {
    try {
      return TestCommand.inOwnProcess(flags).run(hooks);
    } catch (Worker.NotStartedException | MachineException e) {
      System.err.println(e.getMessage());
      // A worker refuses when it cannot run the requested setup.
      return e instanceof Worker.RefusedException ? EXIT_USAGE : EXIT_FAILED;
    }
  }
}
