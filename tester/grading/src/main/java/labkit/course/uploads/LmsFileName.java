package labkit.course.uploads;

import java.text.Normalizer;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.grader.submissions.Lms;

/**
 * A parsed file or folder name from the export of a learning management system (LMS). Each name is
 * parsed on its own. It ends with the student's own file name, which could imitate an LMS's
 * pattern, so the earliest match wins.
 *
 * @param studentKey the part of the name that identifies the student
 * @param name the student's name or username as the LMS spells it
 * @param number the number or anonymous code by which the LMS knows the student; may be empty
 * @param attempt a string that sorts the student's attempts chronologically; empty if the name does
 *     not tell
 * @param attachment Canvas's number for the file, which grows with every upload; otherwise 0
 * @param file the file's original name; empty for a folder
 * @param isReceipt true for an LMS receipt or a text entry, rather than an uploaded file
 */
public record LmsFileName(
    Lms lms,
    String studentKey,
    String name,
    String number,
    String attempt,
    long attachment,
    String file,
    boolean isReceipt,
    boolean isLate) {

  /**
   * {@code Doe Jane_1234567_assignsubmission_file_}, optionally followed by a file name. Students
   * without a group have no number: {@code Default group_assignsubmission_file}.
   */
  private static final Pattern MOODLE =
      Pattern.compile(
          "(?<name>.+?)(?:_(?<number>\\d+))?_assignsubmission_(?<type>[a-z]+)_?(?<file>.*)",
          Pattern.DOTALL);

  /**
   * {@code Lab4_jdoe_attempt_2026-11-02-10-11-12_lab4.zip}, and a receipt that ends in .txt. Both
   * the assignment's title and the username may contain underscores.
   */
  private static final Pattern BLACKBOARD =
      Pattern.compile(
          "(?<before>.+?)_attempt_(?<attempt>\\d{4}(?:-\\d\\d){5})(?:_(?<file>.+)|\\.txt)",
          Pattern.DOTALL);

  /**
   * {@code 12345-67890 - Jane Doe - Nov 2, 2026 1011 AM}, optionally followed by a file name. The
   * date is in the instructor's language.
   */
  private static final Pattern BRIGHTSPACE =
      Pattern.compile(
          "(?<number>\\d+)-\\d+ ?- ?(?<name>.+?) ?- ?"
              + "(?<date>(?:20\\d\\d-\\d\\d?-\\d\\d?|[^-]*20\\d\\d)[^-]*\\d[^-]*?)(?: ?- ?(?<file>.+))?",
          Pattern.DOTALL);

  /** For a student who is identified without parsing a file name, so {@link #file} is empty. */
  public static LmsFileName of(
      Lms lms, String studentKey, String name, String number, String attempt) {
    return new LmsFileName(lms, studentKey, name, number, attempt, 0, "", false, false);
  }

  LmsFileName withName(String newName) {
    return new LmsFileName(
        lms, studentKey, newName, number, attempt, attachment, file, isReceipt, isLate);
  }

  /** Normalizes the student's name, because macOS stores ü as two code points. */
  LmsFileName normalized() {
    String newKey = Normalizer.normalize(studentKey, Normalizer.Form.NFC);
    String newName = Normalizer.normalize(name, Normalizer.Form.NFC);
    return new LmsFileName(
        lms, newKey, newName, number, attempt, attachment, file, isReceipt, isLate);
  }

  /** Whether Canvas has replaced the student's name and number for anonymous grading. */
  public boolean isAnonymous() {
    return lms != Lms.MOODLE && name.equals("anon");
  }

  /** The number, marked if it is a Moodle group's, since a participant may have the same one. */
  String qualifiedNumber() {
    boolean isGroup = lms == Lms.MOODLE && !number.isEmpty() && NameHints.isGroup(name);
    return isGroup ? "group " + number : number;
  }

  /** The submission ID that this name yields. */
  public String id() {
    return number.isEmpty() ? SubmissionNames.id(name) : SubmissionNames.id(name, number);
  }

  /** Returns empty if the name follows no LMS's pattern. */
  public static Optional<LmsFileName> parse(String name) {
    // Canvas's pattern is only two numbers, which the other systems' names may contain as well.
    return Stream.of(parseMoodle(name), parseBlackboard(name), parseBrightspace(name))
        .flatMap(Optional::stream)
        .max(Comparator.comparingInt(parsed -> parsed.file.length()))
        .or(() -> CanvasFileName.parse(name));
  }

  private static Optional<LmsFileName> parseMoodle(String entry) {
    return match(MOODLE, entry)
        .map(match -> {
          String name = match.group("name");
          String number = Objects.toString(match.group("number"), "");
          String key = "moodle " + (number.isEmpty() ? name : number);
          boolean isReceipt = !match.group("type").equals("file");
          return new LmsFileName(
              Lms.MOODLE, key, name, number, "", 0, match.group("file"), isReceipt, false);
        });
  }

  /**
   * Takes everything after the first underscore for the username. That may include part of the
   * title, but unlike any shorter guess it cannot be the same for two students.
   */
  private static Optional<LmsFileName> parseBlackboard(String entry) {
    return match(BLACKBOARD, entry)
        .map(match -> {
          String key = match.group("before");
          String user = key.substring(key.indexOf('_') + 1);
          String file = Objects.toString(match.group("file"), "");
          return new LmsFileName(
              Lms.BLACKBOARD,
              key,
              user,
              "",
              match.group("attempt"),
              0,
              file,
              file.isEmpty(),
              false);
        });
  }

  private static Optional<LmsFileName> parseBrightspace(String entry) {
    return match(BRIGHTSPACE, entry)
        .map(match -> {
          String name = match.group("name");
          String number = match.group("number");
          String key = "brightspace %s %s".formatted(number, name);
          // Uploads whose dates cannot be parsed count as a single attempt.
          String attempt = BrightspaceDate.sortKey(match.group("date")).orElse("");
          String file = Objects.toString(match.group("file"), "");
          return new LmsFileName(
              Lms.BRIGHTSPACE, key, name, number, attempt, 0, file, false, false);
        });
  }

  private static Optional<Matcher> match(Pattern pattern, String entry) {
    return Optional.of(pattern.matcher(entry)).filter(Matcher::matches);
  }
}
