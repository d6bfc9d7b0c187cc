package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.submissions.Submission;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runs that a team's retired threads give up are made by the others. */
@Tag("long") // opening the kit may compile the labs' tests
class RetiredThreadsTest implements WorkerTeam.Listener {

  private static final String PLAN =
      """
      {"name": "plan", "raft": "own", "isolation": "none", "parts": [{"name": "3A", "tests": [
        {"name": "TestInitialElection3A", "points": 1, "seeds": 30},
        {"name": "TestReElection3A", "points": 1, "seeds": 30}]}]}
      """;

  @Override
  public void onShrunk() {}

  @Override
  public void onSlowRun(String test, List<String> note) {}

  @Test
  void everyRunPassesAlthoughTheSystemKillsWorkers(@TempDir Path folder) throws Exception {
    SampleSettings samples = SampleSettings.open();
    Plan plan = samples.plan(PLAN, folder);
    ScriptedMachine machine = new ScriptedMachine();
    AtomicInteger requests = new AtomicInteger();
    machine.replyWith(_ -> requests.incrementAndGet() % 10 == 0 ? Reply.KILLED : Reply.PASS);
    GradingSettings settings = samples.create(plan, folder.resolve("out"), machine);
    Map<String, byte[]> files = Map.of("raft/Raft.java", new byte[0]);
    Submission ada =
        new Submission("ada", "ada", folder, new TreeMap<>(files), List.of(), List.of());
    SubmissionGrader grader =
        new SubmissionGrader(
            settings, ada, Optional.of(RunOrder::mostInformativeFirst), _ -> {}, 8);
    List<Exception> errors = new CopyOnWriteArrayList<>();

    try (WorkerTeam team = new WorkerTeam(new MemoryBudget(8192, RunLimits.DEFAULT), 8, this)) {
      WorkQueue queue = new WorkQueue(() -> settings.newRunner().joining(team), errors::add);
      WorkQueue.Job prepare =
          runner -> {
            grader.prepare(runner.sandbox());
            queue.add(grader.runs(), _ -> {});
          };
      queue.run(List.of(prepare), team.threads());
      assertThat(team.threads()).isLessThan(8);
    }

    assertThat(errors).isEmpty();
    assertThat(grader.runs().progress().getFirst().tests())
        .flatMap(test -> test.runs())
        .hasSize(60)
        .allMatch(run -> run.hasPassed());
    assertThat(machine.runningWorkers()).isZero();
  }
}
