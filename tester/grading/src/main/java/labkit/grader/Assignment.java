package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.UsageException;
import labkit.grader.grades.AssignmentFile;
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
    Set<String> used = results.keyHashes();
    if (!used.isEmpty() && !used.contains(key.hash())) {
      throw new UsageException(
          "%s was graded with a different key than %s; restore the original, or name it with --key"
              .formatted(results.path(), keyFile));
    }
    return key;
  }

  private void requireNoGrades(ResultsFolder folder) throws IOException {
    if (!folder.keyHashes().isEmpty()) {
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

  /** Identifies the key, unless its file is missing. */
  public Optional<String> findKeyHash() throws IOException {
    return Files.isReadable(keyFile) ? Optional.of(SeedKey.read(keyFile).hash()) : Optional.empty();
  }
}
