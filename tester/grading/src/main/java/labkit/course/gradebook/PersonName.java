package labkit.course.gradebook;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/**
 * A name reduced to its words, without case, accents or apostrophes.
 *
 * @param words empty if the name is missing or garbled
 */
record PersonName(List<String> words) {

  private static final Pattern WORD = Pattern.compile("\\p{L}+");
  private static final Pattern APOSTROPHE = Pattern.compile("['’`]");

  /** Shorter words turn up inside other names by chance. */
  private static final int MIN_PART_LENGTH = 3;

  /** How well an upload's name fits a student's. */
  enum Fit {
    FULL,
    /** As after a name change, or for two people with the same first name. */
    PARTIAL,
    NONE,
    UNKNOWN
  }

  static PersonName of(String name) {
    if (name.contains("?")) { // Excel's replacement for a letter that its encoding lacks
      return new PersonName(List.of());
    }
    String plain = StringUtils.stripAccents(APOSTROPHE.matcher(name).replaceAll(""));
    return new PersonName(
        WORD.matcher(plain.toLowerCase(Locale.ROOT)).results().map(MatchResult::group).toList());
  }

  /** The same for {@code Doe, Jane} and {@code Jane Doe}. */
  List<String> sortedWords() {
    return words.stream().sorted().toList();
  }

  /** Compares a student's name with an upload's, whose words Canvas runs together: doejane. */
  Fit fit(PersonName upload) {
    if (words.isEmpty() || upload.words.isEmpty()) {
      return Fit.UNKNOWN;
    }
    String joined = String.join("", upload.words);
    boolean isOneOfSeveralWords = words.size() > 1 && words.contains(joined);
    if (canSpell(joined) && !isOneOfSeveralWords) {
      return Fit.FULL;
    }
    boolean hasCommonPart =
        upload.words.size() == 1
            && words.stream()
                .filter(word -> word.length() >= MIN_PART_LENGTH)
                .anyMatch(word -> joined.startsWith(word) || joined.endsWith(word));
    return hasCommonPart || !Collections.disjoint(words, upload.words) ? Fit.PARTIAL : Fit.NONE;
  }

  /** Whether the text consists of this name's words, in any order. */
  private boolean canSpell(String text) {
    boolean[] isBoundary = new boolean[text.length() + 1];
    isBoundary[0] = true;
    for (int i = 0; i < text.length(); i++) {
      for (String word : words) {
        if (isBoundary[i] && text.startsWith(word, i)) {
          isBoundary[i + word.length()] = true;
        }
      }
    }
    return isBoundary[text.length()];
  }
}
