package labkit;

import java.util.regex.Pattern;

/** Chooses among the cases of one {@link Sampled} test, which must be offered in order. */
final class Sample implements AutoCloseable {

  private final String regex;
  private final int oneIn;

  /** Where the choice starts. Taking every nth case from there gives each seed equally many. */
  private final long offset;

  private int otherCases;
  private boolean hasMatch;

  Sample(String regex, int oneIn, String seed) {
    this.regex = regex;
    this.oneIn = oneIn;
    offset = seed.hashCode();
  }

  /** Returns whether the next case is in the sample. */
  boolean offer(String name) {
    if (!regex.isEmpty() && Pattern.compile(regex).matcher(name).find()) {
      hasMatch = true;
      return true;
    }
    otherCases++;
    return oneIn > 0 && Math.floorMod(offset + otherCases, oneIn) == 0;
  }

  /** Whether this is the week of the case that {@link #offer} has just left out. */
  boolean isDueIn(long week) {
    return Math.floorMod(week + otherCases, Sampled.WEEKS) == 0;
  }

  /** Fails the test if CI would silently skip it, as could happen after a case is renamed. */
  @Override
  public void close() {
    if (!regex.isEmpty() && !hasMatch) {
      throw new AssertionError("no case matches @Sampled(\"%s\")".formatted(regex));
    }
    if (!hasMatch && (oneIn == 0 || otherCases < oneIn)) {
      throw new AssertionError("the test has too few cases to sample one in " + oneIn);
    }
  }
}
