package labkit.course.uploads;

import java.io.IOException;
import labkit.grader.submissions.UploadContents;

/** A submission cannot be graded. The message continues a sentence after "the submission". */
final class SubmissionRejectedException extends IOException {

  SubmissionRejectedException(String message) {
    super(message);
  }

  /** The upload exceeds a limit, such as "it has more than 10 entries". */
  static SubmissionRejectedException tooLarge(String limit) {
    return new SubmissionRejectedException(
        UploadContents.TOO_LARGE + limit + "; keep only the source files");
  }
}
