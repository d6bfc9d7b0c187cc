package labkit.grader.grades;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/**
 * Which seeds each submission gets. A key yields any number of independent <i>rounds</i> of seeds,
 * numbered from 0. Revealing seeds closes the current round: code that had been handed in by then
 * keeps its seeds, and so its grade, while all other code gets the next round's.
 *
 * @param closed for each revealed round, the abbreviated hashes of its submissions
 */
public record SeedRounds(List<List<String>> closed) {
  public static final SeedRounds NONE = new SeedRounds(List.of());

  /** Long enough that nobody can search for new code with an old hash. */
  private static final int HASH_DIGITS = 32;

  public SeedRounds {
    closed = closed.stream().map(List::copyOf).toList();
  }

  public int roundOf(String submissionHash) {
    return IntStream.range(0, closed.size())
        .filter(round -> closed.get(round).contains(StringUtils.left(submissionHash, HASH_DIGITS)))
        .findFirst()
        .orElse(closed.size());
  }

  /** What identifies a round's seeds in journals and results. */
  public static String keyHashOf(String keyHash, int round) {
    return round == 0 ? keyHash : keyHash + "-" + round;
  }

  /** The inverse of {@link #keyHashOf}. */
  public static String withoutRound(String keyHash) {
    return keyHash.replaceFirst("-\\d+$", "");
  }

  /** The rounds once these submissions' seeds have been revealed. */
  public SeedRounds revealing(Collection<String> submissionHashes) {
    List<String> open = inOpenRound(submissionHashes);
    return open.isEmpty()
        ? this
        : new SeedRounds(Stream.concat(closed.stream(), Stream.of(open)).toList());
  }

  /**
   * Adds the rounds that were closed elsewhere, as by another section with the same key.
   *
   * @param submissionHashes the code that is already here, which keeps its seeds
   */
  public SeedRounds catchUpWith(SeedRounds other, Collection<String> submissionHashes) {
    List<List<String>> all = new ArrayList<>(closed);
    for (int round = closed.size(); round < other.closed.size(); round++) {
      List<String> own = round == closed.size() ? inOpenRound(submissionHashes) : List.of();
      all.add(Stream.concat(other.closed.get(round).stream(), own.stream()).distinct().toList());
    }
    return new SeedRounds(all);
  }

  /** Combines the rounds of two folders. Both know of any seed that either has revealed. */
  SeedRounds union(SeedRounds other) {
    return new SeedRounds(
        IntStream.range(0, Math.max(closed.size(), other.closed.size()))
            .mapToObj(round ->
                Stream.of(closed, other.closed)
                    .filter(rounds -> round < rounds.size())
                    .flatMap(rounds -> rounds.get(round).stream())
                    .distinct()
                    .toList())
            .toList());
  }

  private List<String> inOpenRound(Collection<String> submissionHashes) {
    return submissionHashes.stream()
        .filter(hash -> !hash.isEmpty() && roundOf(hash) == closed.size())
        .map(hash -> StringUtils.left(hash, HASH_DIGITS))
        .distinct()
        .sorted()
        .toList();
  }
}
