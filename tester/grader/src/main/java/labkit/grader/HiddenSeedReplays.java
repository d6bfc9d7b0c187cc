package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import labkit.ProjectLayout;
import labkit.grader.grades.ClassResults;
import labkit.grader.grades.JsonFile.BrokenFileException;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.ReplaysFile.Replay;
import labkit.grader.grades.ReplaysFile.SeedSource;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.TestResult.FailureGroup;
import labkit.runner.UsageException;

/** Builds commands that replay graded runs, whose seeds are derived from a secret key. */
record HiddenSeedReplays(ResultsFolder resultsFolder, Plan plan, TestList testList, SeedKey key) {

  /** Opens a results folder, and checks that it was graded with this key. */
  static HiddenSeedReplays open(ProjectLayout project, Path path, Path keyFile) throws IOException {
    ResultsFolder resultsFolder = ResultsFolder.open(path);
    if (Files.notExists(keyFile)) { // readOrCreate() would make a new key, which cannot match
      throw new UsageException(
          "key file %s not found; check the path after --key".formatted(keyFile));
    }
    SeedKey key = SeedKey.readOrCreate(keyFile);
    if (!resultsFolder.readMetadata().keyHash().equals(key.hash())) {
      throw new UsageException(
          "%s was graded with a different key; pass the original key file with --key"
              .formatted(path));
    }
    TestList testList = TestList.read(project);
    return new HiddenSeedReplays(resultsFolder, resultsFolder.readPlan(testList), testList, key);
  }

  /** The command that reruns a submission on one of a test's seeds, which are numbered from 1. */
  String command(String submissionId, String test, int seedNumber) {
    Path source = resultsFolder.submissionFolder(submissionId).resolve("src");
    if (!Files.isDirectory(source)) {
      throw new UsageException(
          "submission %s not found in %s".formatted(submissionId, resultsFolder.path()));
    }
    int seeds =
        plan.test(test)
            .orElseThrow(() -> new UsageException("the plan has no test " + test))
            .seeds();
    if (seedNumber < 1 || seedNumber > seeds) {
      throw new UsageException(
          "the seed number for %s must be between 1 and %d, not %d"
              .formatted(test, seeds, seedNumber));
    }
    boolean usesKitRaft = plan.rafts(testList.lab(test)).getFirst() == RaftImplementation.GIVEN;
    return commandWithSeed(
        "SOLUTION=" + source + (usesKitRaft ? " RAFT=src/main/java " : " "), test, seedNumber);
  }

  private String commandWithSeed(String variables, String test, int seedNumber) {
    return testList.replayCommand(variables, test, key.seed(plan.name(), test, seedNumber));
  }

  /** Adds a replay command for each group of failures, and returns the number of submissions. */
  int reveal() throws IOException {
    new EditGuard(resultsFolder).checkReportsAnd(List.of());
    ClassResults all = ClassResults.read(resultsFolder.path());
    for (SubmissionResult result : all.results()) {
      List<Replay> replays = new ArrayList<>();
      for (TestResult test : result.tests()) {
        for (FailureGroup failure : test.failures()) {
          String command = commandWithSeed("", test.name(), failure.run());
          replays.add(new Replay(test.name(), failure.run(), SeedSource.REVEALED, command));
        }
      }
      replays.addAll(publicReplays(all.folder(result), result));
      new ReplaysFile(result.submissionHash(), replays).write(all.folder(result));
    }
    resultsFolder.writeReports(testList); // adds the commands to the feedback pages
    return all.results().size();
  }

  private static List<Replay> publicReplays(Path folder, SubmissionResult result)
      throws IOException {
    try {
      return ReplaysFile.read(folder, result).withoutRevealed().replays();
    } catch (BrokenFileException _) {
      return List.of(); // grading again repeats the search
    }
  }
}
