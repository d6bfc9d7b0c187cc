package labkit.command;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import labkit.runner.Variable;

/**
 * Relative paths refer to the folder in which the user typed the command: {@code labs/lab
 * SOLUTION=mine raft1}. The script {@code lab} has changed to its own folder meanwhile.
 *
 * @param from the user's folder
 */
record TypedPaths(Path from) {

  /** The variable in which the script passes the user's folder, if it is another one. */
  static final String FROM = "LAB_FROM";

  TypedWords resolve(TypedWords typed) {
    Map<String, String> variables = new LinkedHashMap<>(typed.variables());
    variables.replaceAll(
        (name, value) -> holdsPaths(Variable.named(name)) ? resolve(value) : value);
    // Unlike the others, FOLDER is never a list, so a colon in it is part of a name.
    variables.computeIfPresent(
        LabRun.FOLDER, (_, folder) -> resolveOne(expandHome(folder).toString()));
    List<String> flags = new ArrayList<>(typed.flags());
    for (int i = 0; i < flags.size(); i++) {
      String[] parts = flags.get(i).split("=", 2);
      String flag = parts[0].replaceFirst("^--", "-");
      if (flag.equals("-xml") || holdsPaths(Variable.forFlag(flag))) {
        if (parts.length > 1) {
          flags.set(i, parts[0] + "=" + resolve(parts[1]));
        } else if (i + 1 < flags.size()) {
          flags.set(i + 1, resolve(flags.get(i + 1)));
        }
      }
    }
    return new TypedWords(variables, typed.targets(), flags);
  }

  private static boolean holdsPaths(Optional<Variable> variable) {
    return variable.filter(it -> it.has(Variable.Trait.PATHS)).isPresent();
  }

  /** Some shells, such as zsh, pass the tilde in {@code FOLDER=~/books} on as it is. */
  static Path expandHome(String typed) {
    return typed.equals("~") || typed.startsWith("~/")
        ? Path.of(System.getProperty("user.home"), typed.substring(1))
        : Path.of(typed);
  }

  private String resolve(String value) {
    return Arrays.stream(value.split(File.pathSeparator))
        .map(this::resolveOne)
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Earlier releases took all paths as those of the kit's folder, so a file there still counts. */
  private String resolveOne(String typed) {
    Path there = from.resolve(typed);
    return typed.isEmpty() || (Files.exists(Path.of(typed)) && !Files.exists(there))
        ? typed
        : there.toString();
  }
}
