package mutants;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import labkit.grader.grades.ShortHash;

/**
 * The mutants that {@code make grade-bench} measures on, and what is known about the others, which
 * alone may influence the order of tests.
 */
public final class GradeSample {

  private GradeSample() {}

  /** The held-out mutants that fail one of this lab's tests, in a fixed but arbitrary order. */
  public static List<PatchedSolution> of(String lab) {
    return failing()
        .filter(it -> isHeldOut(it.title()) && it.detector().lab().part().equals(lab))
        .sorted(Comparator.comparing(it -> ShortHash.of(it.title())))
        .toList();
  }

  /** By test, how many of the mutants that are not held out name it as the one that fails. */
  public static Map<String, Integer> knownCatches() throws IOException {
    Map<String, Integer> catches = new HashMap<>();
    failing()
        .filter(it -> !isHeldOut(it.title()) && it.detector().seed() == 1)
        .forEach(it -> catches.merge(it.detector().test(), 1, Integer::sum));
    KnownFailures.read()
        .byMutant()
        .forEach((name, run) -> {
          if (!isHeldOut(name) && run.seed() == 1) {
            catches.merge(run.test(), 1, Integer::sum);
          }
        });
    return catches;
  }

  /** Half of the mutants are only for measuring. Nobody should tune the kit to one of them. */
  private static boolean isHeldOut(String mutant) {
    return Character.digit(ShortHash.of(mutant).charAt(1), 16) % 2 == 1;
  }

  private static Stream<PatchedSolution> failing() {
    return Catalog.mutants().stream().filter(it -> it.detector().failsWithoutRaceDetection());
  }
}
