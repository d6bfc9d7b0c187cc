package labkit.command;

import java.util.function.IntPredicate;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.SystemUtils;

/** Quotes a value for a command that the user will paste into a shell. */
public final class ShellWord {

  private ShellWord() {}

  /** Prefers double quotes, which also work on Windows, unless the shell would look inside them. */
  public static String quote(String value) {
    IntPredicate isShellSafe = c -> Character.isLetterOrDigit(c) || "_-./+,@=%~:".indexOf(c) >= 0;
    if (value.chars().allMatch(isShellSafe)) {
      return value;
    }
    return StringUtils.containsAny(value, "\"$`!\\") && !SystemUtils.IS_OS_WINDOWS
        ? quoteForPosix(value)
        : '"' + value + '"';
  }

  /** For a POSIX shell only. It expands nothing in the result, not even a tilde. */
  public static String quoteForPosix(String value) {
    return value.matches("[A-Za-z0-9_./-]+") ? value : "'" + value.replace("'", "'\\''") + "'";
  }
}
