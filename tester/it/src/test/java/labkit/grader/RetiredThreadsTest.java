package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.engine.MemoryBudget;
import labkit.engine.Pool;
import labkit.engine.Reply;
import labkit.engine.Runner;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.submissions.Submission;
import labkit.sandbox.Isolation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runs that a pool's retired threads give up are made by the others. */
@Tag("long") // opening the kit may compile the labs' tests
class RetiredThreadsTest {

  private static final String PLAN =
      """
      {"name": "plan", "raft": "own", "isolation": "none", "parts": [{"name": "3A", "tests": [
        {"name": "TestInitialElection3A", "points": 1, "seeds": 30},
        {"name": "TestReElection3A", "points": 1, "seeds": 30}]}]}
      """;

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

    MemoryBudget memory = MemoryBudget.forOwnCode(8192, RunLimits.DEFAULT.heapMb());
    Pool pool = new Pool(memory, () -> new Runner(machine, memory, Isolation.NONE), errors::add);
    Pool.Job prepare =
        runner -> {
          grader.prepare(runner.sandbox());
          pool.add(grader.runs(), _ -> {});
        };
    pool.run(List.of(prepare), 8);

    assertThat(memory.maxThreads()).isLessThan(8);

    assertThat(errors).isEmpty();
    assertThat(grader.runs().progress().getFirst().tests())
        .flatMap(test -> test.runs())
        .hasSize(60)
        .allMatch(run -> run.hasPassed());
    assertThat(machine.runningWorkers()).isZero();
  }
}
