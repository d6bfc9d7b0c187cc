package mutants;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Spreads checks that are too slow for one weekly run over several. Whatever fails must name its
 * seed or mutant, because the same command may make another choice tomorrow.
 */
public record Week(long number) {

  public static Week current() {
    return new Week(LocalDate.now(ZoneOffset.UTC).toEpochDay() / 7);
  }

  /** Seeds 1 through {@code lastSeed}, starting with the one whose turn it is. */
  public List<Integer> seeds(int lastSeed) {
    return IntStream.range(0, lastSeed)
        .mapToObj(i -> 1 + Math.floorMod(number + i, lastSeed))
        .toList();
  }

  /** This week's share of a list. Any {@code weeks} weeks in a row cover all of it once. */
  public <T> List<T> shareOf(List<T> all, int weeks) {
    int turn = Math.floorMod(number, weeks);
    return all.subList(all.size() * turn / weeks, all.size() * (turn + 1) / weeks);
  }
}
