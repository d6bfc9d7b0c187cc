package labkit.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.HomeFolder;
import labkit.runner.FlagParser;
import labkit.runner.Typos;
import labkit.runner.Variable;
import labkit.runner.Variable.Trait;
import org.apache.commons.lang3.StringUtils;

/**
 * A command's NAME=value variables: those on the command line, plus the environment variables that
 * are meant for the kit. Other programs export some of the same names, such as {@code DEBUG=true}.
 *
 * @param typed the names of those on the command line
 * @param notes messages about settings that were ignored
 */
public record Variables(Map<String, String> values, Set<String> typed, List<String> notes) {

  /** Set by the Makefile to the space-separated names of the variables on its command line. */
  static final String MAKE_VARIABLE_NAMES = "LAB_TYPED";

  /** LIBS is meant for the kit only if it names jars; C toolchains use it for linker flags. */
  private static final Pattern JARS = Pattern.compile("(?s:.*)\\.jar");

  /** Allowed on the command line, although the kit does not know them. */
  private static final Pattern OTHER_PROGRAMS_NAMES =
      Pattern.compile(
          "(JAVA|JDK|MAVEN|MVN|MAKE|LC|XDG)(_.*)?|CDPATH|CI|HOME|LANG|LANGUAGE|NO_COLOR|PATH|SHELL"
              + "|TERM|TMPDIR|TZ|V");

  private static final Pattern WATCH_IN_RUN =
      Pattern.compile("(?<!\\S)" + CommandLineArgs.WATCH_FLAG + "(?!\\S)");

