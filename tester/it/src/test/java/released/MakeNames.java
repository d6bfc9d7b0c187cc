package released;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import labkit.command.Variables;
import labkit.runner.ShellCommand;
import org.apache.commons.lang3.StringUtils;

/** The names that users may pass to make: its targets, and its variables as {@code NAME=}. */
final class MakeNames {

  /** The names of all releases, one per line. */
  static final Path RELEASED = Release.ARCHIVES.resolveSibling("released-make.txt");

  private MakeNames() {}

  static Set<String> current() throws IOException, InterruptedException {
    Set<String> names = new TreeSet<>(expand("$(KNOWN_GOALS) $(addsuffix =,$(OWN))"));
    names.removeIf(name -> name.contains("/") || name.equals("FORCE"));
    Variables.knownNames().forEach(variable -> names.add(variable + "="));
    return names;
  }

  /** The words to which the root Makefile expands an expression. */
  static List<String> expand(String expression) throws IOException, InterruptedException {
    ShellCommand.Result printed =
        ShellCommand.run(
            "printf '%%s\\n' '.DEFAULT_GOAL := show' 'show: ; @:$(info %s)' | make -f Makefile -f -"
                .formatted(expression));
    if (printed.status() != 0) {
      throw new IOException("make failed: " + printed.text());
    }
    return List.of(StringUtils.split(printed.text()));
  }
}
