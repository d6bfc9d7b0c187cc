package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import labkit.events.Notice;
import labkit.events.Violation;
import labkit.execution.Failure;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.sandbox.Isolation;
import labkit.verdict.TaskResult;
import labkit.verdict.TaskResult.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a worker's result becomes a graded run. */
class RunResultConverterTest {

  @Test
  void keepsTheWorkersVerdict() throws IOException {
    RunResultConverter converter =
        new RunResultConverter(
            RunFixtures.IDENTITY,
            Isolation.NONE,
            new RunKey("TestBasic4B", RaftImplementation.OWN, 1),
            /* seed= */ 1);
    TaskResult passed = TaskResult.of(1, Kind.PASSED, null, null, 0);
    TaskResult vacuous = passed.failedWith(Failure.of(Failure.Kind.NOTHING_HAPPENED, "no RPCs"));

    assertThat(converter.convert(passed, Duration.ZERO).hasPassed()).isTrue();
    assertThat(converter.convert(vacuous, Duration.ZERO).kind()).isEqualTo("NOTHING_HAPPENED");

    Violation violation = new Violation(0, 0, Violation.Certainty.SURE, "", "lost", "", List.of());
    TaskResult explained =
        passed.failedWith(vacuous.requireFailure().explainedBy(List.of(violation)));
    assertThat(converter.convert(explained, Duration.ZERO).violationKind()).isEqualTo("CUSTOM");
  }

  @ParameterizedTest
  @CsvSource({
    "TestBasic4A, 1f2e3d4c5b, HASH=1f2e3d",
    "TestExploreCalls4A, 1f2e3d4c5b, ''",
    "TestBasic4A, 1;ls, ''"
  })
  void aReplayChecksTheHashOfASingleRun(String test, String hash, String variable) {
    RunKey key = new RunKey(test, RaftImplementation.OWN, 1);
    StoredRun run =
        new StoredRun(
            RunFixtures.IDENTITY,
            key,
            Isolation.NONE,
            StoredRun.Outcome.FAILED,
            "",
            "",
            "",
            null,
            hash,
            0,
            0,
            0,
            0,
            null);

    assertThat(run.hashVariable()).isEqualTo(variable);
  }

  @ParameterizedTest
  @CsvSource({
    "TestScriptLateVote3C, SKIPPED, DOES_NOT_APPLY, other names",
    "TestContractVersions4C, SKIPPED, DOES_NOT_APPLY, other names",
    "TestTortureVotes, SKIPPED, DOES_NOT_APPLY, other names",
    "TestBasic4A, FAILED, SKIPPED, skipped: other names"
  })
  void onlyScriptContractAndTortureTestsMayBeSkipped(
      String test, StoredRun.Outcome outcome, String kind, String reason) throws IOException {
    RunKey key = new RunKey(test, RaftImplementation.OWN, 1);
    StoredRun run =
        new RunResultConverter(RunFixtures.IDENTITY, Isolation.NONE, key, /* seed= */ 1)
            .convert(TaskResult.of(1, Kind.SKIPPED, "other names", null, 0), Duration.ZERO);

    assertThat(run.outcome()).isEqualTo(outcome);
    assertThat(run.kind()).isEqualTo(kind);
    assertThat(run.reason()).isEqualTo(reason);
  }

  @Test
  void hidesASecretSeedThatATestPrints() {
    long seed = 1L << 41;
    RunKey key = new RunKey("TestBasic4B", RaftImplementation.OWN, 1);
    TaskResult failed =
        TaskResult.of(1, Kind.FAILED, null, Failure.of(Failure.Kind.FATAL, "seed " + seed), 0);

    List<Notice> notes = List.of(Notice.note("seed " + seed));
    TaskResult noted =
        new TaskResult(1, Kind.PASSED, null, null, 0, null, notes, failed.work(), failed.details());
    RunResultConverter converter =
        new RunResultConverter(RunFixtures.IDENTITY, Isolation.NONE, key, seed);

    assertThat(converter.convert(failed, Duration.ZERO).reason()).isEqualTo("seed (secret)");
    assertThat(converter.convert(noted, Duration.ZERO).allNotes().getFirst().text())
        .isEqualTo("seed (secret)");
  }
}
