package labkit.grader;

import static labkit.grader.Reply.KILLED;
import static labkit.grader.Reply.OUT_OF_MEMORY;
import static labkit.grader.Reply.PASS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import labkit.grader.WorkerTeam.RetiredException;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.StoredRun.Outcome;
import labkit.grader.sandbox.InconclusiveException;
import labkit.workers.Jit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One thread plays all of a team's threads, by changing its runner. */
class WorkerTeamTest extends ScriptedRunnerTestBase implements WorkerTeam.Listener {

  private final List<SubmissionRunner> runners = new ArrayList<>();
  private final List<String> events = new ArrayList<>();
  private WorkerTeam team = new WorkerTeam(new MemoryBudget(0, RunLimits.DEFAULT), 1, this);

  @Override
  public void onShrunk() {
    events.add("shrunk");
  }

  @Override
  public void onSlowRun(String test, List<String> note) {
    events.add(test + note + (team.needsAnotherThread() ? " needs a thread" : ""));
  }

  private void startTeam(long totalMb, int wantedThreads) {
    MemoryBudget memory = new MemoryBudget(totalMb, RunLimits.DEFAULT);
    team = new WorkerTeam(memory, wantedThreads, this);
    for (int i = 0; i < team.threads(); i++) {
      runners.add(newRunner(memory).joining(team));
    }
    runner = runners.getFirst();
  }

  /** Has each thread try a run, and returns how many are left. */
  private int runOnEachThread() throws Exception {
    for (SubmissionRunner each : List.copyOf(runners)) {
      runner = each;
      try {
        assertThat(runChecked().hasPassed()).isTrue();
      } catch (RetiredException _) {
        each.close();
        runners.remove(each);
      }
    }
    return runners.size();
  }

  @AfterEach
  void closeTeam() throws IOException {
    for (SubmissionRunner each : runners) {
      each.close();
    }
    team.close();
    assertThat(machine.runningWorkers()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"8192, 8, 8", "8192, 3, 3", "4096, 8, 6", "2048, 8, 3", "2048, 2, 2", "768, 8, 1"})
  void startsWithAsManyThreadsAsTypicalWorkersAllow(long totalMb, int wanted, int threads) {
    startTeam(totalMb, wanted);

    assertThat(team.threads()).isEqualTo(threads);
  }

  @Test
  void threadsShareACheckWorker() throws Exception {
    startTeam(8192, 3);

    assertThat(runOnEachThread()).isEqualTo(3);
    assertThat(workersUsed()).containsExactly(1, 2, 3, 2, 4, 2);
  }

  @Test
  void aThreadThatStartsToOptimizeTakesTheCheckWorkerThatAlreadyDoes() throws Exception {
    startTeam(8192, 2);
    run();
    CachedWorker optimizing = startCheckWorker(Jit.LIGHT);
    CachedWorker quick = startCheckWorker(Jit.QUICK);
    team.checkWorkers().giveBack(optimizing);
    team.checkWorkers().giveBack(quick);

    runner.tune(Jit.LIGHT, Jit.LIGHT, new InitializerOrders(List.of(), 2));
    run();

    assertThat(workersUsed()).containsExactly(1, 2);
    assertThat(machine.runningWorkers()).isEqualTo(3);
  }

  @Test
  void aThreadWaitsForOneOfTwoCheckWorkersUntilARunIsSlow() throws Exception {
    startTeam(16_384, 8);
    List<CachedWorker> busy = List.of(startCheckWorker(Jit.QUICK), startCheckWorker(Jit.QUICK));
    FutureTask<CachedWorker> third = new FutureTask<>(() -> startCheckWorker(Jit.QUICK));
    Thread borrower = Thread.ofPlatform().start(third);
    try {
      await().until(() -> borrower.getState() == Thread.State.WAITING || third.isDone());
      assertThat(machine.runningWorkers()).isEqualTo(2);

      team.join().onSlow("TestRoll", List.of());

      await().until(third::isDone);
      assertThat(third.get()).isNotIn(busy);
    } finally {
      busy.forEach(team.checkWorkers()::giveBack);
      team.checkWorkers().giveBack(third.get());
    }
  }

  private CachedWorker startCheckWorker(Jit jit) throws Exception {
    CachedWorker worker =
        team.checkWorkers()
            .borrow(
                _ -> true,
                () -> new CachedWorker(machine, LIMITS, Isolation.NONE, REFERENCE_CLASS_PATH));
    worker.compileWith(jit);
    worker.ensureStarted(PROGRAM);
    return worker;
  }

  @Test
  void aSmallMachineKeepsItsWarmWorkers() throws Exception {
    startTeam(2048, 1);

    runOnEachThread();
    runOnEachThread();

    assertThat(workersUsed()).containsExactly(1, 2, 1, 2);
  }

  @Test
  void aWorkerThatGrowsFinishesItsRunAndRetiresOtherThreads() throws Exception {
    startTeam(8192, 8);
    machine.replyInTurn(new Reply.Grows(1000, PASS), PASS);

    assertThat(runOnEachThread()).isEqualTo(3);
    assertThat(runners).hasSize(team.threads());
    assertThat(events).containsExactly("shrunk");
  }

  @Test
  void aRunIsGivenUpIfTheWorkersAlreadyUseTooMuch() throws Exception {
    startTeam(2048, 2);
    runner = runners.getLast();
    run();
    runner = runners.getFirst();
    machine.replyInTurn(new Reply.Grows(800, PASS));

    assertThatThrownBy(this::run).isInstanceOf(RetiredException.class);
    assertThat(machine.runningWorkers()).isOne();

    runner = runners.getLast();
    assertThat(runChecked().hasPassed()).as("the last thread goes on").isTrue();
    assertThat(machine.runningWorkers()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"1", "2", "8"})
  void aFullHeapIsTheSolutionsFailureWithAnyNumberOfThreads(int threads) throws Exception {
    startTeam(8192, threads);
    machine.replyInTurn(OUT_OF_MEMORY);

    assertThat(run().outcome()).isEqualTo(Outcome.CRASHED);
    assertThat(team.threads()).isEqualTo(Math.min(threads, 3));
  }

  @Test
  void aKilledWorkerHalvesTheTeamAndFailsNoRun() throws Exception {
    startTeam(8192, 8);
    machine.replyInTurn(KILLED, PASS);

    assertThat(runOnEachThread()).isEqualTo(4);
  }

  @Test
  void aJvmThatTheSystemRefusesMemoryGivesNoVerdict() {
    startTeam(8192, 1);
    machine.replyInTurn(new Reply.Exits(1));

    assertThatThrownBy(this::run).isInstanceOf(InconclusiveException.class);
  }

  @Test
  void theClassGraderDoesNotTakeASubmissionsWordForThat() throws Exception {
    machine.replyInTurn(new Reply.Exits(1));

    assertThat(run().outcome()).isEqualTo(Outcome.CRASHED);
  }

  @ParameterizedTest
  @CsvSource({"8192, 1, ' needs a thread'", "8192, 2, ''", "768, 1, ''"})
  void slowRunsOnEveryThreadCallForAnother(long totalMb, int threads, String need)
      throws Exception {
    startTeam(totalMb, threads);
    machine.replyInTurn(new Reply.IsSlow(PASS));

    assertThat(run().hasPassed()).isTrue();
    assertThat(events).containsExactly("TestRoll[slow]" + need);
    assertThat(team.needsAnotherThread()).isFalse();
  }
}
