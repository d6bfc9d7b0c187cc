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
    String verdict, List<AdverseChoice> choices, List<String> needs, long seed, String only) {

  static FailureExplanation of(String verdict, long seed, String only) {
    return new FailureExplanation(verdict, List.of(), List.of(), seed, only);
  }

  /** The lines to print, with descriptions of the messages that choices name. */
  List<String> lines(UnaryOperator<String> messages) {
    List<String> lines = new ArrayList<>(List.of("why: " + verdict));
    choices.forEach(choice -> lines.add("  " + ChoiceText.line(choice, messages)));
    needs.forEach(line -> lines.add("  " + line));
    return lines;
  }
}
