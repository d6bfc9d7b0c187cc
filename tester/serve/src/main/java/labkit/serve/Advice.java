package labkit.serve;

import java.nio.file.Files;
import java.util.stream.IntStream;

/** What to tell the user to do about a failure. */
final class Advice {

  private Advice() {}

  /** For a replica whose data is missing, damaged or not its own. */
  static String forBadData(Layout layout) {
    return "put the right file back, %sor start over with another DATA"
        .formatted(layout.servers() > 2 ? "start only the other replicas with REPLICA=, " : "");
  }

  /**
   * For a solution that crashes or hangs. A correct one does so too if it cannot read what an
   * earlier version stored, whether at startup or later, when it applies or receives that data. So
   * call this before the replicas start, while any data is still from an earlier run.
   */
  static String forFailingSolution(Layout layout) {
    if (IntStream.range(0, layout.servers()).mapToObj(layout::stateFile).noneMatch(Files::exists)) {
      return "Check that your solution passes the rsm1 and kvraft1 tests, including Part C.";
    }
    return layout.data()
        + " holds data from an earlier run, which your code may be unable to read if you have since"
        + " changed a stored class or field. If so, undo the change, or start over with another"
        + " DATA. Otherwise, run the rsm1 and kvraft1 tests.";
  }
}
