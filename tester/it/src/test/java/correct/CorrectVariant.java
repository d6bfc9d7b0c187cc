package correct;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import mistakes.EditedSolution;
import mistakes.LabSweep;
import mistakes.Unfinished;

/**
 * A solution that is correct and differs from the reference.
 *
 * @param tests those that it must pass, if it is not finished
 */
record CorrectVariant(EditedSolution solution, Pattern tests) {

  private static final Pattern ALL = Pattern.compile("");

  /** What it changes, and so which labs can notice it. */
  enum Layer {
    JOBS(List.of("mr"), List.of()),
    SINGLE_SERVER(List.of("kvsrv1", "lock1"), List.of()),
    RAFT(List.of("raft1"), List.of("rsm1", "kvraft1", "torture4")),
    SERVICE(List.of("rsm1", "kvraft1"), List.of("torture4")),
    SHARDS(List.of("shardkv"), List.of("torture5"));

    private final List<String> own;
    private final List<String> others;

    Layer(List<String> own, List<String> others) {
      this.own = own;
      this.others = others;
    }

    /** The targets of make that test just this. */
    List<String> ownLabs() {
      return own;
    }

    /** The targets of make whose tests it must pass. */
    List<String> labs() {
      return Stream.concat(own.stream(), others.stream()).toList();
    }
  }

  static CorrectVariant of(EditedSolution solution) {
    return new CorrectVariant(solution, ALL);
  }

  /** The reference without the parts that follow this one, which must pass the tests up to it. */
  static CorrectVariant after(String part) {
    return new CorrectVariant(Unfinished.after(part), Unfinished.testsUpTo(part));
  }

  boolean isFinished() {
    return tests.equals(ALL);
  }

  Layer layer() {
    Set<String> packages =
        solution.changes().stream()
            .map(change -> change.file().substring(0, change.file().indexOf('/')))
            .collect(Collectors.toSet());
    if (packages.contains("mr")) {
      return Layer.JOBS;
    }
    if (packages.contains("kvsrv")) {
      return Layer.SINGLE_SERVER;
    }
    if (packages.contains("shardkv")) {
      return Layer.SHARDS;
    }
    return packages.equals(Set.of("raft")) ? Layer.RAFT : Layer.SERVICE;
  }

  /**
   * Runs tests of some labs.
   *
   * @param wanted only those whose names match
   */
  LabSweep run(List<String> labs, Pattern wanted, int lastSeed) {
    Predicate<String> chosen = wanted.asPredicate().and(tests.asPredicate());
    return LabSweep.of(solution, labs, chosen, lastSeed);
  }

  @Override
  public String toString() {
    return solution.title();
  }
}
