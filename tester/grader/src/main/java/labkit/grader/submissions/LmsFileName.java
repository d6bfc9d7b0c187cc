package labkit.grader.submissions;

import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A parsed file or folder name from the export of a learning management system (LMS). The end of
 * such a name is the student's own file name, which could imitate the LMS's pattern, so the
 * patterns take the earliest match.
 *
 * @param studentKey identifies the student within the class
 * @param name the student's name as the LMS spells it
 * @param number the number or anonymous code by which the LMS knows the student; may be empty
 * @param attempt the upload's time, as a string that sorts chronologically; empty if the LMS
 *     exports only the last attempt, or if the date cannot be parsed
 * @param file the file's original name; empty for a folder
 * @param isReceipt true for an LMS receipt or a text entry, rather than an uploaded file
 */
record LmsFileName(
    String studentKey,
    String name,
    String number,
    String attempt,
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
   * {@code doejane_LATE_12345_67890_lab4-1.zip}, or {@code LATE_anon_x2Ya9_67890_lab4.zip} with
   * anonymous grading. The lookahead keeps a date from being taken for the student's number.
   */
  private static final Pattern CANVAS =
      Pattern.compile(
          "(?:(?<late>LATE_)?(?<anonymous>anon)_(?<code>[A-Za-z0-9]{5})"
              + "|(?<name>.+?)_(?<lateName>LATE_)?(?!20\\d\\d_\\d{1,4}_)(?<number>\\d{2,}))"
              + "_(?:(?<upload>\\d{3,})_(?<file>.+)|(?:text|link)\\.html)",
          Pattern.DOTALL);

  /** {@code Lab4_jdoe_attempt_2026-11-02-10-11-12_lab4.zip}, and a receipt that ends in .txt. */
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
  static LmsFileName of(String studentKey, String name, String number, String attempt) {
    return new LmsFileName(studentKey, name, number, attempt, "", false, false);
  }

  /** Normalizes the student's name, because macOS stores ü as two code points. */
  LmsFileName normalized(Normalizer.Form form) {
    String newKey = Normalizer.normalize(studentKey, form);
    String newName = Normalizer.normalize(name, form);
    return new LmsFileName(newKey, newName, number, attempt, file, isReceipt, isLate);
  }

  /**
   * Returns empty if the name follows no LMS's pattern. Canvas's pattern is ambiguous, so it counts
   * only if {@code isCanvas}; see {@link #isCanvasExport}.
   */
  static Optional<LmsFileName> parse(String name, boolean isCanvas) {
    Matcher match = MOODLE.matcher(name);
    if (match.matches()) {
      boolean isReceipt = !match.group("type").equals("file");
      String number = groupOrEmpty(match, "number");
      String studentKey = "moodle " + (number.isEmpty() ? match.group("name") : number);
      return Optional.of(fromMatch(match, studentKey, "", isReceipt));
    }
    match = BLACKBOARD.matcher(name);
    if (match.matches()) {
      String prefix = match.group("before");
      String file = groupOrEmpty(match, "file");
      String user = prefix.substring(prefix.lastIndexOf('_') + 1);
      return Optional.of(
          new LmsFileName(prefix, user, "", match.group("attempt"), file, file.isEmpty(), false));
    }
    match = BRIGHTSPACE.matcher(name);
    if (match.matches()) {
      String studentKey = "brightspace %s %s".formatted(match.group("number"), match.group("name"));
      // Uploads whose dates cannot be parsed count as a single attempt.
      String attempt = BrightspaceDate.sortKey(match.group("date")).orElse("");
      return Optional.of(fromMatch(match, studentKey, attempt, false));
    }
    match = CANVAS.matcher(name);
    return isCanvas && match.matches() ? Optional.of(fromCanvasMatch(match)) : Optional.empty();
  }

  private static LmsFileName fromMatch(
      Matcher match, String studentKey, String attempt, boolean isReceipt) {
    String number = groupOrEmpty(match, "number");
    String file = groupOrEmpty(match, "file");
    return new LmsFileName(
        studentKey, match.group("name"), number, attempt, file, isReceipt, false);
  }

  private static LmsFileName fromCanvasMatch(Matcher match) {
    boolean isReceipt = match.group("upload") == null;
    boolean isLate = match.group("late") != null || match.group("lateName") != null;
    String file = groupOrEmpty(match, "file");
    if (match.group("anonymous") == null) {
      String number = match.group("number");
      String studentKey = "canvas " + number;
      return new LmsFileName(studentKey, match.group("name"), number, "", file, isReceipt, isLate);
    }
    String code = match.group("code");
    // Anonymous codes are case-sensitive but student keys are not, so mark each capital letter.
    String studentKey = "canvas " + code.replaceAll("[A-Z]", "^$0");
    return new LmsFileName(studentKey, "anon", code, "", file, isReceipt, isLate);
  }

  private static String groupOrEmpty(Matcher match, String group) {
    return Optional.ofNullable(match.group(group)).orElse("");
  }

  /**
   * Whether these names could come from Canvas, which gives each upload a unique number. Other
   * names can look similar, such as {@code ada_1234567_20261102_lab4.zip}.
   */
  static boolean isCanvasExport(List<String> names) {
    List<String> uploads =
        names.stream()
            .map(CANVAS::matcher)
            .filter(Matcher::matches)
            .flatMap(match -> Stream.ofNullable(match.group("upload")))
            .toList();
    return uploads.stream().distinct().count() == uploads.size();
  }
}
