package labkit.grader.sandbox;

import labkit.grader.grades.Isolation;

/** Thrown when this machine cannot run submissions, which is never a submission's fault. */
public final class MachineException extends Exception {

  private static final long serialVersionUID = 1;

  public MachineException(Exception cause) {
    super(cause.getMessage(), cause);
  }

  MachineException(Isolation isolation, String why, String advice) {
    super("isolation %s does not work on this machine: %s; %s".formatted(isolation, why, advice));
  }
}
