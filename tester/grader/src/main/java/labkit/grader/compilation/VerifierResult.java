package labkit.grader.compilation;

import java.util.List;

/**
 * The result of checking a submission's bytecode. Any refusal (a broken rule) keeps it from
 * running; notes are only warnings.
 */
record VerifierResult(List<String> refusals, List<String> notes) {

  static VerifierResult refused(String why) {
    return new VerifierResult(List.of(why), List.of());
  }
}
