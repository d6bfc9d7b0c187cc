package labkit.course.intake;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.grader.grades.GradedCommit;
import labkit.grader.submissions.Fate;
import labkit.grader.submissions.Submission;

/**
 * What all of a student's uploads and commits amount to.
 *
 * @param fates what became of each uploaded source file
 * @param messages for the instructor who has just supplied the last batch
 * @param hasRejectedUploads whether that batch had an upload that is not for this assignment
 */
public record Reading(
    Submission submission,
    Optional<GradedCommit> commit,
    Map<String, Fate> fates,
    List<String> messages,
    boolean hasRejectedUploads) {

  static Reading of(Submission submission, Optional<GradedCommit> commit) {
    return new Reading(submission, commit, Map.of(), List.of(), /* hasRejectedUploads= */ false);
  }

  Reading with(Submission changed) {
    return new Reading(changed, commit, fates, messages, hasRejectedUploads);
  }
}
