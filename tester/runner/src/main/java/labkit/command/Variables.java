package labkit.command;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.runner.Flags;
import labkit.runner.UsageException;
import labkit.runner.Variable;
import labkit.runner.Variable.Trait;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.text.similarity.LevenshteinDistance;

/**
 * The variables of a command: those that were typed, and those of the environment that are meant
 * for the kit. Other programs export variables with the same names, such as {@code DEBUG=true}.
 *
 * @param values by name
 * @param notes lines about variables of the environment that do nothing
 */
public record Variables(Map<String, String> values, List<String> notes) {

  /** The names of the variables that make was given, separated by spaces. */
  static final String TYPED_AFTER_MAKE = "LAB_TYPED";

  /** What LIBS is if it is meant for the kit: other programs have flags of a linker in it. */
  private static final Pattern JARS = Pattern.compile("(?s:.*)\\.jar");

  /** Variables of other programs, which may be typed, too. */
  private static final Pattern OF_PROGRAMS =
      Pattern.compile(
          "(JAVA|JDK|MAVEN|MVN|MAKE|LC|XDG)(_.*)?|CDPATH|CI|HOME|LANG|LANGUAGE|NO_COLOR|PATH|SHELL"
              + "|TERM|TMPDIR|TZ|V");

  private static final List<String> SIMULATE = List.of("SIM", "SEEDS");

  private static final Set<String> FLAG_VARIABLES = Flags.variables();

  private static final LevenshteinDistance DISTANCE = LevenshteinDistance.getDefaultInstance();
  private static final int SIMILAR = 2;

  /**
   * Throws a {@link UsageException} for a typed name that nobody knows: it would be ignored, and a
   * test could pass without having tried what was wanted.
   */
  static Variables of(Map<String, String> typed, Map<String, String> environment) {
    Map<String, String> all = new HashMap<>(typed);
    for (String name : StringUtils.split(environment.getOrDefault(TYPED_AFTER_MAKE, ""))) {
      all.putIfAbsent(name, environment.getOrDefault(name, ""));
    }
    new TreeSet<>(all.keySet()).forEach(Variables::requireKnown);
    List<String> notes = new ArrayList<>();
    for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
      String name = variable.getKey();
      if (all.containsKey(name)) {
        continue;
      }
      Variable known = Variable.named(name).orElse(null);
      if (known == null) {
        mistyped(name)
            .map(
                ("note: ignoring unknown environment variable " + name + "; did you mean %s?")
                    ::formatted)
            .ifPresent(notes::add);
      } else if (isMeantForKit(known, variable.getValue())
          && (known != Variable.ONLY || isSimulated(all, environment))) {
        all.put(name, variable.getValue());
      } else if (deservesNote(known)) {
        notes.add(
            ("note: ignoring environment variable %s=%s: the value is not in a format the"
                    + " kit accepts")
                .formatted(name, StringUtils.abbreviate(variable.getValue().strip(), 40)));
      }
    }
    return new Variables(Map.copyOf(all), List.copyOf(notes));
  }

  /** The names of all variables that this program reads. */
  public static Set<String> known() {
    return Stream.of(Variable.values())
        .map(Variable::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean isMeantForKit(Variable variable, String value) {
    return !variable.has(Trait.TYPED_ONLY)
        && (value.isBlank()
            || (variable == Variable.LIBS
                ? JARS.matcher(value.strip()).matches()
                : Flags.canBe(variable, value.strip())));
  }

  private static boolean deservesNote(Variable variable) {
    return !variable.has(Trait.TYPED_ONLY) && !variable.has(Trait.COMMON);
  }

  /** In the environment, ONLY counts only if this is true. */
  private static boolean isSimulated(Map<String, String> all, Map<String, String> environment) {
    return SIMULATE.stream()
        .map(name -> all.getOrDefault(name, environment.getOrDefault(name, "")))
        .anyMatch(value -> !value.isBlank() && !Variable.isOff(value));
  }

  private static void requireKnown(String name) {
    if (!known().contains(name) && !OF_PROGRAMS.matcher(name).matches()) {
      String similar = similar(name).map(other -> "; did you mean " + other + "?").orElse("");
      throw new UsageException(
          "Unknown variable " + name + " (see docs/command-line.md)" + similar);
    }
  }

  private static Optional<String> similar(String name) {
    String upper = name.toUpperCase(Locale.ROOT);
    return known().stream()
        .filter(other -> DISTANCE.apply(upper, other) <= Math.min(SIMILAR, other.length() / 2))
        .min(Comparator.comparing(other -> DISTANCE.apply(upper, other)));
  }

  /**
   * What a variable of the environment was probably meant to be: {@code RACES=1 make rsm1} would
   * run without looking for races. Only small differences count, as other programs have variables,
   * too.
   */
  private static Optional<String> mistyped(String name) {
    return FLAG_VARIABLES.stream()
        .filter(known -> deservesNote(Variable.valueOf(known)))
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

  private static String quoted(String value) {
    return value
            .chars()
            .allMatch(c -> Character.isLetterOrDigit(c) || "_-./+,@=%~:".indexOf(c) >= 0)
        ? value
        : '"' + value + '"';
  }

  /** What was typed to choose the solution, as a replay line must repeat it. */
  String chosen() {
    StringBuilder chosen = new StringBuilder();
    for (Variable variable : Variable.values()) {
      String value = values.get(variable.name());
      boolean isDefault = variable == Variable.SOLUTION && "src/main/java".equals(value);
      if (variable.has(Trait.REPLAYED) && value != null && !isDefault) {
        chosen.append(variable).append('=').append(quoted(value)).append(' ');
      }
    }
    return chosen.toString();
  }
}
