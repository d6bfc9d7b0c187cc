package labkit.cluster;

import labkit.events.Harm;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a check of the kit or of a lab test fails, in any thread: the test ends at once. The
 * runner prints {@code Fatal: message} and the lines of the tests that led here.
 */
public sealed class CheckFailedError extends AssertionError permits DeadlockError {

  private final boolean isUnsafe;

  public CheckFailedError(String message) {
    this(message, false);
  }

  private CheckFailedError(String message, boolean isUnsafe) {
    super(message);
    this.isUnsafe = isUnsafe;
  }

  /** A failed check whose stack trace is that of another thread. */
  public CheckFailedError(String message, StackTraceElement[] frames) {
    this(message);
    setStackTrace(frames);
  }

  CheckFailedError withMessage(String other) {
    CheckFailedError same = new CheckFailedError(other, isUnsafe);
    same.setStackTrace(getStackTrace());
    return same;
  }

  /**
   * Whether the service was not safe: servers disagree, or a client got an answer that no order of
   * the operations explains. No fault of servers or network excuses that.
   */
  public boolean isUnsafe() {
    return isUnsafe;
  }

  /** The failure of an interrupted test: some solutions interrupt all threads that they find. */
  static CheckFailedError interrupted(InterruptedException e) {
    return new CheckFailedError(
        "a thread of the test was interrupted; a solution may interrupt only its own threads",
        e.getStackTrace());
  }

  /**
   * Returns an answer of the code under test, or fails the test if it is null. Without this check,
   * null would cause an exception somewhere in the kit.
   *
   * @param call what was called, made as by {@link String#format}
   */
  public static <T> T answered(@Nullable T answer, String call, @Nullable Object... args) {
    if (answer == null) {
      throw fatal("%s returned null", String.format(call, args));
    }
    return answer;
  }

  /**
   * Fails the test of the calling thread; the message is made as by {@link String#format}. The test
   * fails before this throws, because a student's Future or catch block may swallow the exception.
   */
  public static CheckFailedError fatal(String format, @Nullable Object... args) {
    throw failTest(new CheckFailedError(String.format(format, args)));
  }

  /** The same for a check of safety; see {@link #isUnsafe}. */
  public static CheckFailedError unsafe(String format, @Nullable Object... args) {
    throw failTest(new CheckFailedError(String.format(format, args), true));
  }

  /**
   * The same for a limit on time, messages or space. What is only slow or too much explains no
   * other failure.
   */
  public static CheckFailedError tooMuch(Harm of, String format, @Nullable Object... args) {
    TestRun.current().events().shows(of);
    throw fatal(format, args);
  }

  private static CheckFailedError failTest(CheckFailedError check) {
    ThreadOwner owner = ThreadOwner.OWNER.get();
    if (owner != null && !owner.isGone()) {
      owner.testRun().fail(check);
    }
    return check;
  }
}
