package labkit.course.uploads;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.grader.submissions.ArchiveFormat;
import labkit.grader.submissions.Lms;

/**
 * Parses {@code doejane_LATE_12345_67890_lab4-1.zip}, or {@code LATE_anon_x2Ya9_67890_lab4.zip}
 * with anonymous grading. The first number is the user's. The second is the attachment's, which the
 * members of a group share. Nothing else marks a name as Canvas's, and both a group's name and the
 * student's file name can add more numbers.
 */
final class CanvasFileName {

  private static final String FILE =
      "_(?:(?<attachment>\\d{3,18})_(?<file>.+)|(?:text|link)\\.html)";

  private static final Pattern ANONYMOUS =
      Pattern.compile("(?s)(?<late>LATE_)?(?<name>anon)_(?<user>[A-Za-z0-9]{5})" + FILE);

  private static final Pattern NAMED =
      Pattern.compile("(?s)(?<name>.+?)_(?<late>LATE_)?(?<user>\\d{1,18})" + FILE);

  /** The other reading of three numbers in a row, as in {@code team_12_12345_67890_lab4.zip}. */
  private static final Pattern NUMBERED_GROUP =
      Pattern.compile("(?s)(?<name>.+?_\\d{1,3})_(?<late>LATE_)?(?<user>\\d{2,18})" + FILE);

  private static final String DAY = "(?:0?[1-9]|1[0-2])(?:0[1-9]|[12]\\d|3[01])";
  private static final String DATE = "20[123]\\d(?=\\d{4})" + DAY;

  private static final Pattern COURSE_OR_DATE = Pattern.compile("6?(?:5840|824)|20\\d\\d|" + DATE);

  /** Pairs of numbers that people also put in names of their own. */
  private static final Pattern EVERYDAY_NUMBERS =
      Pattern.compile(
          String.join(
              "|",
              "\\d_\\d+", // a section and a student: sec_4_123456_ada
              "20\\d\\d_\\d{1,4}", // a year and a course: cs_2026_6824_ada
              "\\d{1,5}_20\\d\\d", // a course and a year: cs_101_2026_ada
              "\\d{1,4}_" + DATE)); // a course and a date: cs_101_20261102_ada

  /** Canvas has far more attachments than users, so these are a date, or a date and a time. */
  private static final Pattern TIMESTAMP =
      Pattern.compile("20\\d\\d_" + DAY + "|" + DATE + "_\\d{4,6}");

  /** An export has one attempt per student, so late files beside others are a newer one. */
  private static final String ON_TIME_ATTEMPT = "1";

  private static final String LATE_ATTEMPT = "2";

  private CanvasFileName() {}

  static Optional<LmsFileName> parse(String entry) {
    return match(ANONYMOUS, entry)
        .or(() ->
            match(NAMED, entry)
                .map(first ->
                    match(NUMBERED_GROUP, entry)
                        .filter(second -> isNumberedGroup(first, second))
                        .orElse(first))
                .filter(CanvasFileName::isPlausible));
  }

  private static boolean isNumberedGroup(LmsFileName first, LmsFileName second) {
    if (!second.name().equals(first.name() + "_" + first.number()) || first.isLate()) {
      return false;
    }
    if (second.isReceipt()) {
      return true;
    }
    boolean mayBeAttachment = !COURSE_OR_DATE.matcher(Long.toString(second.attachment())).matches();
    boolean numbersFit = first.number().length() < 3 && second.attachment() > first.attachment();
    return mayBeAttachment && (NameHints.isGroup(first.name()) || numbersFit);
  }

  /** Canvas puts the student first and the work last. Names that people make up often do not. */
  private static boolean isPlausible(LmsFileName parsed) {
    // Only an LMS puts a prefix on the name of a Java file.
    if (parsed.isLate() || parsed.isReceipt() || parsed.file().endsWith(".java")) {
      return true;
    }
    String numbers = parsed.number() + "_" + parsed.attachment();
    if (TIMESTAMP.matcher(numbers).matches()) {
      return false;
    }
    boolean endsWithWork =
        NameHints.personalPart(parsed.file()).isEmpty()
            || (parsed.file().contains(".") && !ArchiveFormat.ofName(parsed.file()).isSupported());
    boolean startsWithWork = NameHints.personalPart(parsed.name()).isEmpty();
    if (EVERYDAY_NUMBERS.matcher(numbers).matches()) {
      boolean isNumbered =
          startsWithWork || NameHints.isBatch(parsed.name()) || NameHints.isGroup(parsed.name());
      return endsWithWork && !isNumbered;
    }
    // A group may well be called "project1", so the number must look like a course's too.
    boolean isCourseNumber =
        COURSE_OR_DATE.matcher(parsed.number()).matches()
            || (parsed.number().length() < 4 && !endsWithWork);
    return !(startsWithWork && isCourseNumber);
  }

  private static Optional<LmsFileName> match(Pattern pattern, String entry) {
    Matcher match = pattern.matcher(entry);
    if (!match.matches()) {
      return Optional.empty();
    }
    String user = match.group("user");
    boolean isReceipt = match.group("attachment") == null;
    boolean isLate = match.group("late") != null;
    return Optional.of(
        new LmsFileName(
            Lms.CANVAS,
            // Anonymous codes are case-sensitive, so the key marks each capital letter.
            "canvas " + user.replaceAll("[A-Z]", "^$0"),
            match.group("name"),
            user,
            isLate ? LATE_ATTEMPT : ON_TIME_ATTEMPT,
            isReceipt ? 0 : Long.parseLong(match.group("attachment")),
            Objects.toString(match.group("file"), ""),
            isReceipt,
            isLate));
  }
}
