package labkit.usercode;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A throwable from another process, as plain data, so its class need not exist in this one.
 *
 * @param text the result of its toString()
 * @param isAssertion whether it is an AssertionError, which tests report differently
 */
public record RemoteThrowable(
    String text,
    @Nullable String message,
    boolean isAssertion,
    List<Frame> stack,
    @Nullable RemoteThrowable cause) {

  private static final int MAX_CAUSES = 3;
  private static final int MAX_FRAMES = 200;
  private static final int MAX_TEXT_LENGTH = 20_000;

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

  /** Copies a throwable. This is safe even if its methods throw. */
  public static RemoteThrowable of(Throwable thrown) {
    return of(thrown, MAX_CAUSES);
  }

  private static RemoteThrowable of(Throwable thrown, int causesLeft) {
    Throwable cause = causesLeft == 0 ? null : getOrDefault(thrown::getCause, null);
    String text = truncate(getOrDefault(thrown::toString, null));
    return new RemoteThrowable(
        text == null ? thrown.getClass().getName() : text,
        truncate(getOrDefault(thrown::getMessage, null)),
        thrown instanceof AssertionError,
        getOrDefault(() -> List.of(thrown.getStackTrace()), List.<StackTraceElement>of()).stream()
            .limit(MAX_FRAMES)
            .map(Frame::of)
            .toList(),
        cause == null ? null : of(cause, causesLeft - 1));
  }

  /**
   * Returns the throwable, or a copy if it misbehaves: a solution may have overridden its methods
   * to throw, or to return null or megabytes.
   */
  public static Throwable safeToPrint(Throwable thrown) {
    return isWellBehaved(thrown, MAX_CAUSES) ? thrown : of(thrown).toThrowable();
  }

  private static boolean isWellBehaved(@Nullable Throwable thrown, int causesLeft) {
    return thrown == null
        || getOrDefault(
            () ->
                thrown.toString().length() <= MAX_TEXT_LENGTH
                    && String.valueOf(thrown.getMessage()).length() <= MAX_TEXT_LENGTH
                    && Stream.of(thrown.getStackTrace()).allMatch(Objects::nonNull)
                    && (causesLeft == 0 || isWellBehaved(thrown.getCause(), causesLeft - 1)),
            false);
  }

  /** Calls a method that a solution may have overridden, and returns the fallback if it throws. */
  private static <T extends @Nullable Object> T getOrDefault(Supplier<T> getter, T fallback) {
    try {
      return getter.get();
    } catch (Throwable _) { // such as infinite recursion
      return fallback;
    }
  }

  private static @Nullable String truncate(@Nullable String text) {
    return text == null || text.length() <= MAX_TEXT_LENGTH
        ? text
        : text.substring(0, MAX_TEXT_LENGTH);
  }

  public StackTraceElement[] stackTrace() {
    return stack.stream()
        .map(frame -> new StackTraceElement(frame.className, frame.method, frame.file, frame.line))
        .toArray(StackTraceElement[]::new);
  }

  /** A local throwable with the same text, message, stack and cause. */
  public Throwable toThrowable() {
    Throwable throwable = isAssertion ? new RemoteAssertionError(this) : new RemoteException(this);
    throwable.setStackTrace(stackTrace());
    if (cause != null) {
      throwable.initCause(cause.toThrowable());
    }
    return throwable;
  }

  /** Returns an exception for the caller to throw, or throws an AssertionError itself. */
  public RuntimeException toUnchecked() {
    Throwable thrown = toThrowable();
    if (thrown instanceof Error error) {
      throw error;
    }
    return (RuntimeException) thrown;
  }

  private static final class RemoteAssertionError extends AssertionError {

    private final String text;

    RemoteAssertionError(RemoteThrowable thrown) {
      super(thrown.message);
      text = thrown.text;
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // keeps the original class name
    public String toString() {
      return text;
    }
  }

  private static final class RemoteException extends RuntimeException {

    private final String text;

    RemoteException(RemoteThrowable thrown) {
      super(thrown.message);
      text = thrown.text;
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // keeps the original class name
    public String toString() {
      return text;
    }
  }
}
