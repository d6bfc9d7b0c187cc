package labkit.grader.submissions;

import java.util.List;

/** The check of a submission's bytecode. Any refusal (a broken rule) keeps it from running. */
record VerifierResult(List<String> refusals, List<String> notes) {

  static VerifierResult refused(String why) {
    return new VerifierResult(List.of(why), List.of());
  }
}
