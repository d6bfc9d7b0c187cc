package labkit.explain.minimize;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import labkit.simulator.choices.Injection;
import labkit.simulator.choices.InjectionList;

/**
 * The result of minimizing a failure: the search for the fewest injected faults and delays that
 * still cause it.
 *
 * @param verdict the finding, as a sentence for the user
 * @param injections the faults and delays that the failure needs; empty if none, or too many to
 *     list
 * @param seed the seed of the run to show: the original, or a simpler run that also fails
 * @param only the only faults and delays to inject in that run, in {@link InjectionList} syntax;
 *     empty for all
 */
public record MinimalInjections(
    String verdict, List<Injection> injections, long seed, String only) {

  static MinimalInjections of(String verdict, long seed) {
    return new MinimalInjections(verdict, List.of(), seed, "");
  }

  /** The lines to print. {@code describeRpc} turns an RPC's name into a description. */
  public List<String> lines(UnaryOperator<String> describeRpc) {
    List<String> lines = new ArrayList<>(List.of("why: " + verdict));
    injections.forEach(
        injection -> lines.add("  " + InjectionText.describe(injection, describeRpc)));

    return lines;
  }
}
