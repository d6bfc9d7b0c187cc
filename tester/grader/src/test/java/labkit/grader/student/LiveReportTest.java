package labkit.grader.student;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import labkit.ProjectLayout;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.Scorer;
import labkit.grader.grades.TestList;
import labkit.runner.ProgressLine;
import org.junit.jupiter.api.Test;

class LiveReportTest {

  private static final CompletedRun SUSPECT = RunFixtures.passed("TestBasic4A", 2);

  private final List<String> printed = new ArrayList<>();
  private final RunJournal journal = new RunJournal();

  @Test
  void saysThatTheFailedSeedPassesBeforeTryingTheOthers() throws IOException {
    LiveReport live = after(SUSPECT.key());

    finish(live, SUSPECT);
    finish(live, RunFixtures.passed("TestBasic4A", 1));

    assertThat(printed)
        .containsExactly(
            "TestBasic4A now passes with seed 2, which failed last time. Trying its other seeds.",
            "TestBasic4A now passes.");
  }

  @Test
  void saysSoOnlyOnceIfADeterminismCheckComesBetween() throws IOException {
    LiveReport live = after(SUSPECT.key());

    live.reportCleared(new RunKey("TestBasic4A", RaftImplementation.OWN, 1));
    assertThat(printed).isEmpty();
    live.reportCleared(SUSPECT.key());
    finish(live, SUSPECT);

    assertThat(printed)
        .containsExactly(
            "TestBasic4A now passes with seed 2, which failed last time. Checking it further.");
  }

  @Test
  void saysThatTheFailedScenarioPassesBeforeExploringTheOthers() throws IOException {
    RunKey exploration = new RunKey("TestExploreCalls4A", RaftImplementation.OWN, 1);

    after(exploration).reportCleared(exploration);

    assertThat(printed)
        .containsExactly(
            "TestExploreCalls4A now passes the scenario that failed last time. Trying its others.");
  }

  private LiveReport after(RunKey lastFailure) throws IOException {
    PartSelection all = PartSelection.of(SampleHandout.PLAN, Pattern.compile(""));
    RunCache unused = new RunCache(Path.of(""), new RunCacheTest.Lines("", true), List.of());
    return new LiveReport(
        new PartByPart(all, List.of(lastFailure), /* stopsEarly= */ true),
        new FailureLines(SampleHandout.replays(), unused),
        _ -> true,
        ProgressLine.onStderr(/* isTerminal= */ false),
        printed::add);
  }

  private void finish(LiveReport live, CompletedRun run) throws IOException {
    journal.add(run);
    Scorer scorer =
        new Scorer(SampleHandout.PLAN, TestList.read(ProjectLayout.CURRENT), "kit", "key");
    live.reportOnLastFailure(Optional.of(run), PartProgress.of(scorer, journal));
  }
}
