package labkit.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import labkit.verdict.ReplayLine;
import labkit.verdict.Task;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.SimulationSetup;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class WorkerHolderTest {

  /** Plays a worker that reports its tests and exits when it gets a task. */
  private static final String SCRIPT =
      "read token; read setup; echo \"$token\"'{\"tests\":[{\"name\":\"TestX\"}]}'; read task";

  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final List<Process> processes = new ArrayList<>();
  @AutoClose private final WorkerHolder holder = new WorkerHolder();

  private Worker start() throws Worker.NotStartedException {
    processes.add(Worker.startProcess(List.of("sh", "-c", SCRIPT)));
    WorkerSetup setup = WorkerSetup.forSweep("some.Tests", SimulationSetup.defaults(LIMIT));
    return new Worker(processes.getLast(), setup, new Worker.Listener() {}, LIMIT);
  }

  @Test
  void keepsAWorkerUntilItHasEnded() throws Exception {
    Worker first = holder.ensure(this::start);
    assertThat(holder.ensure(this::start)).isSameAs(first);

    first.run(new Task(1, "TestX", 1, ReplayLine.of("rsm1", "TestX")));

    assertThat(holder.ensure(this::start)).isNotSameAs(first);
  }

  @Test
  void endsTheWorkerThatItReplaces() throws Exception {
    holder.ensure(this::start);
    Worker second = start();

    holder.hold(second, second::close);

    assertThat(processes.getFirst().onExit()).succeedsWithin(LIMIT);
    assertThat(holder.current()).containsSame(second);
  }

  @Test
  void endsAWorkerThatWasStartingWhenItWasClosed() throws Exception {

    holder.ensure(() -> {
      holder.close();
      return start();
    });

    assertThat(processes.getFirst().onExit()).succeedsWithin(LIMIT);
    assertThat(holder.current()).isEmpty();
  }
}
