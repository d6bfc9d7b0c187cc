package labkit.grader.submissions;

import java.io.IOException;
import labkit.grader.marks.Isolation;
import org.junit.jupiter.api.Assumptions;

/** Opens sandboxes for tests. If a level does not work here, the test is skipped. */
public final class Sandboxes {

  private Sandboxes() {}

  /** One of this level; without it the test is skipped. */
  public static Sandbox of(Isolation level) throws IOException {
    try {
      return Sandbox.of(level);
    } catch (MachineException e) {
      Assumptions.abort("so boxes are not tested: " + e.getMessage());
      throw new IllegalStateException(e);
    }
  }
}
