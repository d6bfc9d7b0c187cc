package labkit.grader.student;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.grader.GradingSettings;
import labkit.grader.SubmissionRuns;
import labkit.grader.compilation.SubmissionPreparation.Prepared;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.grades.Audits;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Audit;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.runner.CommandResult;

/**
 * What is known about a student's working copy.
 *
 * @param result the points of the parts that are finished or have a failure
 * @param audits the audit of the parts that have passed
 * @param hasAuditBegun false if it is still waiting for a part to pass
 */
record Standing(
    List<PartProgress> parts,
    PartSelection selection,
    SubmissionResult result,
    Audits audits,
    boolean hasAuditBegun,
    Prepared build,
    GradingSettings settings) {

  /** {@code audited} is empty unless the audit has begun. */
  static Standing of(
      SubmissionRuns runs,
      PartSelection selection,
      Prepared build,
      Optional<AuditFile> audited,
      GradingSettings settings)
      throws IOException {
    List<PartProgress> parts = runs.progress();
    Plan decided =
        planOf(settings, parts.stream().filter(it -> it.isFinished() || !it.failures().isEmpty()));
    Plan passed =
        planOf(settings, parts.stream().filter(it -> it.isFinished() && it.failures().isEmpty()));
    SubmissionResult result = runs.scoreSoFar(build.intake(), decided);
    return new Standing(
        parts,
        selection,
        result,
        new Audits(
            passed,
            settings.testList(),
            passed.equals(decided) ? result : runs.scoreSoFar(build.intake(), passed),
            audited.orElse(AuditFile.empty(result, passed))),
        audited.isPresent(),
        build,
        settings);
  }

  static Plan planOf(GradingSettings settings, Stream<PartProgress> parts) {
    List<String> tests =
        parts.flatMap(part -> part.part().tests().stream()).map(PlannedTest::name).toList();
    return settings.plan().keepingTests(tests::contains);
  }

  /** Whether the code compiles and follows the submission policy. */
  boolean isRunnable() {
    return result.status() == Status.GRADED;
  }

  /**
   * Whether the table shows a verdict for the part. Grading ends at the first selected part that
   * fails. How far the later ones had got by then is a matter of chance, so that does not count.
   */
  boolean isGraded(PartProgress part) {
    boolean isBeyondFailure =
        parts.subList(0, parts.indexOf(part)).stream()
            .anyMatch(it -> selection.wasAskedFor(it) && !it.failures().isEmpty());
    return isRunnable() && !isBeyondFailure && (part.isFinished() || !part.failures().isEmpty());
  }

  /** Empty unless they are exact, because a bound would make a good edit look like a bad one. */
  Optional<Double> points(PartProgress part) {
    boolean isExact =
        isGraded(part)
            && part.isFinished()
            && (part.failures().isEmpty() || !dependsOnUnfinishedPart(part));
    return score(part).filter(_ -> isExact).map(PartResult::points);
  }

  /** Empty unless the points of the selected parts are known, up to the first that fails. */
  Optional<Double> totalPoints() {
    if (!isRunnable()) {
      return Optional.of(0.0);
    }
    double total = 0;
    for (PartProgress part : parts.stream().filter(selection::includes).toList()) {
      Optional<Double> points = points(part);
      if (points.isEmpty()) {
        return Optional.empty();
      }
      total += points.get();
      if (selection.wasAskedFor(part) && !part.failures().isEmpty()) {
        break;
      }
    }
    return Optional.of(total);
  }

  /** A failure there can change which of this part's tests count, for better or worse. */
  private boolean dependsOnUnfinishedPart(PartProgress part) {
    List<String> earlier =
        Stream.concat(
                part.part().needs().stream(),
                part.part().tests().stream().flatMap(test -> Stream.ofNullable(test.after())))
            .toList();
    return parts.subList(0, parts.indexOf(part)).stream()
        .filter(it -> earlier.contains(it.part().name()))
        .anyMatch(it -> !it.isFinished() || dependsOnUnfinishedPart(it));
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

  boolean isUndecided(PartProgress part) {
    return result.undecidedRuns().stream().anyMatch(it -> it.part().equals(part.part().name()));
  }

  /** The selected part to work on next, preferably one that was asked for and has a failure. */
  Optional<PartProgress> firstPartNotPassed() {
    return selection
        .firstFailing(parts)
        .or(() ->
            parts.stream().filter(it -> selection.includes(it) && !hasPassed(it)).findFirst());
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

  CommandResult commandResult() {
    if (!hasPassed()) {
      return CommandResult.FAIL;
    }
    return parts.stream().filter(this::isGraded).anyMatch(this::isUndecided)
        ? CommandResult.UNDECIDED
        : CommandResult.PASS;
  }
}
