package labkit.runner;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Guesses what went wrong with a word on the command line. */
public final class Typos {

  private static final int MAX_EDIT_DISTANCE = 2;

  /** Unicode's hyphens, dashes and minus sign. */
  private static final String DASHES = "[\\u2010-\\u2015\\u2212]";

  private static final String CURLY_QUOTES = "[\\u2018\\u2019\\u201C-\\u201E]";

  private Typos() {}

  /** The known name that is closest to the word, ignoring case, if any is close. */
  public static Optional<String> closest(String word, Collection<String> known) {
    return closest(word, known, MAX_EDIT_DISTANCE);
  }

  static Optional<String> closest(String word, Collection<String> known, int maxEdits) {
    ToIntFunction<String> distance =
        name ->
            LevenshteinDistance.getDefaultInstance()
                .apply(word.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT));
    return known.stream()
        .filter(name -> distance.applyAsInt(name) <= Math.min(maxEdits, name.length() / 2))
        .min(Comparator.comparingInt(distance));
  }

  /** Advice for a word with one of the look-alike characters that slides and chat programs use. */
  public static Optional<String> pastedCharacterHint(String word) {
    if (word.matches("(?s).*" + DASHES + ".*")) {
      return Optional.of(
          "it contains a typographic dash, so retype it as " + word.replaceAll(DASHES, "-"));
    }
    if (word.matches("(?s).*" + CURLY_QUOTES + ".*")) {
      return Optional.of("it contains a curly quote, so retype the command's quotes");
    }
    return word.matches("(?s).*[\\h\\p{Cf}&&[^ \\t]].*")
        ? Optional.of("it contains an invisible character, so retype the command")
        : Optional.empty();
  }
}
