package labkit.grader.submissions;

import java.util.List;

/**
 * Whether a submission's bytecode follows the submission rules. Its classes may run if there are no
 * refusals.
 */
record VerifierResult(List<String> refusals, List<String> notes) {

  static VerifierResult refused(String why) {
    return new VerifierResult(List.of(why), List.of());
  }
}
