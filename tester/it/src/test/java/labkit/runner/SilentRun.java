package labkit.runner;

import java.util.concurrent.locks.LockSupport;

/** A stand-in for the runner whose worker never responds when the run is interrupted. */
final class SilentRun {

  private SilentRun() {}

  public static void main(String[] arguments) {
    Console console = new Console(System.out, "fixtures", Console.Format.TEXT);
    PerRunReport progress = new PerRunReport(Flags.parse("fixtures.Verdicts"), console);
    new RunShutdown(progress, (_, _) -> true, () -> {}).installHandlers();
    progress.runStarted(new RunList.Run("TestPasses", 1));
    while (true) {
      LockSupport.park();
    }
  }
}
