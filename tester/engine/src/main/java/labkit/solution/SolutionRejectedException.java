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

  /** Prints the reasons, if any, and returns the exit status. Javac prints its own errors. */
  public int report() {
    if (!String.valueOf(getMessage()).isEmpty()) {
      System.err.println(getMessage());
    }
    return status;
  }
}
