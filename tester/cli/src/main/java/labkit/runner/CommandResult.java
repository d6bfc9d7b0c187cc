package labkit.runner;

import java.util.Set;
import labkit.verdict.TaskResult.Kind;

/** The result of a whole command, which decides both its last lines and its exit status. */
public enum CommandResult {
  PASS("ok  ", 0),
  FAIL("FAIL", 1),
  SKIP("?   ", 0),
  /** Nothing failed, but a check did not finish, so a script must not take it for a pass. */
  UNDECIDED("?   ", 3);

  /** The word that {@code go test} prints before a package. */
  final String summary;

  private final int exitStatus;

  CommandResult(String summary, int exitStatus) {
    this.summary = summary;
    this.exitStatus = exitStatus;
  }

  /** The first of these that holds for any run: FAIL, UNDECIDED, PASS or SKIP. */
  static CommandResult of(Set<Kind> outcomes) {
    if (outcomes.contains(Kind.FAILED) || outcomes.contains(Kind.WORKER_EXITED)) {
      return FAIL;
    }
    if (outcomes.contains(Kind.UNDECIDED)) {
      return UNDECIDED;
    }
    return outcomes.contains(Kind.PASSED) ? PASS : SKIP;
  }

  public int exitStatus() {
    return exitStatus;
  }
}
