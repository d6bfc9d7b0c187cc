package labkit;

import java.util.regex.Pattern;

/** Chooses among the cases of one {@link Sampled} test, which must be offered in order. */
final class Sample implements AutoCloseable {

  private final String regex;
  private final int oneIn;

  /** Starts at a value that the seed determines, so that each seed picks equally many cases. */
  private long otherCases;

  private boolean hasMatch;
  private boolean isEmpty = true;

  Sample(String regex, int oneIn, String seed) {
    this.regex = regex;
    this.oneIn = oneIn;
    otherCases = seed.hashCode();
  }

  /** Returns whether the next case is in the sample. */
  boolean offer(String name) {
    boolean matches = !regex.isEmpty() && Pattern.compile(regex).matcher(name).find();
    boolean isChosen = matches || (oneIn > 0 && Math.floorMod(otherCases++, oneIn) == 0);
    hasMatch |= matches;
    isEmpty &= !isChosen;
    return isChosen;
  }

  /** Fails the test if CI would silently skip it, as could happen after a case is renamed. */
  @Override
  public void close() {
    if (!regex.isEmpty() && !hasMatch) {
      throw new AssertionError("no case matches @Sampled(\"%s\")".formatted(regex));
    }
    if (isEmpty) {
      throw new AssertionError("the test has too few cases to sample one in " + oneIn);
    }
  }
}
