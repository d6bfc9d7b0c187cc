package labkit.grader.submissions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.SourceText;
import labkit.grader.marks.StudentsFile.Student;

/** Parses the file in a Gradescope export that lists each submission's students. */
final class GradescopeStudents {

  static final String FILE = "submission_metadata.yml";

  private static final Pattern FOLDER = Pattern.compile("(\\S.*?):\\s*");
  private static final Pattern STUDENT_FIELD =
      Pattern.compile("\\s+(?<first>- )?:?(?<name>name|sid|email):\\s*(?<value>.*?)\\s*");

  /**
   * A top-level field of a submission. Only the field {@code submitters} matters; others also
   * contain names, of graders and past submitters.
   */
  private static final Pattern SUBMISSION_FIELD = Pattern.compile("  :?[a-z_]+:.*");

  /** A character's code in four or two hexadecimal digits, or any other escaped character. */
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:u([0-9A-Fa-f]{4})|x([0-9A-Fa-f]{2})|(.))");

  private GradescopeStudents() {}

  /** Returns the students by the name of their submission's folder. */
  static Map<String, List<Student>> parse(byte[] file) {
    Map<String, List<Student>> byFolder = new LinkedHashMap<>();
    List<Student> students = new ArrayList<>();
    boolean inSubmitters = false;
    for (String line : SourceText.of(file).text().lines().toList()) {
      Matcher matcher = FOLDER.matcher(line);
      if (matcher.matches()) {
        students = new ArrayList<>();
        byFolder.put(matcher.group(1), students);
        continue;
      }
      if (SUBMISSION_FIELD.matcher(line).matches()) {
        inSubmitters = line.contains("submitters:");
      }
      matcher = STUDENT_FIELD.matcher(line);
      if (inSubmitters && matcher.matches()) {
        // A leading dash starts a new student. Other lines add a field to the last student.
        Student current =
            matcher.group("first") == null && !students.isEmpty()
                ? students.removeLast()
                : new Student("", "", "");
        students.add(withField(current, matcher.group("name"), unquote(matcher.group("value"))));
      }
    }
    byFolder.values().removeIf(List::isEmpty);
    return byFolder;
  }

  private static Student withField(Student student, String field, String value) {
    return switch (field) {
      case "name" -> new Student(value, student.number(), student.email());
      case "sid" -> new Student(student.name(), value, student.email());
      default -> new Student(student.name(), student.number(), value);
    };
  }

  /** Undoes YAML's quoting and hexadecimal escapes. Other escapes only lose their backslash. */
  private static String unquote(String value) {
    if (value.startsWith("'") && value.endsWith("'") && value.length() > 1) {
      return value.substring(1, value.length() - 1).replace("''", "'");
    }
    if (!value.startsWith("\"") || !value.endsWith("\"") || value.length() < 2) {
      return value;
    }
    return ESCAPE
        .matcher(value.substring(1, value.length() - 1))
        .replaceAll(matcher -> {
          String code = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
          return Matcher.quoteReplacement(
              code == null
                  ? String.valueOf(matcher.group(3))
                  : Character.toString(Integer.parseInt(code, 16)));
        });
  }
}
