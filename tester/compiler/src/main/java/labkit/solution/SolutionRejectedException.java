package labkit.solution;

import java.util.List;

/** Thrown if a solution is refused; the message has a line for each reason. */
public final class SolutionRejectedException extends Exception {

  private static final long serialVersionUID = 1;

  /** The exit status of the process: 1 if the solution is wrong, 2 if the command is. */
  private final int status;

  private SolutionRejectedException(int status, String message) {
    super(message);
    this.status = status;
  }

  SolutionRejectedException(List<String> reasons) {
    this(1, String.join("\n", reasons));
  }

  static SolutionRejectedException typed(String reason) {
    return new SolutionRejectedException(2, reason);
  }

  public int status() {
    return status;
  }
}
