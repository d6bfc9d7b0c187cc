package labkit.course.reports;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import labkit.course.results.ClassResults;
import labkit.grader.grades.SubmissionResult;

/** A link from the class report to a feedback page. The href is empty if there is no page. */
public record SubmissionLink(String name, String href) {

  /** Relative to the submission's folder. */
  public static final String FEEDBACK_PAGE = "feedback/index.html";

  static SubmissionLink to(SubmissionResult result, ClassResults all) {
    // An id may contain characters that are special in a URL.
    String folder = URLEncoder.encode(result.id(), StandardCharsets.UTF_8).replace("+", "%20");
    return new SubmissionLink(
        FeedbackText.studentLabel(result, all.readAboutFile(result)),
        "./" + folder + "/" + FEEDBACK_PAGE);
  }

  static SubmissionLink withoutPage(String id) {
    return new SubmissionLink(FeedbackText.sanitizeName(id), "");
  }
}
