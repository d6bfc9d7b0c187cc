package labkit;

/** Thrown when a call cannot be answered because the process on the other side has ended. */
public final class ProcessGoneException extends RuntimeException {

  public ProcessGoneException() {
    super("the process has ended");
  }
}
