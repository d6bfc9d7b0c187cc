package labkit;

/** Thrown when a remote call fails because the other process has exited. */
public final class ProcessGoneException extends RuntimeException {

  public ProcessGoneException() {
    super("the process has ended");
  }
}
