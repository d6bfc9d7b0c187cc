package labkit.course.uploads;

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
 * Parses the dates in the file names that the Brightspace learning platform exports. They use the
 * instructor's language and omit colons: {@code Nov 2, 2026 1011 AM}, {@code 05 March 2026 612 PM},
 * {@code 5 mars 2026 18 h 12}, {@code 2026年3月5日 1812}.
 */
final class BrightspaceDate {

  /** Brightspace's languages. Month names do not conflict between them. */
  private static final String LANGUAGE_TAGS =
      "ar ca cy da de en en-GB en-CA es es-MX fil fr fr-CA ga haw hi ja ko mi nl pl pt ru"
          + " sv th tr ur vi zh zh-TW";

  private static final List<Locale> LANGUAGES =
      Stream.of(LANGUAGE_TAGS.split(" ")).map(Locale::forLanguageTag).toList();

  private static final Map<String, Month> MONTHS = new HashMap<>();

  static {
    for (Locale language : LANGUAGES) {
      for (TextStyle style : TextStyle.values()) {
        for (Month month : Month.values()) {
          String name = normalize(month.getDisplayName(style, language));
          if (style.asNormal() != TextStyle.NARROW && name.matches(".*\\p{L}.*")) {
            MONTHS.putIfAbsent(name.replaceFirst("\\.$", ""), month);
          }
        }
      }
    }
  }

  private static final Pattern MONTH = anyWord(MONTHS.keySet().stream());
  private static final Pattern AM_MARKER = anyWord(amPmMarkers(0));
  private static final Pattern PM_MARKER = anyWord(amPmMarkers(1));
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  private BrightspaceDate() {}

  private static String normalize(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[\\s\\h]+", " ");
  }

  /** Each language's word for AM (index 0) or PM (index 1). */
  private static Stream<String> amPmMarkers(int amOrPm) {
    return LANGUAGES.stream()
        .map(language -> normalize(new DateFormatSymbols(language).getAmPmStrings()[amOrPm]));
  }

  /**
   * Matches any of these strings, unless it is part of a longer word or ends a longer number. The
   * Chinese characters for year, month and day may follow directly.
   */
  private static Pattern anyWord(Stream<String> texts) {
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

  /** Returns a string that sorts chronologically; empty if the date cannot be parsed. */
  static Optional<String> sortKey(String date) {
    String text = normalize(date);
    Matcher monthName = MONTH.matcher(text);
    boolean hasMonthName = monthName.find();
    String rest =
        hasMonthName
            ? text.substring(0, monthName.start()) + " " + text.substring(monthName.end())
            : text;
    List<String> numbers =
        new ArrayList<>(NUMBER.matcher(rest).results().map(MatchResult::group).toList());
    try {
      String year =
          numbers.stream().filter(number -> number.length() == 4).findFirst().orElseThrow();
      boolean isYearFirst = numbers.indexOf(year) == 0;
      numbers.remove(year); // removes only the first, because a time can look like a year
      // Accept a numeric month only after the year, because 05.03.2026 could be in March or May.
      // Month.of(0) throws, which rejects the date.
      Month month =
          hasMonthName
              ? Objects.requireNonNull(MONTHS.get(monthName.group()))
              : Month.of(isYearFirst ? Integer.parseInt(numbers.removeFirst()) : 0);
      int day = Integer.parseInt(numbers.removeFirst());
      return Optional.of(
          LocalDateTime.of(Integer.parseInt(year), month, day, 0, 0)
              .plusMinutes(minutesSinceMidnight(String.join("", numbers), rest))
              .toString());
    } catch (DateTimeException | NumberFormatException | NoSuchElementException _) {
      return Optional.empty();
    }
  }

  /** Converts a time such as 612 (6:12), applying any AM or PM marker in {@code text}. */
  private static int minutesSinceMidnight(String time, String text) {
    int number = Integer.parseInt(time);
    int hour = number / 100;
    if (PM_MARKER.matcher(text).find()) {
      hour = hour % 12 + 12;
    } else if (AM_MARKER.matcher(text).find()) {
      hour %= 12;
    }
    return 60 * hour + number % 100;
  }
}
