package labkit.sandbox;

/**
 * Thrown instead of a verdict that the machine may have caused. The submission stays incomplete
 * until the next grading run. Unlike a {@link MachineException}, it stops no other submission.
 */
public final class InconclusiveException extends RuntimeException {

  public InconclusiveException(String task, String reason) {
    super("%s has no result, because %s".formatted(task, reason));
  }
}
