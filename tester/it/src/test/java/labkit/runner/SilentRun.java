package labkit.runner;

import java.util.concurrent.locks.LockSupport;

/** The process of a run whose worker does not report when it is stopped. */
final class SilentRun {

  private SilentRun() {}

  public static void main(String[] arguments) {
    Console console = new Console(System.out, "fixtures", Console.Format.TEXT);
    TestProgress progress = new TestProgress(Flags.parse("fixtures.Verdicts"), console);
    new RunEnd(progress, (_, _) -> true, () -> {}).watch();
    progress.started(new RunList.Run("TestPasses", 1));
    while (true) {
      LockSupport.park();
    }
  }
}
