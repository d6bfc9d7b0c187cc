package labkit.grader.submissions;

import java.util.List;

/** What the verifier says of a submission's classes; without refusals they may run. */
record Verified(List<String> refusals, List<String> notes) {

  static Verified refused(String why) {
    return new Verified(List.of(why), List.of());
  }
}
