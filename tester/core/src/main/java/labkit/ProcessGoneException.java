package labkit;

/** Thrown when the other process of a remote call has exited, or the calling server crashed. */
public final class ProcessGoneException extends RuntimeException {

  public ProcessGoneException() {
    super("the process has ended");
  }
}
