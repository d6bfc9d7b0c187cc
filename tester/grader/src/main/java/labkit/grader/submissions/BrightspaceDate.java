package labkit.grader.submissions;

import java.text.DateFormatSymbols;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The dates in names of Brightspace, which are in the language of the teacher and have no colons:
 * {@code Nov 2, 2026 1011 AM}, {@code 05 March 2026 612 PM}, {@code 5 mars 2026 18 h 12}, {@code
 * 2026年3月5日 1812}.
 */
final class BrightspaceDate {

  /** The languages that Brightspace has. No two of them have the same name for different months. */
  private static final List<Locale> LANGUAGES =
      Stream.of(
              ("ar ca cy da de en en-GB en-CA es es-MX fil fr fr-CA ga haw hi ja ko mi nl pl pt ru"
                      + " sv th tr ur vi zh zh-TW")
                  .split(" "))
          .map(Locale::forLanguageTag)
          .toList();

  private static final Map<String, Month> MONTHS = new HashMap<>();

  static {
    for (Locale language : LANGUAGES) {
      for (TextStyle style : TextStyle.values()) {
        for (Month month : Month.values()) {
          String name = lower(month.getDisplayName(style, language));
          if (style.asNormal() != TextStyle.NARROW && name.matches(".*\\p{L}.*")) {
            MONTHS.putIfAbsent(name.replaceFirst("\\.$", ""), month);
          }
        }
      }
    }
  }

  private static final Pattern MONTH = words(MONTHS.keySet().stream());
  private static final Pattern MORNING = words(halvesOfTheDay(0));
  private static final Pattern AFTERNOON = words(halvesOfTheDay(1));
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  private BrightspaceDate() {}

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[\\s\\h]+", " ");
  }

  private static Stream<String> halvesOfTheDay(int which) {
    return LANGUAGES.stream()
        .map(language -> lower(new DateFormatSymbols(language).getAmPmStrings()[which]));
  }

  /** Finds one of these texts, if it is no part of a longer word or number. */
  private static Pattern words(Stream<String> texts) {
    return Pattern.compile(
        texts
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(text ->
                (text.matches("\\d.*") ? "(?<!\\d)" : "(?<!\\p{L})")
                    + Pattern.quote(text)
                    + "(?![\\p{L}&&[^年月日]])")
            .collect(Collectors.joining("|")));
  }

  /** A text that is greater for a later time; empty if the date cannot be read. */
  static Optional<String> read(String written) {
    String text = lower(written);
    Matcher name = MONTH.matcher(text);
    boolean isNamed = name.find();
    String others =
        isNamed ? text.substring(0, name.start()) + " " + text.substring(name.end()) : text;
    List<String> numbers =
        new ArrayList<>(NUMBER.matcher(others).results().map(MatchResult::group).toList());
    try {
      String year =
          numbers.stream().filter(number -> number.length() == 4).findFirst().orElseThrow();
      boolean isInOrder = numbers.indexOf(year) == 0; // else 05.03. may be of March or of May
      numbers.remove(year); // the first one: a time can look like a year
      Month month =
          isNamed
              ? Objects.requireNonNull(MONTHS.get(name.group()))
              : Month.of(isInOrder ? Integer.parseInt(numbers.removeFirst()) : 0);
      int day = Integer.parseInt(numbers.removeFirst());
      return Optional.of(
          LocalDateTime.of(Integer.parseInt(year), month, day, 0, 0)
              .plusMinutes(minutes(String.join("", numbers), others))
              .toString());
    } catch (DateTimeException | NumberFormatException | NoSuchElementException _) {
      return Optional.empty();
    }
  }

  /** The minutes since midnight of a time such as 612. */
  private static int minutes(String time, String text) {
    int number = Integer.parseInt(time);
    boolean isAfternoon = AFTERNOON.matcher(text).find();
    int hour = number / 100;
    return number % 100
        + 60
            * (isAfternoon || MORNING.matcher(text).find()
                ? hour % 12 + (isAfternoon ? 12 : 0)
                : hour);
  }
}
