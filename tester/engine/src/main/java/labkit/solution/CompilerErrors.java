package labkit.solution;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Summarizes javac's English error output, whose paths are relative to a source root. A common
 * cause is a missing file, often from an earlier lab, which javac reports only as missing symbols.
 */
public final class CompilerErrors {

  /** An error line (group 1) and the detail lines that follow it (group 2). */
  private static final Pattern ERROR =
      Pattern.compile("(?m)^(.*\\.java:\\d+: error: .*)((?:\\R(?!.*\\.java:\\d+: ).*)*)");

  private static final Pattern SYMBOL = Pattern.compile("(?m)^ *symbol: +(.*)$");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^ *location: package (.*)$");

  /** Javac reports the missing class in {@code Clerk::new} as a variable. */
  private static final Pattern TYPE = Pattern.compile("(?:class|variable) ([A-Z]\\w*)");

  /** An error about a package that a library could have, followed by the line of code. */
  private static final Pattern UNKNOWN_PACKAGE =
      Pattern.compile("error: package ([a-z]\\w*)(\\S*) does not exist\\R(\\s*import )?");

  private static final Pattern WARNING =
      Pattern.compile("(?m)^(\\S.*\\.java:\\d+): warning: (?:\\[\\w+] )?(.*)");

  private CompilerErrors() {}

  /** Each of javac's warnings, as a note of one line. */
  public static List<String> warningsIn(String messages) {
    return WARNING
        .matcher(messages)
        .results()
        .map(it -> it.group(1) + ": javac warns: " + it.group(2))
        .toList();
  }

  /** Says in one sentence why a solution does not compile. */
  public static String summarizeForSolution(String messages, Set<String> labPackages) {
    // Report a missing file only in a lab's package, because other unknown classes may be typos.
    String summary =
        summarize(messages, error -> namedPackage(error).filter(labPackages::contains));
    return UNKNOWN_PACKAGE
        .matcher(messages)
        .results()
        // In other code, a single name is more likely a misspelled variable.
        .filter(error -> error.group(3) != null || !error.group(2).isEmpty())
        .filter(error -> !labPackages.contains(error.group(1)) && !error.group(1).equals("java"))
        .findFirst()
        .map(error ->
            "%s; if %s is a library's package, note that the grader uses no jars from lib/ or LIBS"
                .formatted(summary, error.group(1) + error.group(2)))
        .orElse(summary);
  }

  /** Says in one sentence why a lab's tests do not compile against a solution. */
  static String summarizeForTests(String messages) {
    // If javac names no package, the missing class belongs next to the file with the error.
    return summarize(messages, error -> namedPackage(error).or(() -> Optional.of(folderOf(error))));
  }

  private static Optional<String> namedPackage(MatchResult error) {
    return firstGroup(PACKAGE, error.group(2));
  }

  private static String folderOf(MatchResult error) {
    return error.group(1).replace('\\', '/').replaceFirst("/?[^/]*$", "");
  }

  /**
   * Names the missing files, or the first error if none are missing.
   *
   * @param packageOfMissingClass maps an error to a package, or to empty if no file is to blame
   */
  private static String summarize(
      String messages, Function<MatchResult, Optional<String>> packageOfMissingClass) {
    Set<String> missing = new TreeSet<>();
    Matcher error = ERROR.matcher(messages);
    while (error.find()) {
      Matcher type = TYPE.matcher(firstGroup(SYMBOL, error.group(2)).orElse(""));
      if (type.matches()) {
        packageOfMissingClass
            .apply(error)
            .ifPresent(folder -> missing.add(folder + "/" + type.group(1) + ".java"));
      }
    }
    return missing.isEmpty()
        ? firstError(messages)
        : String.join(" and ", missing) + (missing.size() == 1 ? " is missing" : " are missing");
  }

  private static String firstError(String messages) {
    Matcher error = ERROR.matcher(messages);
    return error.find()
        ? error.group(1) + firstGroup(SYMBOL, error.group(2)).map(": "::concat).orElse("")
        : messages.lines().findFirst().orElse("the compiler gave no reason");
  }

  private static Optional<String> firstGroup(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    return found.find() ? Optional.of(found.group(1).strip()) : Optional.empty();
  }
}
