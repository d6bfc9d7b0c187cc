package labkit.script;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import labkit.script.ChoiceTable.Option;

/**
 * Picks a few of a table's combinations, in which every two options meet. Most bugs need only one
 * or two circumstances, so a table can then afford many choices.
 */
final class Pairs {
  private final List<List<Option>> steps;

  /** The steps that have several options. */
  private final int[] choices;

  /** Options are numbered across steps. This holds the number of each step's first option. */
  private final int[] offsets;

  private Pairs(List<List<Option>> steps) {
    this.steps = steps;
    choices = IntStream.range(0, steps.size()).filter(i -> steps.get(i).size() > 1).toArray();
    offsets = new int[choices.length + 1];
    for (int i = 0; i < choices.length; i++) {
      offsets[i + 1] = offsets[i] + steps.get(choices[i]).size();
    }
  }

  /**
   * Each part is graded on its own, so each one that the steps name gets every pair of the options
   * that it allows. It skips a step that allows none.
   */
  static List<List<Option>> cover(List<List<Option>> steps) {
    return steps.stream()
        .flatMap(List::stream)
        .map(Option::part)
        .distinct()
        .sorted()
        .flatMap(part -> new Pairs(stepsOf(part, steps)).pickGreedily().stream())
        .toList();
  }

  private static List<List<Option>> stepsOf(String part, List<List<Option>> steps) {
    return steps.stream()
        .map(step ->
            step.stream()
                .filter(it -> it.part().compareTo(part) <= 0)
                .map(it -> new Option(it.sentence(), part, it.allowsStalls(), it.lines()))
                .toList())
        .filter(step -> !step.isEmpty())
        .toList();
  }

  private List<List<Option>> pickGreedily() {
    List<List<Option>> combinations = ChoiceTable.combine(steps);
    List<int[]> pairs = combinations.stream().map(this::pairsIn).toList();
    BitSet met = new BitSet();
    List<List<Option>> picked = new ArrayList<>();
    while (true) {
      int best = 0;
      int mostNew = 0;
      for (int i = 0; i < pairs.size(); i++) {
        int count = countNew(pairs.get(i), met);
        if (count > mostNew) {
          best = i;
          mostNew = count;
        }
      }
      if (mostNew == 0) {
        return picked.isEmpty() ? combinations : picked; // a table may have no choice at all
      }
      picked.add(combinations.get(best));
      Arrays.stream(pairs.get(best)).forEach(met::set);
    }
  }

  private static int countNew(int[] pairs, BitSet met) {
    int count = 0;
    for (int pair : pairs) {
      count += met.get(pair) ? 0 : 1;
    }
    return count;
  }

  /** An option also pairs with itself, so that a sole choice is covered too. */
  private int[] pairsIn(List<Option> chosen) {
    int[] options = new int[choices.length];
    Arrays.setAll(options, i -> offsets[i] + steps.get(choices[i]).indexOf(chosen.get(choices[i])));
    int[] pairs = new int[options.length * (options.length + 1) / 2];
    int count = 0;
    for (int i = 0; i < options.length; i++) {
      for (int j = i; j < options.length; j++) {
        pairs[count++] = options[i] * offsets[choices.length] + options[j];
      }
    }
    return pairs;
  }
}
