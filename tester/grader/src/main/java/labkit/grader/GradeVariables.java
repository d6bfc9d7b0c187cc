package labkit.grader;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The variables after {@code make grade} that set options of the grader, and the folder in which
 * the user typed. Other programs export variables with the same names, so only typed ones count.
 */
final class GradeVariables {

  private static final Map<String, String> VARIABLES =
      Map.of(
          "--submissions", "SUBMISSIONS",
          "--plan", "PLAN",
          "--out", "OUT",
          "--key", "KEY",
          "--jobs", "J",
          "--only", "ONLY",
          "--isolation", "ISOLATION");

  private GradeVariables() {}

  /** Resolves a path against the user's folder: the script has changed to the kit's. */
  static Path path(String typed) {
    String folder = StringUtils.defaultString(System.getenv("GRADE_FROM"));
    return Path.of(folder).resolve(typed);
  }

  /** The value of the variable that sets an option, if it was typed. */
  static @Nullable String typed(ArgSpec argument) {
    String option = argument instanceof OptionSpec spec ? spec.longestName() : "";
    String variable = VARIABLES.get(option);
    return variable != null && isTyped(variable)
        ? StringUtils.trimToNull(System.getenv(variable))
        : null;
  }

  private static boolean isTyped(String variable) {
    return areOfMake() && typedNames().contains(variable);
  }

  private static List<String> typedNames() {
    return List.of(StringUtils.split(StringUtils.defaultString(System.getenv("GRADE_TYPED"))));
  }

  /** A line for each variable that was set before {@code make grade} instead of after it. */
  static List<String> notes() {
    return VARIABLES.values().stream()
        .filter(variable -> areOfMake() && !isTyped(variable))
        .filter(variable -> StringUtils.isNotBlank(System.getenv(variable)))
        .sorted()
        .map(
            "note: ignoring environment variable %1$s; to use it, run make grade %1$s=..."
                ::formatted)
        .toList();
  }

  /** Whether the user has typed {@code make grade}. */
  static boolean areOfMake() {
    return "make".equals(System.getenv("GRADE_BY"));
  }

  /** A message with make's variables instead of options, if the user has typed variables. */
  static String inThoseOfMake(String message) {
    if (!areOfMake()) {
      return message;
    }
    String said = message;
    for (Map.Entry<String, String> each : VARIABLES.entrySet()) {
      said =
          said.replaceAll("option '" + each.getKey() + "'( \\(<?\\w+>?\\))?", each.getValue())
              .replace(each.getKey(), each.getValue());
    }
    return said;
  }
}
