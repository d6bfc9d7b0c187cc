package labkit.course.gradebook;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import labkit.grader.grades.PlainText;

/** What the instructor should check before importing, followed by what was written. */
public final class GradebookFindings {

  private static final int MAX_LINE_LENGTH = 400;

  public enum Kind {
    NO_SUBMISSION("Students without a matching submission"),
    NO_STUDENT("Submissions without a student"),
    NOT_FILLED_IN("Grades that need your attention and were not filled in"),
    UNCERTAIN("Check these before you import the grades"),
    MANUAL_FEEDBACK("Feedback that the LMS's bulk upload cannot deliver"),
    UNUSED_EDIT("Files whose edits are not included; record them with build/grade decide"),
    CHANGED("Existing grades that will change");

    private final String heading;

    Kind(String heading) {
      this.heading = heading;
    }
  }

  private final Map<Kind, List<String>> linesByKind = new EnumMap<>(Kind.class);
  private final List<String> summary = new ArrayList<>();

  GradebookFindings() {}

  void add(Kind kind, String line) {
    linesByKind
        .computeIfAbsent(kind, _ -> new ArrayList<>())
        .add(PlainText.sanitizeLine(line, MAX_LINE_LENGTH));
  }

  void addSummary(String line) {
    summary.add(line);
  }

  public List<String> lines(Kind kind) {
    return linesByKind.getOrDefault(kind, List.of());
  }

  /**
   * Whether every student gets a grade and feedback, every submission was used, and nothing is in
   * doubt.
   */
  public boolean isComplete() {
    return linesByKind.keySet().stream().allMatch(Kind.CHANGED::equals);
  }

  public String text() {
    StringBuilder text = new StringBuilder();
    linesByKind.forEach((kind, lines) -> {
      text.append("%s (%d):\n".formatted(kind.heading, lines.size()));
      lines.forEach(line -> text.append("  ").append(line).append('\n'));
      text.append('\n');
    });
    summary.forEach(line -> text.append(line).append('\n'));
    return text.toString();
  }
}
