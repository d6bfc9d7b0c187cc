package labkit.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import labkit.runner.Flags;

/**
 * The words of a command: {@code SIM=1 rsm1 -run 4A}, in any order.
 *
 * @param variables {@code NAME=value}, as make takes them
 * @param targets labs and other commands
 * @param flags for the runner, with their values
 */
record TypedWords(Map<String, String> variables, List<String> targets, List<String> flags) {

  private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*=(?s:.*)");

  static TypedWords of(List<String> words) {
    TypedWords typed = new TypedWords(new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (word.startsWith("-")) {
        typed.flags.add(word);
        if (!word.endsWith(LabCommand.WATCH) && Flags.needsValue(word) && i + 1 < words.size()) {
          i++;
          typed.flags.add(words.get(i));
        }
      } else if (VARIABLE.matcher(word).matches()) {
        String[] parts = word.split("=", 2);
        typed.variables.put(parts[0], parts[1]);
      } else {
        typed.targets.add(word);
      }
    }
    return typed;
  }
}
