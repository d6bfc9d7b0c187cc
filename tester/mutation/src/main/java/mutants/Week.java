package mutants;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.lang3.Validate;

/**
 * Spreads checks that are too slow for one weekly run over several. The environment variable {@code
 * WEEK} repeats an earlier week's choices.
 */
public record Week(long number) {

  public static Week current() {
    return of(System.getenv().getOrDefault("WEEK", ""), LocalDate.now(ZoneOffset.UTC));
  }

  static Week of(String variable, LocalDate today) {
    Validate.isTrue(variable.matches("\\d{0,9}"), "WEEK must be a number, not %s", variable);
    return new Week(variable.isEmpty() ? today.toEpochDay() / 7 : Long.parseLong(variable));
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
