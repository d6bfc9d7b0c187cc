package released;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.command.Variables;
import labkit.runner.ShellCommand;
import org.apache.commons.lang3.StringUtils;

/** The names that users may pass to make: its targets, and its variables as {@code NAME=}. */
final class MakeNames {

  /** The names that the last release promised, one per line. */
  static final Path RELEASED = Release.ARCHIVES.resolveSibling("released-make.txt");

  private MakeNames() {}

  static Set<String> current() throws IOException, InterruptedException {
    return names("$(KNOWN_GOALS)", "$(OWN)");
  }

  /** The names for students and instructors, which a release promises. */
  static Set<String> forUsers(Path... moreMakefiles) throws IOException, InterruptedException {
    return names(
        "$(COMMANDS) $(MODIFIERS) $(INSTRUCTOR_TARGETS)", "$(INSTRUCTOR_VARIABLES)", moreMakefiles);
  }

  private static Set<String> names(String targets, String variables, Path... moreMakefiles)
      throws IOException, InterruptedException {
    Set<String> names =
        new TreeSet<>(expand("%s $(addsuffix =,%s)".formatted(targets, variables), moreMakefiles));
    names.removeIf(name -> name.contains("/") || name.equals("FORCE"));
    Variables.knownNames().forEach(variable -> names.add(variable + "="));
    return names;
  }

  /** The words to which the root Makefile expands an expression. */
  static List<String> expand(String expression, Path... moreMakefiles)
      throws IOException, InterruptedException {
    String files =
        Stream.of(moreMakefiles).map(" -f '%s'"::formatted).collect(Collectors.joining());
    ShellCommand.Result printed =
        ShellCommand.run(
            "printf '%%s\\n' '.DEFAULT_GOAL := show' 'show: ; @:$(info %s)' | make -f Makefile%s -f -"
                .formatted(expression, files));
    if (printed.status() != 0) {
      throw new IOException("make failed: " + printed.text());
    }
    return List.of(StringUtils.split(printed.text()));
  }
}
