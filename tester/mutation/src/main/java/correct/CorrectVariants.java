package correct;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import mutants.Catalog;
import mutants.PartialSolutions;
import mutants.Patch;
import mutants.PatchedSolution;

/** Lists the correct variants, in the order in which {@code make correct-variants} runs them. */
final class CorrectVariants {

  private CorrectVariants() {}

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
}
