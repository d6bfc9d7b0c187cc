package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.UsageException;
import labkit.course.results.ClassResults;
import labkit.course.results.Grades;
import labkit.grader.Assignment;
import labkit.grader.ResultCalculator;
import labkit.grader.ResultsFolder;
import labkit.grader.SeedKey;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.JsonFile.BrokenFileException;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.ReplaysFile.Replay;
import labkit.grader.grades.ReplaysFile.SeedSource;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.TestResult.FailureGroup;

/** Builds commands that replay graded runs, whose seeds are derived from a secret key. */
record HiddenSeedReplays(Assignment assignment, Grades grades, SeedKey key) {

  /** Throws unless the assignment has the key that it was graded with. */
  static HiddenSeedReplays of(OpenAssignment open) throws IOException {
    Assignment assignment = open.assignment();
    Grades grades = open.grades().requireComputable();
    if (Files.notExists(assignment.keyFile())) {
      throw new UsageException(
          "the key %s is missing; restore it, or name it with --key"
              .formatted(assignment.keyFile()));
    }
    return new HiddenSeedReplays(
        assignment, grades, assignment.openKey().withRounds(grades.calculator().rounds()));
  }

  private ResultCalculator stored() {
    return grades.calculator();
  }

  /**
   * The variable, if one is needed, with which a student runs Lab 4 on the kit's Raft. Empty if the
   * student cannot, because that Raft is not in the handout.
   */
  static Optional<String> kitRaftVariable(Plan plan, Path submissionFolder) {
    if (!new StoredCode(submissionFolder).hasOwnRaft()) {
      return Optional.of("");
    }
    return Optional.of("RAFT=lib/raft.jar").filter(_ -> plan.givenPackages().contains("raft"));
  }

  /** What it takes to repeat a graded run. */
  record GradedRun(long seed, RaftImplementation raft, String hashVariable) {}

  /** Finds a submission's run on one of a test's seeds, which are numbered from 1. */
  GradedRun find(String submissionId, String test, int seedNumber) throws IOException {
    int seeds =
        grades
            .plan()
            .test(test)
            .orElseThrow(() -> new UsageException("the plan has no test " + test))
            .seeds();
    if (seedNumber < 1 || seedNumber > seeds) {
      throw new UsageException(
          "the seed number for %s must be between 1 and %d, not %d"
              .formatted(test, seeds, seedNumber));
    }
    IntakeFile intake = grades.undecided(submissionId).intake();
    if (intake.isPending()) {
      throw new UsageException(
          "the upload or the plan has changed since %s was graded; finish grading first"
              .formatted(submissionId));
    }
    String hash = intake.submissionHash();
    return gradedRun(hash, test, seedNumber, stored().journal(submissionId, hash));
  }

  private RaftImplementation countedRaft(String test, RunJournal journal) {
    return grades.plan().parts().stream()
        .flatMap(part ->
            part.tests().stream()
                .filter(planned -> planned.name().equals(test))
                .map(planned -> stored().scorerFor("").countedRaft(part, planned, journal)))
        .findFirst()
        .orElse(RaftImplementation.OWN);
  }

  private GradedRun gradedRun(
      String submissionHash, String test, int seedNumber, RunJournal journal) {
    RaftImplementation raft = countedRaft(test, journal);
    return new GradedRun(
        key.forSubmission(submissionHash).seed(grades.plan().name(), test, seedNumber),
        raft,
        journal.find(new RunKey(test, raft, seedNumber)).map(StoredRun::hashVariable).orElse(""));
  }

  /**
   * Adds a replay command for each group of failures, and returns the number of submissions. Call
   * it with the folder's lock.
   */
  int reveal() throws IOException {
    ResultsFolder results = grades.folder();
    for (String id : results.ids()) {
      results.requireSupportedRuns(id);
    }
    new EditGuard(results).checkReportsAnd(List.of());
    new ClassOutputs(results).hideFromGit(results.ids());
    ClassResults all = grades.current();
    assignment.retireSeeds();
    Set<String> withheld = grades.testList().withheldBy(grades.plan().adaptations());
    for (SubmissionResult result : all.results()) {
      List<Replay> replays = new ArrayList<>(revealedReplays(all.folder(result), result));
      replays.addAll(publicReplays(all.folder(result), result));
      replays.removeIf(replay -> withheld.contains(replay.test()));
      new ReplaysFile(result.submissionHash(), replays).write(all.folder(result));
    }
    new ClassOutputs(results)
        .writeReports(all, grades.testList()); // adds the commands to the feedback pages
    return all.results().size();
  }

  /** Leaves out the runs that a student could not repeat. */
  private List<Replay> revealedReplays(Path folder, SubmissionResult result) throws IOException {
    RunJournal journal = stored().journal(result.id(), result.submissionHash());
    List<Replay> replays = new ArrayList<>();
    for (TestResult test : result.tests()) {
      Optional<String> variables =
          countedRaft(test.name(), journal) == RaftImplementation.GIVEN
              ? kitRaftVariable(grades.plan(), folder)
              : Optional.of("");
      for (FailureGroup failure : test.failures()) {
        GradedRun run = gradedRun(result.submissionHash(), test.name(), failure.run(), journal);
        TestList tests = grades.testList();
        variables
            .map(it ->
                tests
                    .replayLine(test.name())
                    .with(it, run.hashVariable())
                    .forSimulation(run.seed()))
            .map(command -> new Replay(test.name(), failure.run(), SeedSource.REVEALED, command))
            .ifPresent(replays::add);
      }
    }
    return replays;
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
