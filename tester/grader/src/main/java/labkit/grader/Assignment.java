package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        requireNoGrades(Assignments.resultsOf(planFile)); // they need this name back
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
          "the key %s is missing, and %s was graded with it; restore it, or name it with --key. If it is lost, copy the plan to grading/NAME/plan.json and grade everyone again with --plan NAME"
              .formatted(keyFile, folder.path()));
    }
  }

  /**
   * Records in the results folder where the plan and key are, and returns the key with the rounds
   * of seeds that apply there. Call it with the folder's lock, before adding any upload.
   */
  public SeedKey attach() throws IOException {
    SeedKey key = openKey();
    AssignmentFile stored = AssignmentFile.read(results.path());
    SeedRounds rounds = stored.rounds();
    if (key.rounds().closed().size() > rounds.closed().size()) {
      rounds = rounds.catchUpWith(key.rounds(), gradedIn(rounds.closed().size()));
    }
    stored.withFiles(results.path(), planFile, keyFile).withRounds(rounds).write(results.path());
    Assignments.remember(this);
    return key.withRounds(rounds);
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
}
