package labkit.grader.submissions;

import labkit.grader.marks.Isolation;

/** This machine cannot run submissions, which is not the fault of a submission. */
public final class MachineException extends Exception {

  private static final long serialVersionUID = 1;

  public MachineException(Exception cause) {
    super(cause.getMessage(), cause);
  }

  /** A level of isolation does not work. The message says why, and what to do. */
  MachineException(Isolation level, String why, String advice) {
    super("isolation %s does not work on this machine: %s; %s".formatted(level, why, advice));
  }
}
