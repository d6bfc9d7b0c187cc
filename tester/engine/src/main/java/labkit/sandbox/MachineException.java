package labkit.sandbox;

/** Stops grading when this machine cannot run submissions, which is never a submission's fault. */
public final class MachineException extends RuntimeException {

  public MachineException(Exception cause) {
    super(cause.getMessage(), cause);
  }

  public MachineException(String message) {
    super(message);
  }

  MachineException(Isolation isolation, String why, String advice) {
    super("isolation %s does not work on this machine: %s; %s".formatted(isolation, why, advice));
  }
}
