package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import labkit.ProjectLayout;
import labkit.events.WorkDone;
import labkit.grader.marks.CompletedRun;
import labkit.grader.marks.CompletedRun.RunKey;
import labkit.grader.marks.Isolation;
import labkit.grader.marks.Plan.RaftImplementation;
import labkit.grader.marks.RunFixtures;
import labkit.grader.marks.TestList;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.TaskResult.Details;
import labkit.runner.workers.TaskResult.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a worker's result becomes a graded run. A pass without RPCs has tested nothing. */
class RunResultConverterTest {

  @ParameterizedTest
  @CsvSource({
    "TestReliableBasic, 4, 4, true",
    "TestReliableBasic, 0, 0, false",
    "TestReliableBasic, 3, 4, false",
    "TestBasic4B, 3, 4, false",
    "TestBasic4A, 3, 4, true",
    "TestBasic4A, 0, 4, false"
  })
  void passesOnlyWithRpcs(String test, long rpcs, long operations, boolean hasPassed)
      throws IOException {
    TaskResult result =
        new TaskResult(
            1,
            Kind.PASSED,
            null,
            null,
            0,
            null,
            List.of(),
            new WorkDone(rpcs, operations),
            new Details(List.of(), null, List.of(), List.of(), false));
    RunKey key = new RunKey(test, RaftImplementation.OWN, 1);
    RunResultConverter results =
        new RunResultConverter(
            RunFixtures.IDENTITY,
            Isolation.NONE,
            TestList.read(ProjectLayout.CURRENT).lab(test),
            key);

    assertThat(results.convert(result, Duration.ZERO).hasPassed()).isEqualTo(hasPassed);
  }

  @ParameterizedTest
  @CsvSource({
    "TestScriptLateVote3C, SKIPPED, DOES_NOT_APPLY, other names",
    "TestContractVersions4C, SKIPPED, DOES_NOT_APPLY, other names",
    "TestTortureVotes, SKIPPED, DOES_NOT_APPLY, other names",
    "TestBasic4A, FAILED, SKIPPED, skipped: other names"
  })
  void onlyScriptContractAndTortureTestsMayBeSkipped(
      String test, CompletedRun.Outcome outcome, String kind, String reason) throws IOException {
    RunKey key = new RunKey(test, RaftImplementation.OWN, 1);
    CompletedRun run =
        new RunResultConverter(
                RunFixtures.IDENTITY,
                Isolation.NONE,
                TestList.read(ProjectLayout.CURRENT).lab(test),
                key)
            .convert(TaskResult.of(1, Kind.SKIPPED, "other names", null, 0), Duration.ZERO);

    assertThat(run.outcome()).isEqualTo(outcome);
    assertThat(run.kind()).isEqualTo(kind);
    assertThat(run.reason()).isEqualTo(reason);
  }
}
