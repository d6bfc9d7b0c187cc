package labkit.command;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import labkit.files.HomeFolder;
import labkit.runner.Variable;

/**
 * Resolves relative paths, as in {@code labs/lab SOLUTION=mine raft1}, against the folder in which
 * the user ran the command. By now the {@code lab} script has changed to the project folder.
 */
record PathResolver(Path userFolder) {

  /** Set by the {@code lab} script if the user's folder is not the project folder. */
  static final String USER_FOLDER_VARIABLE = "LAB_FROM";

  CommandLineArgs resolve(CommandLineArgs original) {
    Map<String, String> variables = new LinkedHashMap<>(original.variables());
    replacePaths(variables, this::resolveOne);
    List<String> flags = new ArrayList<>(original.flags());
    for (int i = 0; i < flags.size(); i++) {
      String[] parts = flags.get(i).split("=", 2);
      String flag = parts[0].replaceFirst("^--", "-");
      if (flag.equals("-xml") || holdsPaths(Variable.forFlag(flag))) {
        if (parts.length > 1) {
          flags.set(i, parts[0] + "=" + replaceEach(parts[1], this::resolveOne));
        } else if (i + 1 < flags.size()) {
          flags.set(i + 1, replaceEach(flags.get(i + 1), this::resolveOne));
        }
      }
    }
    return new CommandLineArgs(variables, original.targets(), flags);
  }

  private static boolean holdsPaths(Optional<Variable> variable) {
    return variable.filter(it -> it.has(Variable.Trait.PATHS)).isPresent();
  }

  /** Changes every path in these variables. */
  static void replacePaths(Map<String, String> variables, UnaryOperator<String> change) {
    variables.replaceAll(
        (name, value) -> holdsPaths(Variable.named(name)) ? replaceEach(value, change) : value);
    // Unlike other path variables, these are never lists, so they must not be split at colons.
    for (Variable variable : List.of(Variable.FOLDER, Variable.DATA)) {
      variables.computeIfPresent(variable.name(), (_, folder) -> change.apply(folder));
    }
  }

  private static String replaceEach(String list, UnaryOperator<String> change) {
    return Arrays.stream(list.split(File.pathSeparator, -1))
        .map(change)
        .collect(Collectors.joining(File.pathSeparator));
  }

  private String resolveOne(String original) {
    return original.isEmpty()
        ? original
        : userFolder.resolve(HomeFolder.expand(original)).toString();
  }
}
