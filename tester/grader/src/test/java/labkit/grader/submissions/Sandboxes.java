package labkit.grader.submissions;

import java.io.IOException;
import labkit.grader.marks.Isolation;
import org.junit.jupiter.api.Assumptions;

/** Opens sandboxes for tests, and skips the test if this machine does not support the level. */
public final class Sandboxes {

  private Sandboxes() {}

  public static Sandbox openOrSkip(Isolation level) throws IOException {
    try {
      return Sandbox.open(level);
    } catch (MachineException e) {
      Assumptions.abort("so boxes are not tested: " + e.getMessage());
      throw new IllegalStateException(e);
    }
  }
}
