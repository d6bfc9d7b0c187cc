package labkit.runner;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.PatternSyntaxException;
import labkit.cluster.ProcessMode.Which;
import labkit.simulator.choices.Fault;
import labkit.simulator.choices.InjectionList;
import labkit.simulator.fields.FieldQuery;
import labkit.verdict.WantedFiles.TimelinePolicy;
import labkit.verdict.WorkerSetup.MonitorMode;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts each flag's text to its type, or says what is wrong with it. */
final class FlagConverters {

  private FlagConverters() {}

  static CommandLine register(CommandLine commandLine) {
    return commandLine
        .registerConverter(TestSelection.class, converter(TestSelection::new))
        .registerConverter(Duration.class, FlagConverters::duration)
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
