package labkit.runner;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An inclusive range of seeds. */
record SeedRange(long first, long last) {

  private static final Pattern RANGE = Pattern.compile("([0-9]{1,18})(?:-([0-9]{1,18}))?");

  /** Parses {@code 1-1000} or a single seed. Error messages are meant for the user. */
  static SeedRange parse(String text) {
    Matcher range = RANGE.matcher(text);
    if (!range.matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a valid seed range; use a form such as 1-1000");
    }
    long first = Long.parseLong(range.group(1));
    long last = range.group(2) == null ? first : Long.parseLong(range.group(2));
    if (last < first) {
      throw new IllegalArgumentException("'" + text + "' is backwards; put the smaller seed first");
    }
    return new SeedRange(first, last);
  }

  long count() {
    return last - first + 1;
  }

  boolean contains(long seed) {
    return first <= seed && seed <= last;
  }

  /** The zero to two ranges that remain after removing a seed. */
  List<SeedRange> without(long seed) {
    if (!contains(seed)) {
      return List.of(this);
    }
    return Stream.of(new SeedRange(first, seed - 1), new SeedRange(seed + 1, last))
        .filter(range -> range.count() > 0)
        .toList();
  }
}
