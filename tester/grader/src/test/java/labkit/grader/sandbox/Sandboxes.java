package labkit.grader.sandbox;

import java.io.IOException;
import labkit.RequiredTools;
import labkit.grader.grades.Isolation;
import org.junit.jupiter.api.Assumptions;

/** Opens sandboxes for tests, and skips a test if this machine lacks the isolation level. */
public final class Sandboxes {

  private Sandboxes() {}

  public static Sandbox openOrSkip(Isolation isolation) throws IOException {
    try {
      return Sandbox.open(isolation);
    } catch (MachineException e) {
      if (isolation == Isolation.BOX) { // the other levels need root rather than a tool
        RequiredTools.requireOnLinux(false, "the sandbox does not work: " + e.getMessage());
      }
      Assumptions.abort("skipping sandbox test: " + e.getMessage());
      throw new IllegalStateException(e);
    }
  }
}
