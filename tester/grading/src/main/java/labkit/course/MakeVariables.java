package labkit.course;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import labkit.grader.Assignments;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Maps the variables of {@code make grade} to the grader's options. Other programs export variables
 * with the same names, so only those given on make's command line count.
 */
final class MakeVariables {

  private static final Map<String, String> VARIABLE_BY_OPTION =
      Map.of(
          "--submissions", "SUBMISSIONS",
          "--plan", "PLAN",
          "--out", "OUT",
          "--key", "KEY",
          "--jobs", "J",
          "--only", "ONLY",
          "--isolation", "ISOLATION");

  private MakeVariables() {}

  /**
   * Resolves a path against the user's directory, because build/grade runs in the kit's directory
   * and passes the original one in GRADE_FROM.
   */
  static Path resolvePath(String path) {
    return assignments().resolve(path);
  }

  static Assignments assignments() {
    return new Assignments(Path.of(StringUtils.defaultString(System.getenv("GRADE_FROM"))));
  }

  /** The value of the option's variable; null unless it was given on the command line. */
  static @Nullable String valueFor(ArgSpec argument) {
    String option = argument instanceof OptionSpec spec ? spec.longestName() : "";
    String variable = VARIABLE_BY_OPTION.get(option);
    return variable != null && isOnCommandLine(variable)
        ? StringUtils.trimToNull(System.getenv(variable))
        : null;
  }

  /** The Makefile lists the variables set on make's command line in GRADE_TYPED. */
  private static boolean isOnCommandLine(String variable) {
    String names = StringUtils.defaultString(System.getenv("GRADE_TYPED"));
    return invokedByMake() && List.of(StringUtils.split(names)).contains(variable);
  }

  /** Warnings about variables that are ignored because they come from the environment. */
  static List<String> ignoredVariableNotes() {
    return VARIABLE_BY_OPTION.values().stream()
        .filter(variable -> invokedByMake() && !isOnCommandLine(variable))
        .filter(variable -> StringUtils.isNotBlank(System.getenv(variable)))
        .sorted()
        .map(
            "note: ignoring environment variable %1$s; to use it, run make grade %1$s=..."
                ::formatted)
        .toList();
  }

  /** Whether the user's directory is the kit's, so that a make command works there. */
  static boolean invokedInKit() {
    return StringUtils.isEmpty(System.getenv("GRADE_FROM"));
  }

  static boolean invokedByMake() {
    return "make".equals(System.getenv("GRADE_BY"));
  }

  /** Rewrites a message to name make's variables instead of options, if the user ran make. */
  static String translateOptions(String message) {
    return invokedByMake() ? withVariables(message) : message;
  }

  static String withVariables(String message) {
    // Picocli's own messages say, for example, "option '--jobs' (N)".
    String translated = message;
    for (Map.Entry<String, String> each : VARIABLE_BY_OPTION.entrySet()) {
      translated =
          translated
              .replaceAll("option '" + each.getKey() + "'( \\(<?\\w+>?\\))?", each.getValue())
              .replaceAll(each.getKey() + " (?=[A-Z]{2})", each.getValue() + "=")
              .replace(each.getKey(), each.getValue());
    }
    return translated;
  }
}
