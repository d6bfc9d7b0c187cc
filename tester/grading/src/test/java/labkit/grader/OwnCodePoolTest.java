package labkit.grader;

import static labkit.engine.Reply.KILLED;
import static labkit.engine.Reply.OUT_OF_MEMORY;
import static labkit.engine.Reply.PASS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.engine.MemoryBudget;
import labkit.engine.Pool;
import labkit.engine.Reply;
import labkit.engine.RunSource;
import labkit.engine.Runner;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.Outcome;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.Isolation;
import labkit.workers.Worker;
import org.apache.commons.lang3.function.Failable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pool that runs the user's own code has as many threads as its workers leave room for. */
@Timeout(60)
class OwnCodePoolTest extends ScriptedRunnerTestBase {

  private final List<String> notes = new CopyOnWriteArrayList<>();
  private final List<StoredRun> finished = new CopyOnWriteArrayList<>();
  private final List<Exception> errors = new CopyOnWriteArrayList<>();

  /** The same run several times. Each thread waits until all have claimed their first. */
  private final class Runs implements RunSource {
    private final int count;
    private final GradedRequest request;
    private final CountDownLatch allStarted;
    private final AtomicInteger unclaimed;

    Runs(int count, GradedRequest request, int threads) {
      this.count = count;
      this.request = request;
      allStarted = new CountDownLatch(threads);
      unclaimed = new AtomicInteger(count);
    }

    @Override
    public Optional<Pool.Job> claimJob() {
      return unclaimed.getAndUpdate(left -> Math.max(0, left - 1)) > 0
          ? Optional.of(this::make)
          : Optional.empty();
    }

    private void make(Runner own) {
      allStarted.countDown();
      Failable.run(allStarted::await);
      try {
        finished.add(request.runOn(own));
      } catch (Pool.RetiredException e) {
        unclaimed.incrementAndGet();
        throw e;
      }
    }

    @Override
    public boolean isDone() {
      return finished.size() == count;
    }
  }

  private Pool newPool(MemoryBudget memory) {
    Pool pool = new Pool(memory, () -> new Runner(machine, memory, Isolation.NONE), errors::add);
    pool.reportRetirementTo(notes::add);
    return pool;
  }

  private MemoryBudget runAll(long totalMb, int threads, int runs) throws InterruptedException {
    MemoryBudget memory = MemoryBudget.forOwnCode(totalMb, LIMITS.heapMb() * 4);
    Pool pool = newPool(memory);
    pool.add(new Runs(runs, checkedRequest(), threads), _ -> {});
    pool.run(List.of(), threads);
    assertThat(machine.runningWorkers()).isZero();
    return memory;
  }

  /** Gives the first request one reply, and all others another. */
  private void replyOnce(Reply first, Reply others) {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    machine.replyWith(_ -> isFirst.getAndSet(false) ? first : others);
  }

  @Test
  void aSmallMachineKeepsItsWarmWorkers() throws Exception {
    runAll(2048, 1, 2);

    assertThat(workersUsed()).containsExactly(1, 2, 2, 1, 2);
  }

  @Test
  void workersThatGrowRetireThreadsAndFailNoRun() throws Exception {
    machine.replyWith(_ -> new Reply.Grows(1000, PASS));

    assertThat(runAll(8192, 8, 40).maxThreads()).isEqualTo(3);

    assertThat(finished).hasSize(40).allMatch(StoredRun::hasPassed);
    assertThat(notes).singleElement().asString().contains("memory is short");
  }

  @Test
  void theLastThreadGoesOnHoweverMuchItsWorkerUses() throws Exception {
    machine.replyWith(_ -> new Reply.Grows(1000, PASS));

    assertThat(runAll(2048, 2, 4).maxThreads()).isOne();

    assertThat(finished).hasSize(4).allMatch(StoredRun::hasPassed);
  }

  @ParameterizedTest
  @CsvSource({"1", "2", "8"})
  void aFullHeapIsTheSolutionsFailureWithAnyNumberOfThreads(int threads) throws Exception {
    machine.replyInTurn(OUT_OF_MEMORY);

    assertThat(runAll(8192, threads, threads).maxThreads()).isLessThan(12);

    assertThat(finished).hasSize(threads).allMatch(run -> run.outcome() == Outcome.CRASHED);
  }

  @Test
  void aKilledWorkerHalvesTheThreadsAndFailsNoRun() throws Exception {
    replyOnce(KILLED, PASS);

    assertThat(runAll(8192, 8, 16).maxThreads()).isEqualTo(4);

    assertThat(finished).hasSize(16).allMatch(StoredRun::hasPassed);
  }

  @Test
  void aJvmThatTheSystemRefusesMemoryGivesNoVerdict() throws Exception {
    machine.replyInTurn(new Reply.Exits(1));

    runAll(8192, 1, 1);

    assertThat(finished).isEmpty();
    assertThat(errors).singleElement().isInstanceOf(InconclusiveException.class);
  }

  @Test
  void theClassGraderDoesNotTakeASubmissionsWordForThat() {
    machine.replyInTurn(new Reply.Exits(1));

    assertThat(run().outcome()).isEqualTo(Outcome.CRASHED);
  }

  @ParameterizedTest
  @CsvSource({"8192, 1, 2", "8192, 2, 2", "768, 1, 1"})
  void slowRunsOnEveryThreadCallForAnother(long totalMb, int threads, int after) throws Exception {
    MemoryBudget memory = MemoryBudget.forOwnCode(totalMb, 1024);
    AtomicInteger started = new AtomicInteger();
    Pool pool =
        new Pool(
            memory,
            () -> {
              started.incrementAndGet();
              return new Runner(machine, memory, Isolation.NONE);
            },
            errors::add);
    Worker.Listener listener =
        new Worker.Listener() {
          @Override
          public void slowRun(Worker.SlowRun run) {
            pool.addThreadIfAllAreSlow();
          }
        };
    machine.replyInTurn(new Reply.IsSlow(PASS));
    CountDownLatch allStarted = new CountDownLatch(threads);
    CountDownLatch done = new CountDownLatch(1);
    List<Pool.Job> jobs = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      boolean isSlow = i == 0;
      jobs.add(own -> {
        allStarted.countDown();
        Failable.run(allStarted::await);
        if (isSlow) {
          own.run(request().request(), listener);
          done.countDown();
        }
        Failable.run(done::await);
      });
    }

    pool.run(jobs, threads);

    assertThat(started).hasValue(after);
  }
}
