package mutants;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.lang3.Validate;

/**
 * A text replacement in one file of a solution. Matching ignores differences in whitespace.
 *
 * @param file relative to the solution's source root
 * @param before text that occurs in the file exactly once
 * @param after its replacement
 * @param location where the patch is defined, for error messages
 */
public record Patch(String file, String before, String after, String location) {

  public Patch {
    Validate.isTrue(!before.isBlank(), "the patch for %s needs a context line", file);
  }

  /** A patch that is defined in a test rather than in the catalog. */
  public Patch(String file, String before, String after) {
    this(file, before, after, "a test");
  }

  /** Whether the source contains the text exactly once. */
  boolean appliesTo(String source) {
    return pattern().matcher(source).results().count() == 1;
  }

  /**
   * Returns the patched source.
   *
   * @throws IllegalArgumentException if the patch does not apply, usually because the solution has
   *     been edited since
   */
  String applyTo(String source) {
    if (!appliesTo(source)) {
      throw new IllegalArgumentException(
          "%s: %s must contain this text exactly once:\n%s"
              .formatted(location, file, before.strip()));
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
