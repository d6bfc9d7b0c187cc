package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.UsageException;
import labkit.grader.grades.AssignmentFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.SeedRounds;
import labkit.grader.grades.SubmissionResult;

/** The files of one assignment, which need not exist yet. {@link Assignments} finds them. */
public record Assignment(Path planFile, Path keyFile, ResultsFolder results) {
  /**
   * Reads the key, or creates one if nobody has been graded yet. Throws if the grades' key is
   * missing or this is another, because new seeds could change them.
   */
  public SeedKey openKey() throws IOException {
    if (Files.notExists(keyFile)) {
      requireNoGrades(results);
      if (keyFile.equals(Assignments.keyBeside(planFile))) {
        // Its other grades need this name back.
        requireNoGrades(Assignments.resultsOf(planFile));
        requireNoGrades(Assignments.rememberedResults(planFile).orElse(results));
      }
    }
    SeedKey key = SeedKey.readOrCreate(keyFile);
    if (results.keyHash().filter(hash -> !hash.equals(key.hash())).isPresent()) {
      throw new UsageException(
          "%s was graded with a different key than %s; restore the original, or name it with --key"
              .formatted(results.path(), keyFile));
    }
    return key;
  }

  private void requireNoGrades(ResultsFolder folder) throws IOException {
    if (folder.keyHash().isPresent()) {
      throw new UsageException(
          "the key %s is missing, and %s was graded with it; restore it, or name it with --key. If it is lost, copy the plan to grading/NAME/plan.json and grade every batch again with --plan NAME, then repeat your decisions"
              .formatted(keyFile, folder.path()));
    }
  }

  /**
   * Records in the results folder where the plan and key are, and returns the key with the rounds
   * of seeds that apply there. Call it with the folder's lock, before adding any upload.
   */
  public SeedKey attach(Assignments course) throws IOException {
    SeedKey key = openKey();
    AssignmentFile stored = AssignmentFile.read(results.path());
    SeedRounds rounds = catchUp(stored.rounds(), key.rounds());
    // The key may be a copy from before a reveal.
    for (ResultsFolder other : course.resultsNear(planFile)) {
      if (other.tryReadMetadata().filter(it -> it.keyHash().equals(key.hash())).isPresent()) {
        rounds = catchUp(rounds, AssignmentFile.read(other.path()).rounds());
      }
    }
    if (Files.isWritable(keyFile)) {
      key.recordRevealed(rounds, keyFile);
    }
    stored.withFiles(results.path(), planFile, keyFile).withRounds(rounds).write(results.path());
    Assignments.remember(this);
    return key.withRounds(rounds);
  }

  private SeedRounds catchUp(SeedRounds own, SeedRounds other) throws IOException {
    int open = own.closed().size();
    return other.closed().size() > open ? own.catchUpWith(other, gradedIn(open)) : own;
  }

  /** The hashes of the submissions whose results say that they got this round's seeds. */
  private List<String> gradedIn(int round) throws IOException {
    return results.storedResults().stream()
        .filter(it ->
            it.keyHash().equals(SeedRounds.keyHashOf(SeedRounds.withoutRound(it.keyHash()), round)))
        .map(SubmissionResult::submissionHash)
        .toList();
  }

  /**
   * Closes the current round of seeds, so that later uploads get new ones. Call it with the
   * folder's lock, before showing a seed to anyone.
   */
  public void retireSeeds() throws IOException {
    SeedKey key = openKey();
    if (key.isPublic()) {
      return;
    }
    AssignmentFile stored = AssignmentFile.read(results.path());
    SeedRounds rounds =
        stored
            .rounds()
            .revealing(
                results.storedResults().stream().map(SubmissionResult::submissionHash).toList());
    key.recordRevealed(rounds, keyFile);
    stored.withRounds(rounds).write(results.path());
  }

  /**
   * Says what to do if the plan and the grader's copy of it differ, since nothing tells which one
   * the grades should follow. A plan with another name has moved on to the next assignment.
   *
   * @throws UsageException if either is not a valid plan
   */
  public Optional<PlanConflict> findPlanConflict() throws IOException {
    if (Files.notExists(planFile)) {
      return Optional.empty();
    }
    Plan plan = PlanFile.readUnchecked(planFile);
    Plan copy = PlanFile.readUnchecked(results.planFile());
    if (plan.equals(copy) || !plan.name().equals(copy.name())) {
      return Optional.empty();
    }
    boolean hasSameTests = plan.writtenFor().isSameAs(copy.writtenFor());
    String message =
        hasSameTests
            ? "%s differs from the grader's copy, %s; copy the one that should count over the other, and grade again"
                .formatted(planFile, results.planFile())
            : "%s is for %s, but the grades in %s come from %s; check that these are the right results"
                .formatted(planFile, plan.writtenFor(), results.path(), copy.writtenFor());
    return Optional.of(new PlanConflict(message, hasSameTests));
  }

  /**
   * A difference between the plan and the grader's copy of it.
   *
   * @param isResolvable false if the plan is for other tests, and so cannot apply to these results
   */
  public record PlanConflict(String message, boolean isResolvable) {}
}
