package labkit.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import labkit.runner.Flags;

/**
 * A command line such as {@code SIM=1 rsm1 -run 4A}, split by kind. The order does not matter.
 *
 * @param variables {@code NAME=value} pairs, as make takes them
 * @param targets labs and other commands
 * @param flags the test runner's flags, with their values
 */
record CommandLineArgs(Map<String, String> variables, List<String> targets, List<String> flags) {

  private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*=(?s:.*)");

  static CommandLineArgs parse(List<String> words) {
    CommandLineArgs args =
        new CommandLineArgs(new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (word.startsWith("-")) {
        args.flags.add(word);
        // Flags assumes that an unknown flag takes a value, and it does not know -watch.
        if (!word.endsWith(LabCommand.WATCH_FLAG)
            && Flags.needsValue(word)
            && i + 1 < words.size()) {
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
