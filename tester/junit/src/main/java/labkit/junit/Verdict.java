package labkit.junit;

import java.io.Serializable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link Job}.
 *
 * @param thrown what the test method should throw in JUnit's JVM; null if it passed
 * @param isJvmReusable false if a stuck thread or a full heap would affect the next job
 */
record Verdict(@Nullable Throwable thrown, boolean isJvmReusable) implements Serializable {

  /** Starts the line of output that carries a verdict, serialized and in Base64. */
  static final String MARKER = "\u0001verdict ";

  static final Verdict PASSED = new Verdict(null, true);

  private static final int MAX_CAUSES = 5;

  /** Stands in for an exception whose class may not be serializable. */
  private static final class Copy extends Exception {

    Copy(Throwable original, int causesLeft) {
      super(original.toString(), copyCause(original, causesLeft));
      setStackTrace(framesOf(original));
      Arrays.stream(original.getSuppressed())
          .limit(causesLeft)
          .forEach(suppressed -> addSuppressed(new Copy(suppressed, 0)));
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // the message names the original class
    public String toString() {
      return String.valueOf(getMessage());
    }
  }

  /** An ordinary assertion failure with this message, and the stack and causes of the original. */
  static Verdict failed(String message, Throwable original, boolean isJvmReusable) {
    AssertionError failure = new AssertionError(message, copyCause(original, MAX_CAUSES));
    failure.setStackTrace(framesOf(original));
    Arrays.stream(original.getSuppressed()).forEach(it -> failure.addSuppressed(new Copy(it, 1)));
    return new Verdict(failure, isJvmReusable);
  }

  private static @Nullable Copy copyCause(Throwable thrown, int causesLeft) {
    Throwable cause = thrown.getCause();
    return cause == null || causesLeft == 0 ? null : new Copy(cause, causesLeft - 1);
  }

  private static StackTraceElement[] framesOf(Throwable thrown) {
    return Arrays.stream(thrown.getStackTrace())
        .takeWhile(frame -> !frame.getClassName().startsWith("org.junit.platform.commons."))
        .toArray(StackTraceElement[]::new);
  }
}
