package labkit.script;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Shares out variants among scenarios, where trying every combination would cost too much. Each
 * scenario gets the variant that its other choices have met least often, which pairs every choice
 * with as many variants as it can.
 */
final class Turns {

  private record Pairing(int step, Object choice, int variantStep, Object variant) {}

  private final Map<Pairing, Integer> pairings = new HashMap<>();

  /** {@code number} breaks ties, so that small tables do not all start with the same variant. */
  <T> T next(List<T> variants, int number, List<?> chosen) {
    T least =
        IntStream.range(0, variants.size())
            .mapToObj(i -> variants.get((number + i) % variants.size()))
            .min(Comparator.comparingInt(variant -> timesMet(chosen, variant)))
            .orElseThrow();
    pairingsOf(chosen, least).forEach(pairing -> pairings.merge(pairing, 1, Integer::sum));
    return least;
  }

  private int timesMet(List<?> chosen, Object variant) {
    return pairingsOf(chosen, variant).stream().mapToInt(it -> pairings.getOrDefault(it, 0)).sum();
  }

  private static List<Pairing> pairingsOf(List<?> chosen, Object variant) {
    return IntStream.range(0, chosen.size())
        .mapToObj(step -> new Pairing(step, chosen.get(step), chosen.size(), variant))
        .toList();
  }
}
