package labkit;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An exception or error of another process, as data: its class need not exist in this process.
 *
 * @param text the result of its toString()
 * @param isAssertion whether it is an AssertionError, which tests report in another way
 */
public record RemoteThrowable(
    String text,
    @Nullable String message,
    boolean isAssertion,
    List<Frame> stack,
    @Nullable RemoteThrowable cause) {

  private static final int MAX_CAUSES = 3;
  private static final int MAX_FRAMES = 200;
  private static final int LONGEST_TEXT = 20_000;

  /** One line of a stack trace. */
  public record Frame(String className, String method, @Nullable String file, int line) {

    public Frame {
      Objects.requireNonNull(className);
      Objects.requireNonNull(method);
    }

    private static Frame of(StackTraceElement element) {
      return new Frame(
          element.getClassName(),
          element.getMethodName(),
          element.getFileName(),
          element.getLineNumber());
    }
  }

  public RemoteThrowable {
    Objects.requireNonNull(text);
    stack = List.copyOf(stack);
  }

  /** Reads a throwable. This is safe even if the methods of its class throw. */
  public static RemoteThrowable of(Throwable thrown) {
    return of(thrown, MAX_CAUSES);
  }

  private static RemoteThrowable of(Throwable thrown, int causes) {
    Throwable cause = causes == 0 ? null : answer(thrown::getCause, null);
    String text = shortened(answer(thrown::toString, null));
    return new RemoteThrowable(
        text == null ? thrown.getClass().getName() : text,
        shortened(answer(thrown::getMessage, null)),
        thrown instanceof AssertionError,
        answer(() -> List.of(thrown.getStackTrace()), List.<StackTraceElement>of()).stream()
            .limit(MAX_FRAMES)
            .map(Frame::of)
            .toList(),
        cause == null ? null : of(cause, causes - 1));
  }

  /**
   * Makes a throwable of the code under test harmless. Its class may be part of that code, so its
   * methods may throw, or return null or megabytes.
   *
   * @return the same object if its methods behave, else a copy of its data
   */
  public static Throwable tame(Throwable thrown) {
    return isTame(thrown, MAX_CAUSES) ? thrown : of(thrown).toThrowable();
  }

  private static boolean isTame(@Nullable Throwable thrown, int causes) {
    return thrown == null
        || answer(
            () ->
                thrown.toString().length() <= LONGEST_TEXT
                    && String.valueOf(thrown.getMessage()).length() <= LONGEST_TEXT
                    && Stream.of(thrown.getStackTrace()).allMatch(Objects::nonNull)
                    && (causes == 0 || isTame(thrown.getCause(), causes - 1)),
            false);
  }

  private static <T extends @Nullable Object> T answer(Supplier<T> question, T otherwise) {
    try {
      return question.get();
    } catch (Throwable _) { // an endless recursion, for instance
      return otherwise;
    }
  }

  private static @Nullable String shortened(@Nullable String text) {
    return text == null || text.length() <= LONGEST_TEXT ? text : text.substring(0, LONGEST_TEXT);
  }

  /** The stack trace, innermost frame first. */
  public StackTraceElement[] stackTrace() {
    return stack.stream()
        .map(frame -> new StackTraceElement(frame.className, frame.method, frame.file, frame.line))
        .toArray(StackTraceElement[]::new);
  }

  /** A throwable of this process with the same text, message, stack and cause. */
  public Throwable toThrowable() {
    Throwable throwable = isAssertion ? new ThereAssertionError(this) : new ThereException(this);
    throwable.setStackTrace(stackTrace());
    if (cause != null) {
      throwable.initCause(cause.toThrowable());
    }
    return throwable;
  }

  /** The same for the caller to throw; throws it here if it is an assertion. */
  public RuntimeException rethrown() {
    Throwable thrown = toThrowable();
    if (thrown instanceof Error error) {
      throw error;
    }
    return (RuntimeException) thrown;
  }

  /** An assertion that has failed in another process. */
  private static final class ThereAssertionError extends AssertionError {

    private final String text;

    ThereAssertionError(RemoteThrowable thrown) {
      super(thrown.message);
      text = thrown.text;
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // it was thrown there as another class
    public String toString() {
      return text;
    }
  }

  /** An exception or error that was thrown in another process. */
  private static final class ThereException extends RuntimeException {

    private final String text;

    ThereException(RemoteThrowable thrown) {
      super(thrown.message);
      text = thrown.text;
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // it was thrown there as another class
    public String toString() {
      return text;
    }
  }
}
