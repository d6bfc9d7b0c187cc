package labkit.grader.submissions;

import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a learning system's name for a file or folder says. Only the end of such a name is a
 * student's own, so the first match counts.
 *
 * @param student identifies the student in the class
 * @param name the student's name as the system writes it
 * @param number the student's number; may be empty
 * @param attempt later attempts have greater texts; empty if the system exports only the last one
 * @param file the name that the student gave to the file; empty for a folder
 * @param isReceipt whether the system itself has written it, or a text that the student typed
 */
record ExportName(
    String student,
    String name,
    String number,
    String attempt,
    String file,
    boolean isReceipt,
    boolean isLate) {

  /**
   * {@code Doe Jane_1234567_assignsubmission_file_}, with or without a file's name behind it. The
   * students without a group have no number: {@code Default group_assignsubmission_file}.
   */
  private static final Pattern MOODLE =
      Pattern.compile(
          "(?<name>.+?)(?:_(?<number>\\d+))?_assignsubmission_(?<type>[a-z]+)_?(?<file>.*)",
          Pattern.DOTALL);

  /**
   * {@code doejane_LATE_12345_67890_lab4-1.zip}, or {@code LATE_anon_x2Ya9_67890_lab4.zip} if
   * teachers do not see the names.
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
   * {@code 12345-67890 - Jane Doe - Nov 2, 2026 1011 AM}, with a file's name behind it or not. The
   * date is written as in the teacher's language.
   */
  private static final Pattern BRIGHTSPACE =
      Pattern.compile(
          "(?<number>\\d+)-\\d+ ?- ?(?<name>.+?) ?- ?"
              + "(?<date>(?:20\\d\\d-\\d\\d?-\\d\\d?|[^-]*20\\d\\d)[^-]*\\d[^-]*?)(?: ?- ?(?<file>.+))?",
          Pattern.DOTALL);

  /** The same with its names in a form of Unicode: macOS writes ü as two characters. */
  ExportName in(Normalizer.Form form) {
    return new ExportName(
        Normalizer.normalize(student, form),
        Normalizer.normalize(name, form),
        number,
        attempt,
        file,
        isReceipt,
        isLate);
  }

  /** Reads the name of an entry of a class's export; empty if it has another form. */
  static Optional<ExportName> of(String name, boolean isCanvas) {
    Matcher found = MOODLE.matcher(name);
    if (found.matches()) {
      boolean isReceipt = !found.group("type").equals("file");
      String number = group(found, "number");
      String student = "moodle " + (number.isEmpty() ? found.group("name") : number);
      return Optional.of(of(found, student, "", isReceipt));
    }
    found = BLACKBOARD.matcher(name);
    if (found.matches()) {
      String before = found.group("before");
      String file = group(found, "file");
      String user = before.substring(before.lastIndexOf('_') + 1);
      return Optional.of(
          new ExportName(before, user, "", found.group("attempt"), file, file.isEmpty(), false));
    }
    found = BRIGHTSPACE.matcher(name);
    if (found.matches()) {
      String student = "brightspace %s %s".formatted(found.group("number"), found.group("name"));
      // Attempts whose order is not known are read as one.
      String attempt = BrightspaceDate.read(found.group("date")).orElse("");
      return Optional.of(of(found, student, attempt, false));
    }
    found = CANVAS.matcher(name);
    return isCanvas && found.matches() ? Optional.of(ofCanvas(found)) : Optional.empty();
  }

  private static ExportName of(Matcher found, String student, String attempt, boolean isReceipt) {
    return new ExportName(
        student,
        found.group("name"),
        group(found, "number"),
        attempt,
        group(found, "file"),
        isReceipt,
        false);
  }

  private static ExportName ofCanvas(Matcher found) {
    boolean isReceipt = found.group("upload") == null;
    boolean isLate = found.group("late") != null || found.group("lateName") != null;
    String file = group(found, "file");
    if (found.group("anonymous") == null) {
      String number = found.group("number");
      String student = "canvas " + number;
      return new ExportName(student, found.group("name"), number, "", file, isReceipt, isLate);
    }
    String code = found.group("code");
    String student = "canvas " + code.replaceAll("[A-Z]", "^$0"); // x2Ya9 is not x2ya9
    return new ExportName(student, "anon", code, "", file, isReceipt, isLate);
  }

  private static String group(Matcher found, String group) {
    return Optional.ofNullable(found.group(group)).orElse("");
  }

  /**
   * Whether the names of a class can be those of Canvas, which gives each upload its own number.
   * Other names can look alike, such as {@code ada_1234567_20261102_lab4.zip}.
   */
  static boolean areCanvas(List<String> names) {
    List<String> uploads =
        names.stream()
            .map(CANVAS::matcher)
            .filter(Matcher::matches)
            .flatMap(match -> Stream.ofNullable(match.group("upload")))
            .toList();
    return uploads.stream().distinct().count() == uploads.size();
  }
}
