package labkit.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@code -run} or {@code -skip}: a regular expression for test names, optionally
 * followed by a seed, as in {@code TestRejoin3B/seed=2}. As in {@code go test}, {@code /} and
 * {@code |} are separators only outside brackets and parentheses.
 */
final class TestSelection {

  private static final Pattern SEED = Pattern.compile("\\^?seed=([0-9]{1,18})\\$?");

  /** One branch of the pattern. A null seed matches all seeds. */
  private record Alternative(Pattern name, @Nullable Long seed) {}

  private final String text;
  private final List<Alternative> alternatives = new ArrayList<>();

  /** Throws an IllegalArgumentException if anything but a seed follows a slash. */
  TestSelection(String text) {
    this.text = text;
    if (split(text, '/').size() == 1) {
      alternatives.add(new Alternative(Pattern.compile(text), null));
      return;
    }
    for (String alternative : split(text, '|')) {
      List<String> parts = split(alternative, '/');
      Long seed = parts.size() == 1 ? null : parseSeed(alternative, parts);
      alternatives.add(new Alternative(Pattern.compile(parts.getFirst()), seed));
    }
  }

  private static Long parseSeed(String alternative, List<String> parts) {
    Matcher seed = SEED.matcher(parts.get(1));
    if (parts.size() > 2 || !seed.matches()) {
      throw new IllegalArgumentException(
          "'" + alternative + "' must have a seed after the slash, as in TestRejoin3B/seed=2");
    }
    return Long.valueOf(seed.group(1));
  }

  private static List<String> split(String regex, char separator) {
    List<String> parts = new ArrayList<>();
    int begin = 0;
    int brackets = 0;
    int parentheses = 0;
    for (int i = 0; i < regex.length(); i++) {
      char next = regex.charAt(i);
      if (next == separator && brackets == 0 && parentheses == 0) {
        parts.add(regex.substring(begin, i));
        begin = i + 1;
      }
      switch (next) {
        case '\\' -> i++;
        case '[' -> brackets++;
        case ']' -> brackets = Math.max(0, brackets - 1);
        case '(' -> parentheses += brackets == 0 ? 1 : 0;
        case ')' -> parentheses -= brackets == 0 ? 1 : 0;
        default -> {}
      }
    }
    parts.add(regex.substring(begin));
    return parts;
  }

  /** Whether a test matches with at least one seed. */
  boolean matches(String test) {
    return alternatives.stream().anyMatch(it -> it.name.matcher(test).find());
  }

  boolean matchesAllSeeds(String test) {
    return alternatives.stream().anyMatch(it -> it.seed == null && it.name.matcher(test).find());
  }

  /** The seeds that the pattern names explicitly for this test. */
  SortedSet<Long> seeds(String test) {
    return seeds(alternative -> alternative.name.matcher(test).find());
  }

  SortedSet<Long> seeds() {
    return seeds(_ -> true);
  }

  private SortedSet<Long> seeds(Predicate<Alternative> filter) {
    return alternatives.stream()
        .filter(filter)
        .map(Alternative::seed)
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public String toString() {
    return text;
  }
}
