package labkit.runner;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.UsageException;
import labkit.cluster.ProcessMode.Which;
import labkit.simulator.choices.Fault;
import labkit.simulator.choices.InjectionList;
import labkit.simulator.fields.FieldQuery;
import labkit.verdict.WantedFiles.TimelinePolicy;
import labkit.verdict.WorkerSetup.MonitorMode;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.text.StringTokenizer;
import org.apache.commons.text.matcher.StringMatcherFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** The syntax of {@link Flags}: how arguments and variables set them, and which ones exist. */
public final class FlagParser {

  private FlagParser() {}

  /** Holds the flags' specifications, so that they are built on first use. */
  private static final class OptionSpecs {

    static final Map<String, OptionSpec> BY_NAME =
        parser(new Flags(Map.of(), Launch.DIRECT)).getCommandSpec().optionsMap();
  }

  private static CommandLine parser(Flags flags) {
    return withConverters(new CommandLine(flags))
        .setPosixClusteredShortOptionsAllowed(false)
        .setOverwrittenOptionsAllowed(true);
  }

  /** Sets the options from the arguments, then from RUN, with the other variables as defaults. */
  static ParseResult parseInto(Flags flags, List<String> arguments) {
    CommandLine commandLine =
        parser(flags).setDefaultValueProvider(it -> defaultFromVariable(it, flags.variables));
    try {
      return commandLine.parseArgs(
          Stream.concat(arguments.stream(), Stream.of(flagsFromRunVariable(flags.variables)))
              .map(argument -> withOneDash(argument, commandLine.getCommandSpec().optionsMap()))
              .toArray(String[]::new));
    } catch (CommandLine.UnmatchedArgumentException e) {
      throw unknownFlag(e.getUnmatched().getFirst());
    } catch (CommandLine.ParameterException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  /** Whether this flag takes the next argument as its value. Throws if the flag is unknown. */
  public static boolean needsValue(String flag) {
    OptionSpec option = OptionSpecs.BY_NAME.get(nameOf(flag));
    if (option == null) {
      throw unknownFlag(flag);
    }
    return !flag.contains("=") && option.arity().min() > 0;
  }

  private static String nameOf(String flag) {
    return StringUtils.substringBefore(flag, "=").replaceFirst("^--", "-");
  }

  private static UsageException unknownFlag(String word) {
    String hint =
        Typos.pastedCharacterHint(word)
            .or(() ->
                Optional.of(word)
                    .filter(_ -> word.matches("\\w+") && !visibleFlagNames().contains("-" + word))
                    .map("to select tests by name, use -run %s"::formatted))
            .or(() ->
                Typos.closest(nameOf(word), visibleFlagNames()).map("did you mean %s?"::formatted))
            .orElseGet(() ->
                "valid flags are %s (see docs/students/command-line.md)"
                    .formatted(String.join(" ", visibleFlagNames())));
    return new UsageException("unknown flag " + word + "; " + hint);
  }

  public static Set<String> variableNames() {
    return Stream.of(Variable.values())
        .filter(variable -> variable.flag != null || variable == Variable.RUN)
        .map(Variable::name)
        .collect(Collectors.toSet());
  }

  /**
   * Whether the kit accepts this value. If not, another program may have set an environment
   * variable of the same name.
   */
  public static boolean isValidValue(Variable variable, String value) {
    OptionSpec option = variable.flag == null ? null : OptionSpecs.BY_NAME.get(variable.flag);
    if (option == null) {
      return variable != Variable.RUN || value.startsWith("-");
    }
    if (isSwitch(option)) {
      return Variable.isOn(value) || Variable.isOff(value);
    }
    try {
      // The parser requires a test class, but any name will do.
      parser(new Flags(Map.of(), Launch.DIRECT)).parseArgs(option.longestName(), value, "a.Test");
      return true;
    } catch (CommandLine.ParameterException _) {
      return false;
    }
  }

  private static boolean isSwitch(ArgSpec option) {
    return option.type() == boolean.class;
  }

  private static String withOneDash(String argument, Map<String, OptionSpec> options) {
    return options.containsKey(nameOf(argument)) ? argument.replaceFirst("^--", "-") : argument;
  }

  /** RUN holds extra flags, as in RUN="-run 3A". */
  public static String[] flagsFromRunVariable(Map<String, String> variables) {
    return wordsOf(Variable.RUN, variables);
  }

  /** The options in JAVA_OPTS. Throws a {@link UsageException} for any other word. */
  public static List<String> jvmOptions(Map<String, String> variables) {
    List<String> words = List.of(wordsOf(Variable.JAVA_OPTS, variables));
    for (String word : words) {
      FlagRules.rejectIf(
          !word.startsWith("-") && !word.startsWith("@"),
          "JAVA_OPTS: %s is not a JVM option; join an option and its value with =".formatted(word));
    }
    return words;
  }

  /** Splits at spaces, except inside quotes. */
  private static String[] wordsOf(Variable variable, Map<String, String> variables) {
    return new StringTokenizer(
            variables.getOrDefault(variable.name(), ""),
            StringMatcherFactory.INSTANCE.spaceMatcher())
        .setQuoteMatcher(StringMatcherFactory.INSTANCE.quoteMatcher())
        .getTokenArray();
  }

  public static List<String> visibleFlagNames() {
    return OptionSpecs.BY_NAME.values().stream()
        .filter(option -> !option.hidden())
        .map(OptionSpec::longestName)
        .toList();
  }

  private static @Nullable String defaultFromVariable(
      ArgSpec argument, Map<String, String> variables) {
    if (!(argument instanceof OptionSpec option)) {
      return null;
    }
    String value =
        Variable.forFlag(option.longestName()).map(it -> value(variables, it)).orElse(null);
    return value != null && isSwitch(option) ? String.valueOf(!Variable.isOff(value)) : value;
  }

  static @Nullable String value(Map<String, String> variables, Variable variable) {
    return StringUtils.trimToNull(variables.get(variable.name()));
  }

  /** Converts each flag's text to its type, or says what is wrong with it. */
  private static CommandLine withConverters(CommandLine commandLine) {
    return commandLine
        .registerConverter(TestSelection.class, converter(TestSelection::new))
        .registerConverter(Duration.class, FlagParser::duration)
        .registerConverter(SeedRange.class, converter(SeedRange::parse))
        .registerConverter(FieldQuery.Selector.class, converter(FieldQuery.Selector::parse))
        .registerConverter(FieldQuery.Stop.class, converter(FieldQuery.Stop::parse))
        .registerConverter(Fault.class, converter(text -> Fault.named(text.strip())))
        .registerConverter(
            TimelinePolicy.class,
            oneOf(
                "always or never",
                Map.of("always", TimelinePolicy.ALL, "never", TimelinePolicy.NONE)))
        .registerConverter(
            Which.class,
            oneOf(
                "1 or all",
                Map.of("", Which.NONE, "0", Which.NONE, "1", Which.SERVERS, "all", Which.ALL)))
        .registerConverter(
            MonitorMode.class,
            oneOf(
                "attack, strict or explain",
                Map.of(
                    "attack", MonitorMode.ATTACK,
                    "strict", MonitorMode.STRICT,
                    "explain", MonitorMode.EXPLAIN)));
  }

  private static <T> ITypeConverter<T> oneOf(String expected, Map<String, T> values) {
    return text -> {
      T value = values.get(text.strip());
      if (value == null) {
        throw new TypeConversionException("expected " + expected + ", but got '" + text + "'");
      }
      return value;
    };
  }

  private static <T> ITypeConverter<T> converter(Function<String, T> conversion) {
    return text -> {
      try {
        return conversion.apply(text);
      } catch (PatternSyntaxException e) {
        throw new TypeConversionException(
            "'%s' is not a valid regular expression: %s at position %d"
                .formatted(e.getPattern(), e.getDescription(), e.getIndex()));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(String.valueOf(e.getMessage()));
      }
    };
  }

  /** Validates the value of -only: the faults and delays to inject (see {@link InjectionList}). */
  static final class InjectionsConverter implements ITypeConverter<String> {

    @Override
    public String convert(String text) throws Exception {
      converter(InjectionList::parse).convert(text);
      return text;
    }
  }

  /** Parses the common forms of Go durations: 90s, 10m, 1h30m, 500ms. */
  private static Duration duration(String text) {
    try {
      return text.matches("[0-9]+ms")
          ? Duration.ofMillis(Long.parseLong(text.substring(0, text.length() - 2)))
          : Duration.parse(text.equals("0") ? "PT0S" : "PT" + text);
    } catch (DateTimeParseException | NumberFormatException e) {
      throw new TypeConversionException(
          "'" + text + "' is not a valid duration; use a form such as 90s, 10m, 1h30m or 500ms");
    }
  }
}
