package correct;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import mistakes.Catalogue;
import mistakes.Change;
import mistakes.EditedSolution;
import mistakes.Unfinished;

/** All variants, in the order in which the command runs them. */
public final class CorrectVariants {

  private CorrectVariants() {}

  static List<CorrectVariant> all() {
    return Stream.of(
            Catalogue.variants().stream().map(CorrectVariant::of),
            Stream.of("2A", "3A", "3B", "3C", "4B", "5A", "5B").map(CorrectVariant::after),
            Stream.of(withoutFastBacktracking()))
        .flatMap(variants -> variants)
        .toList();
  }

  /** A Raft after Part 3B that backtracks as Figure 2 does, one entry per rejection. */
  static CorrectVariant withoutFastBacktracking() {
    List<Change> changes = new ArrayList<>(Unfinished.after("3B").changes());
    changes.add(
        new Change("raft/Leader.java", "max(backUp(args, reply),", "max(args.prevLogIndex(),"));
    return new CorrectVariant(
        EditedSolution.ofReference("after-3b-backtracks-by-one", changes),
        Unfinished.testsUpTo("3B"));
  }

  /**
   * The changes of the reference that make the variant of that title.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static List<Change> changesOf(String title) {
    return EditedSolution.named(title, Catalogue.variants()).changes();
  }
}
