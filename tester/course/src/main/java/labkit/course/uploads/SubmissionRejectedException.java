package labkit.course.uploads;

import java.io.IOException;

/** A submission cannot be graded. The message continues a sentence after "the submission". */
final class SubmissionRejectedException extends IOException {

  private static final long serialVersionUID = 1;

  SubmissionRejectedException(String message) {
    super(message);
  }
}
