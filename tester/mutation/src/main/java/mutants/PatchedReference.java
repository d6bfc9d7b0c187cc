package mutants;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lets tests in other packages patch the reference solution and run lab tests on it. */
public final class PatchedReference {

  private PatchedReference() {}

  /** Compiles the patched reference, and returns its class folder. */
  public static Path compile(String name, List<Patch> patches) {
    return PatchedSolution.ofReference(name, patches).compile();
  }

  /**
   * Simulates a test on a range of seeds until one fails, and returns the runner's output.
   *
   * @param classes the result of {@link #compile}
   * @param target a make target, such as raft1
   * @param flags extra flags for the runner
   */
  public static List<String> sweep(
      Path classes, String target, String test, int firstSeed, int lastSeed, String... flags) {
    List<String> all = new ArrayList<>(List.of(flags));
    all.addAll(List.of("-seeds", firstSeed + "-" + lastSeed, "-j", "1", "-failfast"));
    return RunnerProcess.run(
        Optional.of(classes),
        RunnerProcess.lab(target),
        "^(" + test + ")$",
        all.toArray(String[]::new));
  }
}
