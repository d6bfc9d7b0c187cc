package labkit.course.git;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.UsageException;
import labkit.course.sheets.Sheet;
import org.apache.commons.lang3.StringUtils;

/** Reads and shows the times by which work must be pushed. */
public final class Deadlines {

  private static final String EXAMPLE = "2027-03-01T23:59-05:00";

  /** Other orders of day and month are ambiguous. */
  private static final Pattern TIME =
      Pattern.compile(
          "(?<date>\\d{4}-\\d\\d-\\d\\d)[T ](?<time>\\d\\d?:\\d\\d)(?<seconds>:\\d\\d)?"
              + " ?(?<offset>Z|[+-]\\d\\d(?::?\\d\\d)?)?");

  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx");

  private Deadlines() {}

  /**
   * Reads a time, keeping its zone. One without seconds includes its whole minute.
   *
   * @param zone applies if the text has no offset
   * @param location where the text comes from, for the message if it is not a time
   */
  public static ZonedDateTime parse(String text, ZoneId zone, String location) {
    Matcher parts = TIME.matcher(text);
    try {
      if (parts.matches()) {
        String time =
            StringUtils.leftPad(parts.group("time"), "00:00".length(), '0')
                + Objects.requireNonNullElse(parts.group("seconds"), ":59");
        String offset = parts.group("offset");
        return LocalDateTime.parse(parts.group("date") + "T" + time)
            .atZone(offset == null ? zone : ZoneOffset.of(offset));
      }
    } catch (DateTimeException _) {
      // The same advice applies.
    }
    throw new UsageException(
        "%s must be a date and a time such as %s, not %s"
            .formatted(location, EXAMPLE, Sheet.quote(text)));
  }

  /** Reads what {@link #format} has written. */
  static ZonedDateTime read(String stored) {
    return ZonedDateTime.parse(stored, FORMAT);
  }

  public static String format(ZonedDateTime time) {
    return FORMAT.format(time);
  }
}
