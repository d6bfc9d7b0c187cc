package labkit.solution;

import java.util.List;

/** Thrown when a solution is rejected. The message has one line per reason. */
public final class SolutionRejectedException extends Exception {

  private final int status; // the exit status: 1 for a bad solution, 2 for a usage error

  private SolutionRejectedException(int status, String message) {
    super(message);
    this.status = status;
  }

  SolutionRejectedException(List<String> reasons) {
    this(1, String.join("\n", reasons));
  }

  static SolutionRejectedException usageError(String reason) {
    return new SolutionRejectedException(2, reason);
  }

  /** Prints the reasons, and returns the exit status. */
  public int report() {
    System.err.println(getMessage());
    return status;
  }
}
