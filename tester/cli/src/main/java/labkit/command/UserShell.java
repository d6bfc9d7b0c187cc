package labkit.command;

import java.io.Console;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.KitJar;
import org.jspecify.annotations.Nullable;

/**
 * What the environment says about the shell in which the user ran the command.
 *
 * @param program how the user invoked the kit, such as {@code make} or {@code ./lab}
 * @param isTerminal whether stderr is a terminal that can redraw a progress line
 * @param hasDisplay whether an X11 or Wayland display is available
 * @param isRemote whether the user's browser is on another machine, or outside this container
 */
record UserShell(String program, boolean isTerminal, boolean hasDisplay, boolean isRemote) {

  static UserShell of(Map<String, String> environment) {
    return new UserShell(
        environment.containsKey(Variables.MAKE_VARIABLE_NAMES) // set by the Makefile
            ? "make"
            : environment.getOrDefault("LAB_PROGRAM", "java -jar " + KitJar.path()),
        isTerminal(environment.get("LAB_TERMINAL"))
            && !"dumb".equals(environment.get("TERM"))
            && environment.getOrDefault("CI", "").isEmpty(),
        environment.containsKey("DISPLAY") || environment.containsKey("WAYLAND_DISPLAY"),
        Stream.of("SSH_CONNECTION", "CODESPACES", "REMOTE_CONTAINERS")
            .anyMatch(environment::containsKey));
  }

  /** Prefers the {@code lab} shell script's answer, because Java cannot check stderr itself. */
  private static boolean isTerminal(@Nullable String scriptAnswer) {
    if (scriptAnswer != null) {
      return scriptAnswer.equals("1");
    }
    return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
  }
}
