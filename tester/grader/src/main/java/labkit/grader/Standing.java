package labkit.grader;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.Lab;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.grades.Audits;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Audit;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.submissions.KitClasses;

/**
 * What is known about a student's working copy.
 *
 * @param result the points of the parts that have a verdict
 * @param audits the audit of the parts that have had all their runs
 * @param notes the grader's remarks, which do not affect the points
 */
record Standing(
    List<PartProgress> parts,
    PartByPart order,
    SubmissionResult result,
    Audits audits,
    List<String> notes,
    GradingSettings settings) {

  static boolean hasVerdict(PartProgress part) {
    return part.isFinished() || !part.failures().isEmpty();
  }

  /** Whether the code compiles and follows the submission rules. */
  boolean isRunnable() {
    return result.status() == Status.GRADED;
  }

  /** False if a compile error or a missing package keeps only some of the labs from running. */
  boolean isCompiled(Lab lab, RaftImplementation raft) {
    return KitClasses.isCompiled(folder(), raft, lab);
  }

  boolean isCompiled(Lab lab) {
    return settings.plan().rafts(lab).stream().anyMatch(raft -> isCompiled(lab, raft));
  }

  boolean usesOwnRaft() {
    return Files.isDirectory(folder().resolve("src").resolve("raft"));
  }

  private Path folder() {
    return settings.resultsFolder().submissionFolder(result.id());
  }

  Optional<PartResult> score(PartProgress part) {
    return result.parts().stream().filter(it -> it.name().equals(part.part().name())).findFirst();
  }

  /** A part can lose points without a failure, for example if none of its tests applied. */
  boolean hasPassed(PartProgress part) {
    return part.isFinished()
        && part.failures().isEmpty()
        && score(part).filter(it -> it.points() >= it.maxPoints()).isPresent();
  }

  /** Includes a known failure in an earlier part that is not selected this time. */
  Optional<PartProgress> firstPartNotPassed() {
    return parts.subList(0, parts.indexOf(lastSelectedPart()) + 1).stream()
        .filter(part -> !hasPassed(part) && (order.isSelected(part) || !part.failures().isEmpty()))
        .findFirst();
  }

  PartProgress lastSelectedPart() {
    return parts.stream().filter(order::isSelected).toList().getLast();
  }

  Optional<Finding> failedAudit() {
    Audit audit = audits.applyFindingsSoFar().audit();
    return audit.tests().stream().findFirst().flatMap(audits.file()::findingFor);
  }

  boolean hasPassed() {
    return isRunnable()
        && firstPartNotPassed().isEmpty()
        && audits.apply().status() == Status.GRADED;
  }
}
