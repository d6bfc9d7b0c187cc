package labkit.runner.workers;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import labkit.simulator.AdverseChoice;

/**
 * Why a seed fails.
 *
 * @param choices the few choices that the failure needs; empty if it needs none, or too many to
 *     list
 * @param needs lines that compare kinds of choices over many seeds
 * @param seed the run to look at: the one that failed, or one that fails with fewer choices
 * @param only the adverse choices of that run, as {@link ChoiceList} reads them; empty: all that
 *     the seed draws
 */
record FailureExplanation(
    Kind kind,
    String verdict,
    List<AdverseChoice> choices,
    List<String> needs,
    long seed,
    String only) {

  /** What minimization found. The verdict says the same in words. */
  enum Kind {
    /** The failure happens with no fault or delay injected. */
    NOTHING_INJECTED,
    /** A few faults or delays trigger the failure, and they are listed. */
    FEW_CHOICES,
    /** The failure needs too many faults or delays to list. */
    PRECISE_TIMING,
    /** The search ran out of budget. */
    INCONCLUSIVE,
    /** Rerunning the seed did not reproduce the failure. */
    NOT_REPRODUCED,
    /** The same faults and delays gave different results. */
    NONDETERMINISTIC
  }

  static FailureExplanation of(Kind kind, String verdict, long seed, String only) {
    return new FailureExplanation(kind, verdict, List.of(), List.of(), seed, only);
  }

  /** The lines to print, with descriptions of the messages that choices name. */
  List<String> lines(UnaryOperator<String> messages) {
    List<String> lines = new ArrayList<>(List.of("why: " + verdict));
    choices.forEach(choice -> lines.add("  " + ChoiceText.line(choice, messages)));
    needs.forEach(line -> lines.add("  " + line));
    return lines;
  }
}
