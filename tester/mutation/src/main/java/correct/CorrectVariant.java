package correct;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import mutants.Catalog;
import mutants.LabSweep;
import mutants.LabSweep.Seeds;
import mutants.PartialSolutions;
import mutants.Patch;
import mutants.PatchedSolution;

/**
 * A correct solution that differs from the reference.
 *
 * @param tests matches the tests that it must pass: all of them, unless it lacks some parts
 */
record CorrectVariant(PatchedSolution solution, Pattern tests) {

  private static final Pattern ALL_TESTS = Pattern.compile("");

  /** The layer that a variant changes, which determines the labs that can notice it. */
  enum Layer {
    MAP_REDUCE(List.of("mr"), List.of()),
    SINGLE_SERVER(List.of("kvsrv1", "lock1"), List.of()),
    RAFT(List.of("raft1"), List.of("rsm1", "kvraft1", "torture4")),
    SERVICE(List.of("rsm1", "kvraft1"), List.of("torture4")),
    SHARDS(List.of("shardkv"), List.of("torture5")),
    PRODUCTION(List.of("production"), List.of());

    private final List<String> directLabs;
    private final List<String> dependentLabs;

    Layer(List<String> directLabs, List<String> dependentLabs) {
      this.directLabs = directLabs;
      this.dependentLabs = dependentLabs;
    }

    /** The make targets that test this layer directly. */
    List<String> directLabs() {
      return directLabs;
    }

    /** The direct targets, followed by those that build on this layer. */
    List<String> allLabs() {
      return Stream.concat(directLabs.stream(), dependentLabs.stream()).toList();
    }
  }

  static CorrectVariant of(PatchedSolution solution) {
    return new CorrectVariant(solution, ALL_TESTS);
  }

  /** The reference without the parts after this one. It must pass the tests up to this part. */
  static CorrectVariant implementedThrough(String part) {
    return new CorrectVariant(
        PartialSolutions.implementedThrough(part), PartialSolutions.testsUpTo(part));
  }

  static CorrectVariant drawnThrough(String part) {
    return new CorrectVariant(PartialSolutions.drawnThrough(part), Pattern.compile(part + "$"));
  }

  /** In the order in which {@code make correct-variants} runs them. */
  static List<CorrectVariant> all() {
    return Stream.of(
            Catalog.variants().stream().map(CorrectVariant::of),
            Stream.of("2A", "3A", "3B", "3C", "4B", "5A", "5B", "6A", "6B")
                .map(CorrectVariant::implementedThrough),
            Stream.of("3A", "3B", "3C", "4A", "4B", "5A", "5B").map(CorrectVariant::drawnThrough),
            Stream.of(withoutFastBacktracking(), withSlowestBacktracking()))
        .flatMap(variants -> variants)
        .toList();
  }

  /** A Raft after Part 3B that backtracks as Figure 2 does, one entry per rejection. */
  static CorrectVariant withoutFastBacktracking() {
    List<Patch> patches = new ArrayList<>(PartialSolutions.implementedThrough("3B").patches());
    patches.add(
        new Patch("raft/Leader.java", "max(backtrack(args, reply),", "max(args.prevLogIndex(),"));
    return new CorrectVariant(
        PatchedSolution.ofReference("after-3b-backtracks-by-one", patches),
        PartialSolutions.testsUpTo("3B"));
  }

  /**
   * The same, but it retries only with the next heartbeat, and those are as rare as hint 4 allows.
   */
  static CorrectVariant withSlowestBacktracking() {
    List<Patch> patches = new ArrayList<>(withoutFastBacktracking().solution().patches());
    patches.add(
        new Patch("raft/Leader.java", "matchIndex[peer] + 1);", "matchIndex[peer] + 1); return;"));
    patches.add(new Patch("raft/Ticker.java", "HEARTBEAT_TICKS = 10", "HEARTBEAT_TICKS = 15"));
    patches.add(
        new Patch("raft/Ticker.java", "MIN_ELECTION_TICKS = 40", "MIN_ELECTION_TICKS = 75"));
    return new CorrectVariant(
        PatchedSolution.ofReference("after-3b-backtracks-by-one-per-heartbeat", patches),
        PartialSolutions.testsUpTo("3B"));
  }

  boolean isComplete() {
    return tests.equals(ALL_TESTS);
  }

  Layer layer() {
    if (solution.isForLab6()) {
      return Layer.PRODUCTION;
    }
    Set<String> packages =
        solution.patches().stream()
            .map(patch -> patch.file().substring(0, patch.file().indexOf('/')))
            .collect(Collectors.toSet());
    if (packages.contains("mr")) {
      return Layer.MAP_REDUCE;
    }
    if (packages.contains("kvsrv")) {
      return Layer.SINGLE_SERVER;
    }
    if (packages.contains("shardkv") || solution.title().startsWith("drawn-after-5")) {
      return Layer.SHARDS;
    }
    return Set.of("raft", "design").containsAll(packages) ? Layer.RAFT : Layer.SERVICE;
  }

  /** Runs the variant on these labs' tests whose names match the filter. */
  LabSweep run(List<String> labs, Pattern testFilter, Seeds seeds) {
    return LabSweep.runWithExplorations(solution, labs, testsMatching(testFilter), seeds);
  }

  Predicate<String> testsMatching(Pattern filter) {
    return filter.asPredicate().and(tests.asPredicate());
  }

  @Override
  public String toString() {
    return solution.title();
  }
}
