package labkit.solution;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what javac prints in English, with paths below a source root. Often a whole file is
 * missing, such as one of an earlier lab, which javac names only in parts.
 */
public final class CompilerErrors {

  /** An error with the lines below it. */
  private static final Pattern ERROR =
      Pattern.compile("(?m)^(.*\\.java:\\d+: error: .*)((?:\\R(?!.*\\.java:\\d+: ).*)*)");

  private static final Pattern SYMBOL = Pattern.compile("(?m)^ *symbol: +(.*)$");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^ *location: package (.*)$");

  /** In {@code Clerk::new}, a class that is missing could also be a variable. */
  private static final Pattern TYPE = Pattern.compile("(?:class|variable) ([A-Z]\\w*)");

  private CompilerErrors() {}

  /**
   * Why a solution does not compile, in one sentence.
   *
   * @param packages those of the labs
   */
  public static String ofSolution(String messages, Set<String> packages) {
    // In its own package, it may have mistyped a name.
    return sentence(messages, (_, other) -> other.filter(packages::contains));
  }

  /** Why the tests of a lab do not compile with a solution, in one sentence. */
  static String ofTests(String messages) {
    return sentence(messages, (own, other) -> Optional.of(other.orElse(own)));
  }

  /** Names the missing files, or else the first error. */
  private static String sentence(
      String messages, BiFunction<String, Optional<String>, Optional<String>> choice) {
    Set<String> missing = new TreeSet<>();
    Matcher error = ERROR.matcher(messages);
    while (error.find()) {
      Matcher type = TYPE.matcher(found(SYMBOL, error.group(2)).orElse(""));
      String own = error.group(1).replaceFirst("/?[^/]*$", "");
      if (type.matches()) {
        choice
            .apply(own, found(PACKAGE, error.group(2)))
            .ifPresent(place -> missing.add("%s/%s.java".formatted(place, type.group(1))));
      }
    }
    return missing.isEmpty()
        ? first(messages)
        : String.join(" and ", missing) + (missing.size() == 1 ? " is missing" : " are missing");
  }

  private static String first(String messages) {
    Matcher error = ERROR.matcher(messages);
    return error.find()
        ? error.group(1) + found(SYMBOL, error.group(2)).map(": "::concat).orElse("")
        : messages.lines().findFirst().orElse("the compiler gave no reason");
  }

  private static Optional<String> found(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    return found.find() ? Optional.of(found.group(1).strip()) : Optional.empty();
  }
}
