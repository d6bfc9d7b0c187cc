package mistakes;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A change of a solution. White space does not matter.
 *
 * @param file below the folder of the solution
 * @param before a text that the file has exactly once
 * @param after what replaces it
 * @param place where the change is written, for messages
 */
public record Change(String file, String before, String after, String place) {

  public Change {
    if (before.isBlank()) {
      throw new IllegalArgumentException("this change of " + file + " only adds: where?");
    }
  }

  /** One that a test makes. */
  public Change(String file, String before, String after) {
    this(file, before, after, "a test");
  }

  /** Whether the file has the text once. */
  boolean fits(String source) {
    return pattern().matcher(source).results().count() == 1;
  }

  /**
   * Makes the change.
   *
   * @throws IllegalArgumentException if it does not fit: the solution has changed, and this must
   *     follow
   */
  String applyTo(String source) {
    if (!fits(source)) {
      throw new IllegalArgumentException(
          "%s: %s must have this text exactly once:\n%s".formatted(place, file, before.strip()));
    }
    return pattern().matcher(source).replaceFirst(Matcher.quoteReplacement(after.strip()));
  }

  private Pattern pattern() {
    return Pattern.compile(
        Arrays.stream(before.strip().split("\\s+"))
            .map(Pattern::quote)
            .collect(Collectors.joining("\\s+")));
  }
}