  /**
   * Rejects unknown names on the command line with a {@link UsageException}. If they were ignored,
   * a test could pass without checking what the user asked for.
   */
  static Variables of(Map<String, String> commandLine, Map<String, String> environment) {
    Map<String, String> accepted = new HashMap<>(commandLine);
    for (String name : StringUtils.split(environment.getOrDefault(MAKE_VARIABLE_NAMES, ""))) {
      accepted.putIfAbsent(name, environment.getOrDefault(name, ""));
    }
    new TreeSet<>(accepted.keySet()).forEach(Variables::requireKnown);
    Set<String> typed = Set.copyOf(accepted.keySet());
    requireClearSwitches(accepted);
    List<String> notes = new ArrayList<>();
    if (environment.containsKey(MAKE_VARIABLE_NAMES)) {
      notes.addAll(notesOnMakeOptions(environment.getOrDefault("MAKEFLAGS", ""), typed));
    }
    for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
      String name = variable.getKey();
      if (accepted.containsKey(name)) {
        continue;
      }
      Variable known = Variable.named(name).orElse(null);
      if (known == null) {
        String note = "note: ignoring unknown environment variable " + name + "; did you mean ";
        intendedName(name).ifPresent(intended -> notes.add(note + intended + "?"));
      } else if (isMeantForKit(known, variable.getValue())
          && (known != Variable.ONLY || isSimulated(accepted, environment))) {
        accepted.put(name, variable.getValue());
      } else if (warnsIfIgnored(known)) {
        notes.add(
            ("note: ignoring environment variable %s=%s: the value is not in a format the"
                    + " kit accepts")
                .formatted(name, StringUtils.abbreviate(variable.getValue().strip(), 40)));
      }
    }
    Matcher watchFlag = WATCH_IN_RUN.matcher(accepted.getOrDefault("RUN", ""));
    if (watchFlag.find()) {
      accepted.putAll(Map.of("RUN", watchFlag.replaceAll(""), "WATCH", "1"));
    }
    PathResolver.replacePaths(accepted, HomeFolder::expand);
    return new Variables(Map.copyOf(accepted), typed, List.copyOf(notes));
  }

  /** A value such as the one in {@code RACE=none} could mean either. */
  private static void requireClearSwitches(Map<String, String> typed) {
    for (String name : List.of("SIM", "RACE", "COVER", "WATCH")) {
      String value = typed.getOrDefault(name, "").strip();
      if (!value.isEmpty() && !Variable.isOn(value) && !Variable.isOff(value)) {
        throw new UsageException(
            "%1$s=%2$s is neither on nor off; use %1$s=1 or %1$s=0".formatted(name, value));
      }
    }
  }

  /** Make keeps flags for itself, and two of the kit's happen to be valid options of make. */
  private static List<String> notesOnMakeOptions(String makeFlags, Set<String> typed) {
    String options = StringUtils.substringBefore(makeFlags, " -- "); // variables follow
    String letters = StringUtils.substringBefore(options, " ");
    List<String> notes = new ArrayList<>();
    if (letters.matches("(?=.*s)(?=.*i)[a-zA-Z]+") && !typed.contains("SIM")) {
      notes.add("note: make reads -sim as its own options -s, -i and -m; to simulate, use SIM=1");
    }
    if (options.matches("(.* )?-j.*") && !typed.contains("J")) {
      notes.add("note: make's -j has no effect on tests; to run several at once, use J=N");
    }
    return notes;
  }

  /** A note for each of these variables that is set on the command line, although it is ignored. */
  List<String> ignoredNotes(String reason, Variable... ignored) {
    return Stream.of(ignored)
        .map(Variable::name)
        .filter(name -> typed.contains(name) && isOn(name))
        .map(name -> "note: " + name + " has no effect " + reason)
        .toList();
  }

  public static Set<String> knownNames() {
    return Stream.of(Variable.values())
        .map(Variable::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean isMeantForKit(Variable variable, String value) {
    return !variable.has(Trait.COMMAND_LINE_ONLY)
        && (value.isBlank()
            || (variable == Variable.LIBS
                ? JARS.matcher(value.strip()).matches()
                : FlagParser.isValidValue(variable, value.strip())));
  }

  private static boolean warnsIfIgnored(Variable variable) {
    return !variable.has(Trait.COMMAND_LINE_ONLY) && !variable.has(Trait.SILENT_IF_INVALID);
  }

  /**
   * Whether the command simulates. If not, the environment's ONLY variable is ignored, because it
   * restricts the faults that the simulator injects.
   */
  private static boolean isSimulated(
      Map<String, String> accepted, Map<String, String> environment) {
    return Stream.of("SIM", "SEEDS")
        .map(name -> accepted.getOrDefault(name, environment.getOrDefault(name, "")))
        .anyMatch(value -> !value.isBlank() && !Variable.isOff(value));
  }

  private static void requireKnown(String name) {
    if (!knownNames().contains(name) && !OTHER_PROGRAMS_NAMES.matcher(name).matches()) {
      String similar =
          Typos.closest(name, knownNames())
              .map(other -> "; did you mean " + other + "?")
              .orElse("");
      throw new UsageException(
          "Unknown variable " + name + " (see docs/students/command-line.md)" + similar);
    }
  }

  /**
   * The name that a misspelled environment variable probably stands for. Without a note, {@code
   * RACES=1 make rsm1} would silently skip race detection. Only near misses count, since most
   * variables belong to other programs.
   */
  private static Optional<String> intendedName(String name) {
    return FlagParser.variableNames().stream()
        .filter(known -> warnsIfIgnored(Variable.valueOf(known)))
        .filter(known ->
            known.equalsIgnoreCase(name) || name.equals(known + "S") || known.equals(name + "S"))
        .min(String::compareTo);
  }

  /** The value of a variable; empty if it is not set, or blank. */
  Optional<String> get(String name) {
    return Optional.ofNullable(StringUtils.trimToNull(values.get(name)));
  }

  /** Whether a variable is set to anything but a form of "off". */
  boolean isOn(String name) {
    return get(name).filter(value -> !Variable.isOff(value)).isPresent();
  }

  /** The variables that select the code under test, for the command that reruns a failure. */
  String replayPrefix() {
    StringBuilder prefix = new StringBuilder();
    for (Variable variable : Variable.values()) {
      String value = values.get(variable.name());
      boolean isDefault =
          variable == Variable.SOLUTION && ProjectLayout.DEFAULT_SOLUTION.equals(value);
      if (variable.has(Trait.IN_REPLAY_COMMAND) && value != null && !isDefault) {
        prefix.append(variable).append('=').append(ShellWord.quote(value)).append(' ');
      }
    }
    return prefix.toString();
  }
}
