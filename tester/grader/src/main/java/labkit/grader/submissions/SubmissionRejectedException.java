package labkit.grader.submissions;

import java.io.IOException;

/** A submission is refused. The message is a sentence without its subject. */
final class SubmissionRejectedException extends IOException {

  private static final long serialVersionUID = 1;

  SubmissionRejectedException(String sentence) {
    super(sentence);
  }
}
