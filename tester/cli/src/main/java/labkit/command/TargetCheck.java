package labkit.command;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.KitJar;
import labkit.Lab;
import labkit.LabList;
import labkit.UsageException;
import labkit.runner.FlagParser;
import labkit.runner.TestNames;
import labkit.runner.Typos;
import labkit.runner.Variable;
import org.apache.commons.lang3.StringUtils;

/**
 * Refuses a command that has an unknown target before any of its targets runs, and guesses what the
 * user meant.
 *
 * @param listedLabs every lab in {@code build/labs}, even if its tests are missing
 * @param commands the other targets that {@link LabCommand} handles
 * @param makeTargets the targets that only the Makefile handles; slow, so used as a last resort
 * @param program how the user invoked the kit, such as {@code make}
 */
record TargetCheck(
    List<Lab> listedLabs,
    List<String> commands,
    Supplier<List<String>> makeTargets,
    String program) {

  private static final Pattern HAND_IN_TARGET = Pattern.compile("lab(\\d)[a-e]?");

  /** Asks make for the targets that it does not pass to {@code ./lab}; none if that fails. */
  static List<String> askMake() {
    ProcessBuilder builder = new ProcessBuilder("make", "-s", "list-targets");
    builder.environment().remove("MAKEFLAGS");
    try {
      Process make = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
      return List.of(StringUtils.split(make.inputReader().readAllAsString()));
    } catch (IOException _) { // make is not installed
      return List.of();
    }
  }

  /** Throws a {@link UsageException} for the first word that is not a target. */
  void requireKnown(List<String> words) {
    for (String word : words) {
      Optional<Lab> lab = listedLabs.stream().filter(it -> it.name().equals(word)).findFirst();
      if (lab.isPresent() && !lab.get().hasTestSource()) {
        throw new UsageException(LabList.missingFiles(lab.get()).orElseThrow());
      }
      if (lab.isEmpty() && !commands.contains(word) && !makeTargets.get().contains(word)) {
        throw new UsageException(
            "Unknown target %s (see %s help)%s"
                .formatted(word, program, hint(word, words).map("; %s"::formatted).orElse("")));
      }
    }
  }

  private Optional<String> hint(String word, List<String> words) {
    List<Lab> labs = listedLabs.stream().filter(Lab::hasTestSource).toList();
    List<Lab> requested = labs.stream().filter(lab -> words.contains(lab.name())).toList();
    return Typos.pastedCharacterHint(word)
        .or(() -> settingHint(word))
        .or(() -> handInHint(word, labs))
        .or(() -> requested.isEmpty() ? partHint(word, labs) : testHint(word, requested))
        .or(() -> similarTarget(word, labs).map("did you mean %s?"::formatted))
        .or(() -> pathHint(word))
        .or(() -> testHint(word, labs));
  }

  /** For {@code SIM raft1}, {@code SEED = 3} or {@code raft1 run 3A}. */
  private Optional<String> settingHint(String word) {
    Optional<Variable> variable = Variable.named(word.toUpperCase(Locale.ROOT));
    boolean isFlag = FlagParser.visibleFlagNames().contains("-" + word);
    if (isFlag && (variable.isEmpty() || variable.get() == Variable.RUN)) {
      return Optional.of("did you mean " + asFlags("-" + word) + "?");
    }
    return variable
        .filter(it -> it != Variable.RAFT || word.equals("RAFT")) // "raft" means the lab
        .map("to set a variable, write %s=VALUE without spaces"::formatted);
  }

  /** For "lab4" or "lab4a" in the kit's repository. */
  private static Optional<String> handInHint(String word, List<Lab> labs) {
    Matcher target = HAND_IN_TARGET.matcher(word);
    if (KitJar.isInHandout() || !target.matches()) {
      return Optional.empty();
    }
    String part = target.group(1);
    String advice =
        " Students run %s in a handout, which make handout PARTS=%s writes".formatted(word, part);
    return partHint(part, labs).map(tests -> tests + advice);
  }

  /** For a word such as "lab4" or "4". */
  private static Optional<String> partHint(String word, List<Lab> labs) {
    String part = word.replaceFirst("(?i)^lab-?", "");
    String names =
        labs.stream()
            .filter(lab -> lab.part().equals(part) && !lab.isTorture())
            .map(Lab::name)
            .collect(Collectors.joining(" or "));
    return names.isEmpty() ? Optional.empty() : Optional.of("did you mean " + names + "?");
  }

  /** For {@code 3A} or {@code TestBasic4B}. */
  private Optional<String> testHint(String word, List<Lab> labs) {
    if (word.length() < 2) {
      return Optional.empty();
    }
    for (Lab lab : labs) {
      for (String test : TestNames.guess(lab).toList()) {
        int start = test.toLowerCase(Locale.ROOT).indexOf(word.toLowerCase(Locale.ROOT));
        if (start >= 0) {
          String flags = asFlags("-run " + test.substring(start, start + word.length()));
          return Optional.of(
              "to select tests by name, run %s %s %s".formatted(program, lab.name(), flags));
        }
      }
    }
    return Optional.empty();
  }

  private String asFlags(String flags) {
    return program.equals("make") ? "RUN=\"" + flags + "\"" : flags;
  }

  private Optional<String> similarTarget(String word, List<Lab> labs) {
    List<String> known = new ArrayList<>(labs.stream().map(Lab::name).toList());
    known.addAll(commands);
    known.addAll(makeTargets.get());
    return Typos.closest(word, known);
  }

  private static Optional<String> pathHint(String word) {
    if (word.endsWith(".play")) {
      return Optional.of("to run a script, use SCRIPT=" + word);
    }
    if (word.endsWith(".jsonl")) {
      return Optional.of("to check a history, use HISTORY=" + word);
    }
    // Unlike Path.of, File accepts any text.
    return !word.isEmpty() && new File(word).exists()
        ? Optional.of("a path goes in a variable, such as SOLUTION=FOLDER")
        : Optional.empty();
  }
}
