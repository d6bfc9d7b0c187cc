package labkit.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import labkit.runner.FlagParser;
import labkit.runner.Variable;

/**
 * A command line such as {@code SIM=1 rsm1 -run 4A}, split by kind. The order does not matter.
 *
 * @param variables {@code NAME=value} pairs, as make takes them
 * @param targets labs and other commands
 * @param flags the test runner's flags, with their values
 */
record CommandLineArgs(Map<String, String> variables, List<String> targets, List<String> flags) {

  /** Another way to write WATCH=1. The test runner does not know it. */
  static final String WATCH_FLAG = "--?watch";

  private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*=(?s:.*)");

  /** Throws a usage error for an unknown flag, which might otherwise swallow the next word. */
  static CommandLineArgs parse(List<String> words) {
    CommandLineArgs args =
        new CommandLineArgs(new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (word.matches("--?(h|help)")) {
        return new CommandLineArgs(Map.of(), List.of("help"), List.of());
      } else if (word.matches(WATCH_FLAG)) {
        args.variables.put(Variable.WATCH.name(), "1");
      } else if (word.startsWith("-")) {
        args.flags.add(word);
        if (FlagParser.needsValue(word) && i + 1 < words.size()) {
          i++;
          args.flags.add(words.get(i));
        }
      } else if (ASSIGNMENT.matcher(word).matches()) {
        String[] parts = word.split("=", 2);
        args.variables.put(parts[0], parts[1]);
      } else {
        args.targets.add(word);
      }
    }
    return args;
  }
}
