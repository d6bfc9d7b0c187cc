package labkit.grader.grades;

import java.io.IOException;
import java.util.List;
import labkit.ProjectLayout;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.Plan.StopRules;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.sandbox.Isolation;

/** Scores runs that are written as a letter each: P passed, F failed, - did not apply. */
public final class RunOutcomes {

  public static final String REASON = "S2 never became leader";

  private final RunJournal journal = new RunJournal();

  /** A test worth 2 points, with these runs on the submission's own Raft. */
  public PlannedTest test(String name, String runs) {
    add(RaftImplementation.OWN, name, runs);
    return new PlannedTest(name, 2, runs.length(), 0);
  }

  public PlannedTest testAfter(String part, String name, String runs) {
    add(RaftImplementation.OWN, name, runs);
    return new PlannedTest(name, 2, runs.length(), 0, part);
  }

  public void add(RaftImplementation raft, String test, String runs) {
    for (int seedIndex = 1; seedIndex <= runs.length(); seedIndex++) {
      StoredRun run =
          switch (runs.charAt(seedIndex - 1)) {
            case 'P' -> RunFixtures.passed(test, seedIndex);
            case 'F' -> RunFixtures.failed(test, seedIndex, "two leaders");
            default -> RunFixtures.doesNotApply(test, seedIndex, REASON);
          };
      journal.add(RunFixtures.onRaft(raft, run));
    }
  }

  public void add(StoredRun run) {
    journal.add(run);
  }

  public static LabPart part(String name, PlannedTest... tests) {
    return new LabPart(name, List.of(), 0.9, List.of(tests));
  }

  /** A plan that stops a test if its first three runs fail. */
  public static Plan plan(RaftSetting raft, LabPart... parts) {
    return new Plan(
            "plan",
            raft,
            Isolation.BOX,
            AuditMode.NONE,
            RunLimits.DEFAULT,
            new StopRules(3, 3),
            List.of(parts))
        .forTheseTests();
  }

  public SubmissionResult score(LabPart... parts) throws IOException {
    return score(plan(RaftSetting.OWN, parts));
  }

  public SubmissionResult score(Plan plan) throws IOException {
    IntakeFile intake =
        new IntakeFile("ada", "class/ada", "files", "kit", Status.GRADED, List.of(), null);
    return new Scorer(plan, TestList.read(ProjectLayout.CURRENT), "kit", "key", null)
        .score(intake, journal);
  }
}
