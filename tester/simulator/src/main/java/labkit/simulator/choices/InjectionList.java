package labkit.simulator.choices;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Parses and formats the {@code ONLY=} option, which limits the faults and delays that the
 * simulator injects: {@code none}, kinds such as {@code lost-reply,yield}, or base-36 IDs such as
 * {@code 1B2K9,3QZ}.
 */
public final class InjectionList {

  public static final String NONE = "none";

  private static final int RADIX = Character.MAX_RADIX;

  private InjectionList() {}

  public static String format(List<Injection> injections) {
    return injections.stream()
        .map(injection -> Long.toUnsignedString(injection.id(), RADIX).toUpperCase(Locale.ROOT))
        .collect(Collectors.joining(","));
  }

  /** An empty value allows everything. IDs are uppercase, and have up to 13 digits (64 bits). */
  public static AllowedInjections parse(String value) {
    String text = value.strip();
    if (text.isEmpty()) {
      return AllowedInjections.ALL;
    }
    if (text.equals(NONE)) {
      return AllowedInjections.NONE;
    }
    List<String> words = Arrays.stream(text.split(",", -1)).map(String::strip).toList();
    return words.stream().allMatch(word -> word.matches("[0-9A-Z]{1,13}"))
        ? new AllowedInjections.Only(
            words.stream().map(InjectionList::parseId).collect(Collectors.toSet()))
        : new AllowedInjections.Kinds(
            words.stream().map(InjectionList::parseKind).collect(Collectors.toSet()));
  }

  private static long parseId(String word) {
    try {
      return Long.parseUnsignedLong(word, RADIX);
    } catch (NumberFormatException _) {
      throw new IllegalArgumentException(
          "'" + word + "' is not a valid fault or delay ID; copy the value from a replay line");
    }
  }

  private static ChoiceKind parseKind(String word) {
    Map<String, ChoiceKind> kinds = new LinkedHashMap<>();
    for (ChoiceKind kind : ChoiceKind.values()) {
      kinds.put(kind.name().toLowerCase(Locale.ROOT).replace('_', '-'), kind);
    }
    if (!kinds.containsKey(word)) {
      throw new IllegalArgumentException(
          "unknown kind of fault or delay '%s'; valid kinds are %s, or none"
              .formatted(word, String.join(" ", kinds.keySet())));
    }
    return kinds.get(word);
  }
}
