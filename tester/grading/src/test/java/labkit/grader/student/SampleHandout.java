package labkit.grader.student;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import labkit.ProjectLayout;
import labkit.command.HandoutGrader;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.Plan.StopRules;
import labkit.grader.grades.PublishedTests;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.sandbox.Isolation;
import labkit.verdict.ReplayLine;

/** A handout that grades two tests of Part 4A and one of 4B. */
final class SampleHandout {

  static final Plan PLAN =
      new Plan(
          "plan",
          RaftSetting.OWN,
          Isolation.NONE,
          AuditMode.NONE,
          RunLimits.DEFAULT,
          StopRules.DEFAULT,
          List.of(
              new LabPart(
                  "4A",
                  List.of(),
                  0.9,
                  List.of(
                      new PlannedTest("TestBasic4A", 1, 2, 0),
                      new PlannedTest("TestExploreCalls4A", 1, 1, 0))),
              new LabPart("4B", List.of(), 0.9, List.of(new PlannedTest("TestBasic4B", 1, 2, 0)))));

  private SampleHandout() {}

  static Function<RunKey, ReplayLine> replays() throws IOException {
    return new HandoutCourse(
            Path.of("plan.json"),
            PLAN,
            TestList.read(ProjectLayout.CURRENT),
            new PublishedTests(List.of(), Map.of(), Map.of()))
        .replayLines(
            new HandoutGrader.Request(
                ProjectLayout.CURRENT,
                Path.of("mine"),
                Pattern.compile(""),
                /* jobs= */ 1,
                "./lab",
                "SOLUTION=mine ",
                /* isTerminal= */ false,
                /* isWatching= */ false,
                HandoutGrader.Tools.NONE));
  }
}
