package labkit.grader.submissions;

import java.io.IOException;

/** Refuses a submission. The message completes a sentence that starts with "the submission". */
final class SubmissionRejectedException extends IOException {

  private static final long serialVersionUID = 1;

  SubmissionRejectedException(String message) {
    super(message);
  }
}
