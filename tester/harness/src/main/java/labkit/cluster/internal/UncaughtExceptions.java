package labkit.cluster.internal;

import labkit.cluster.TestRun;
import labkit.cluster.ThreadOwner;
import labkit.cluster.environment.OwnedThread;
import labkit.events.BadIndex;
import labkit.events.CodePosition;
import labkit.events.Event;
import labkit.events.TestOutput;
import labkit.usercode.RemoteThrowable;
import labkit.usercode.UserCode;
import labrpc.NetworkClosedException;
import org.jspecify.annotations.Nullable;

/**
 * Fails the test when an exception kills a thread of the code under test, as a panic would in Go.
 * The thread's work is lost, so any later failure would only be a consequence. Threads of crashed
 * servers and finished tests are ignored.
 */
record UncaughtExceptions(Thread.@Nullable UncaughtExceptionHandler previous)
    implements Thread.UncaughtExceptionHandler {

  /**
   * Installs this as the default handler. Call it often, because a solution may install its own
   * handler, which would hide exceptions from the test.
   */
  static void install() {
    Thread.UncaughtExceptionHandler current = Thread.getDefaultUncaughtExceptionHandler();
    if (!(current instanceof UncaughtExceptions)) {
      Thread.setDefaultUncaughtExceptionHandler(new UncaughtExceptions(current));
    }
  }

  @Override
  public void uncaughtException(Thread thread, Throwable error) {
    ThreadOwner owner = Ownership.currentOwnerOrLatestTest();
    if (owner == null) { // no test has run yet
      if (previous != null) {
        previous.uncaughtException(thread, error);
      }
    } else if (!owner.isGone() && !(error instanceof NetworkClosedException)) {
      TestRun run = owner.testRun();
      if (!run.isDecided()) { // it has neither passed nor failed yet
        run.parts().mode().beginFailureOutput();
        TestOutput.print(
            "note: uncaught exception in thread " + new OwnedThread(thread, owner).fullName());
        if (owner instanceof ServerInstance instance) {
          Throwable safe = RemoteThrowable.safeToPrint(error);
          run.events()
              .add(
                  new Event.Threw(
                      instance.server(),
                      CodePosition.describeThrown(thread, safe),
                      thread.getName().startsWith(ServerInstance.HANDLER_THREAD_PREFIX),
                      UserCode.isInRaft(safe.getStackTrace()),
                      BadIndex.of(safe)));
        }
      }
      run.fail(error);
    }
  }
}
