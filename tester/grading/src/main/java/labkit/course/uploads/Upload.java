package labkit.course.uploads;

import java.io.IOException;
import java.io.InputStream;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.TextFile;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.submissions.Lms;
import org.apache.commons.lang3.StringUtils;

/**
 * A file or folder of an export, with its parsed name.
 *
 * @param rawName before Unicode normalization
 * @param listedStudents its authors according to Gradescope's metadata; otherwise empty
 */
public record Upload(SubmissionEntry entry, LmsFileName rawName, List<Student> listedStudents) {

  private static final Pattern GRADESCOPE_FOLDER = Pattern.compile("submission_(\\d+)");

  /** A Blackboard receipt starts with {@code Name: Jo Doe (jdoe)}, in the course's language. */
  private static final Pattern RECEIPT_USERNAME = Pattern.compile(".*\\(([^()]+)\\)\\s*");

  private static final Pattern WRITE_UP =
      Pattern.compile("(?is).*\\.(?:pdf|docx?|odt|md|txt|png|jpe?g)");

  private static final int MAX_RECEIPT_BYTES = 1_000;
  private static final int MAX_DIGITS = 20;

  public static Upload of(SubmissionEntry entry, Map<String, List<Student>> gradescopeAuthors) {
    List<Student> group = gradescopeAuthors.get(entry.name());
    Matcher folder = GRADESCOPE_FOLDER.matcher(entry.name());
    if (group != null && folder.matches()) {
      String names = group.stream().map(Student::name).collect(Collectors.joining(", "));
      String attempt = StringUtils.leftPad(folder.group(1), MAX_DIGITS, '0');
      return new Upload(
          entry,
          LmsFileName.of(Lms.GRADESCOPE, entry.name(), names, folder.group(1), attempt),
          group);
    }
    return LmsFileName.parse(entry.name())
        .map(name -> new Upload(entry, name, List.of()))
        .orElseGet(() -> plain(entry));
  }

  public static boolean isGradescopeFolder(String name) {
    return GRADESCOPE_FOLDER.matcher(name).matches();
  }

  /** Takes the entry's whole name for the student's. */
  public static Upload plain(SubmissionEntry entry) {
    String name = entry.nameWithoutArchiveExtension();
    return new Upload(entry, LmsFileName.of(Lms.NONE, name, name, "", ""), List.of());
  }

  public LmsFileName name() {
    return rawName.normalized();
  }

  /**
   * What the LMS keeps when the ID changes, as it does if Moodle reveals anonymous students or a
   * student resubmits on Gradescope. Empty if there is no such thing.
   */
  public String account() {
    return switch (rawName.lms()) {
      case MOODLE ->
          rawName.number().isEmpty() ? name().studentKey() : "moodle " + name().qualifiedNumber();
      case BLACKBOARD -> "blackboard " + name().studentKey();
      case GRADESCOPE ->
          listedStudents.stream().allMatch(Student::isIdentified)
              ? listedStudents.stream()
                  .map(student -> student.number() + "/" + student.email())
                  .sorted()
                  .collect(Collectors.joining(" ", "gradescope ", ""))
              : "";
      case CANVAS, BRIGHTSPACE, NONE -> "";
    };
  }

  /** The username in a Blackboard receipt, if it agrees with the receipt's file name. */
  Optional<String> receiptUsername() {
    if (rawName.lms() != Lms.BLACKBOARD || !rawName.isReceipt() || entry.isFolder()) {
      return Optional.empty();
    }
    try (InputStream in = entry.bytes().get()) {
      // The limit may fall inside a character, and only the username matters.
      return TextFile.decodeReplacing(in.readNBytes(MAX_RECEIPT_BYTES), '\uFFFD')
          .lines()
          .findFirst()
          .map(RECEIPT_USERNAME::matcher)
          .filter(Matcher::matches)
          .map(line -> Normalizer.normalize(line.group(1), Normalizer.Form.NFC))
          .filter(user -> name().studentKey().endsWith("_" + user));
    } catch (IOException _) {
      return Optional.empty(); // the file name still identifies the student
    }
  }

  /**
   * Whether the student uploaded this file, even if it is only a write-up. The LMS's receipts and
   * text entries do not count.
   */
  public boolean isStudentFile() {
    boolean mayHoldCode =
        entry.isSubmission()
            || path().endsWith(".jar")
            || SubmissionContent.isMisnamedSource(path());
    return !rawName.isReceipt() && (mayHoldCode || !rawName.file().isEmpty());
  }

  boolean isWriteUp() {
    return !entry.isFolderOrArchive()
        && WRITE_UP.matcher(path()).matches()
        && !SubmissionContent.isMisnamedSource(path());
  }

  /** The name that the student gave the file. */
  String path() {
    return rawName.file().isEmpty() ? entry.name() : rawName.file();
  }
}
