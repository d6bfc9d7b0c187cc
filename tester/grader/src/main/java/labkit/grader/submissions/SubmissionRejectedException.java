package labkit.grader.submissions;

import java.io.IOException;

/** A submission is refused. The message completes a sentence that starts "the submission". */
final class SubmissionRejectedException extends IOException {

  private static final long serialVersionUID = 1;

  SubmissionRejectedException(String message) {
    super(message);
  }
}
