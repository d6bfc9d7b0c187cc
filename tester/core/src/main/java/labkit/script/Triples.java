package labkit.script;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import labkit.script.ChoiceTable.Option;

/**
 * Finds the scenarios of a table that only repeat others, because every three of their options also
 * meet elsewhere, in the same part or an earlier one.
 */
final class Triples {

  private record Candidate(Scenario scenario, BitSet triples) {
    int countNew(BitSet met) {
      BitSet fresh = (BitSet) triples.clone();
      fresh.andNot(met);
      return fresh.cardinality();
    }
  }

  private final List<List<Option>> steps;
  private final int[] choices;
  private final int width;
  private final List<Candidate> candidates = new ArrayList<>();

  Triples(List<List<Option>> steps) {
    this.steps = steps;
    choices = IntStream.range(0, steps.size()).filter(i -> steps.get(i).size() > 1).toArray();
    width = steps.stream().mapToInt(List::size).max().orElse(0);
  }

  /** Takes one option per step. A choice may count twice, for tables with few choices. */
  void add(Scenario scenario, List<Option> chosen) {
    int[] options =
        IntStream.range(0, choices.length)
            .map(i -> i * width + steps.get(choices[i]).indexOf(chosen.get(choices[i])))
            .toArray();
    int base = choices.length * width;
    BitSet triples = new BitSet();
    for (int i = 0; i < options.length; i++) {
      for (int j = i; j < options.length; j++) {
        for (int k = j; k < options.length; k++) {
          triples.set((options[i] * base + options[j]) * base + options[k]);
        }
      }
    }
    candidates.add(new Candidate(scenario, triples));
  }

  /** The numbers of the redundant scenarios. One with stalls never is. */
  Set<Integer> findRedundant() {
    Set<Integer> redundant = new HashSet<>();
    BitSet met = new BitSet();
    for (String part :
        candidates.stream().map(it -> it.scenario.part()).distinct().sorted().toList()) {
      List<Candidate> rest = new ArrayList<>();
      for (Candidate candidate : candidates) {
        if (candidate.scenario.part().equals(part)) {
          if (candidate.scenario.stalledServers().isEmpty()) {
            rest.add(candidate);
          } else {
            met.or(candidate.triples);
          }
        }
      }
      pickGreedily(rest, met);
      rest.forEach(it -> redundant.add(it.scenario.number()));
    }
    return redundant;
  }

  /** Removes candidates from the list until the others would add nothing. */
  private static void pickGreedily(List<Candidate> rest, BitSet met) {
    while (!rest.isEmpty()) {
      Candidate best = Collections.max(rest, Comparator.comparingInt(it -> it.countNew(met)));
      if (best.countNew(met) == 0) {
        return;
      }
      met.or(best.triples);
      rest.removeIf(it -> it.scenario.number() == best.scenario.number());
    }
  }
}
