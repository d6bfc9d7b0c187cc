package mistakes;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The reference solution with changes of a test, and tests of it. */
public final class EditedReference {

  private EditedReference() {}

  /** Writes and compiles it; returns the folder of its classes. */
  public static Path compile(String name, List<Change> changes) {
    return EditedSolution.ofReference(name, changes).compile();
  }

  /**
   * Simulates a test with seeds, one after another, until one fails; returns what is printed.
   *
   * @param classes of the changed solution
   * @param target of make, such as raft1
   * @param flags of the runner
   */
  public static List<String> sweep(
      Path classes,
      String target,
      String test,
      String faults,
      int firstSeed,
      int lastSeed,
      String... flags) {
    List<String> all = new ArrayList<>(List.of(flags));
    all.addAll(List.of("-seeds", firstSeed + "-" + lastSeed, "-j", "1", "-failfast"));
    if (!faults.isEmpty()) {
      all.addAll(List.of("-faults", faults));
    }
    return LabRun.of(
        Optional.of(classes), LabRun.lab(target), "^(" + test + ")$", all.toArray(String[]::new));
  }
}
