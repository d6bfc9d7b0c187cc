package labkit.cluster;

import labkit.RemoteThrowable;
import labkit.cluster.environment.OwnedThread;
import labkit.events.CodePosition;
import labkit.events.Event;
import labkit.events.TestOutput;
import labrpc.NetworkClosedException;
import org.jspecify.annotations.Nullable;

/**
 * Fails the test when an exception ends a thread of the code under test, as a panic would in Go.
 * The thread's work is lost, and later failures are only consequences.
 */
record UncaughtExceptions(Thread.@Nullable UncaughtExceptionHandler previous)
    implements Thread.UncaughtExceptionHandler {

  /**
   * Makes this the first handler of uncaught exceptions. Call it again and again: a solution may
   * set a default handler of its own, which would hide its exceptions from the test.
   */
  static void install() {
    Thread.UncaughtExceptionHandler first = Thread.getDefaultUncaughtExceptionHandler();
    if (!(first instanceof UncaughtExceptions)) {
      Thread.setDefaultUncaughtExceptionHandler(new UncaughtExceptions(first));
    }
  }

  @Override
  public void uncaughtException(Thread thread, Throwable error) {
    ThreadOwner owner = ThreadOwner.currentOrLatestTest();
    if (owner == null) {
      if (previous != null) {
        previous.uncaughtException(thread, error);
      }
    } else if (!owner.isGone() && !(error instanceof NetworkClosedException)) {
      TestRun run = owner.testRun();
      if (!run.isDecided()) {
        run.time.explainFailure();
        TestOutput.print(
            "note: uncaught exception in thread " + new OwnedThread(thread, owner).fullName());
        if (owner instanceof ServerInstance instance) {
          String exception = CodePosition.ofThrown(thread, RemoteThrowable.tame(error));
          run.events().add(new Event.Threw(instance.server(), exception));
        }
      }
      run.fail(error);
    }
  }
}
