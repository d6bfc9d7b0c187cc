package labkit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import labkit.engine.Pool.Job;
import labkit.sandbox.Isolation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PoolTest {

  private final List<String> done = new CopyOnWriteArrayList<>();
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
  private final MemoryBudget memory = MemoryBudget.reservingHeaps(16_384, 1024);
  private final Pool pool = new Pool(memory, this::newRunner, e -> done.add(e.toString()));

  private Runner newRunner() {
    threads.add(Thread.currentThread());
    return new Runner(Machine.LOCAL, memory, Isolation.NONE);
  }

  /** A submission with one test: one job starts it, and a second one joins in and finishes it. */
  private final class OneTest implements RunSource {

    private final String name;
    private final Duration failed;
    private int jobsLeft = 2;

    OneTest(String name, Duration failed) {
      this.name = name;
      this.failed = failed;
    }

    @Override
    public Optional<Job> claimJob() {
      return jobIf(jobsLeft == 2, "runs ");
    }

    @Override
    public Optional<Job> helpWithTest() {
      return jobIf(jobsLeft == 1, "shares ");
    }

    private Optional<Job> jobIf(boolean isAvailable, String what) {
      jobsLeft -= isAvailable ? 1 : 0;
      return isAvailable ? Optional.of(_ -> done.add(what + name)) : Optional.empty();
    }

    @Override
    public boolean isDone() {
      return done.contains("shares " + name);
    }

    @Override
    public Duration failedRunTime() {
      return failed;
    }
  }

  private Job preparation(String name, int minutesOfFailures) {
    return _ -> {
      done.add("prepares " + name);
      OneTest source = new OneTest(name, Duration.ofMinutes(minutesOfFailures));
      pool.add(source, _ -> done.add("finishes " + name));
    };
  }

  private void awaitWaitingThread() {
    Thread me = Thread.currentThread();
    await()
        .until(() ->
            threads.stream()
                .anyMatch(it -> !it.equals(me) && it.getState() == Thread.State.WAITING));
  }

  @Test
  void threadsWaitWhileAnotherOnePreparesTheOnlySubmission() throws Exception {
    Job slow =
        runner -> {
          awaitWaitingThread();
          preparation("ada", 0).run(runner);
          await().until(() -> done.contains("finishes ada")); // by the other thread
        };

    pool.run(List.of(slow), 2);

    assertThat(done).containsExactly("prepares ada", "runs ada", "shares ada", "finishes ada");
  }

  @Test
  void aThreadStartsANewSubmissionRatherThanJoinAnother() throws Exception {
    CountDownLatch adaIsQueued = new CountDownLatch(1);
    Job ada =
        runner -> {
          preparation("ada", 0).run(runner);
          adaIsQueued.countDown();
          await().until(() -> done.contains("runs bob")); // by the other thread
        };
    Job waits = _ -> await().until(() -> adaIsQueued.getCount() == 0);

    pool.run(List.of(ada, waits, preparation("bob", 0)), 2);

    assertThat(done)
        .startsWith("prepares ada", "prepares bob", "runs bob")
        .contains("finishes ada", "finishes bob");
  }

  @Test
  void slowFailuresDoNotDelayOtherSubmissions() throws Exception {
    pool.run(List.of(preparation("5", 5), preparation("1", 1), preparation("right", 0)), 1);

    assertThat(String.join(", ", done))
        .isEqualTo(
            "prepares 5, prepares 1, prepares right, runs right, shares right, finishes right, "
                + "runs 1, runs 5, shares 1, finishes 1, shares 5, finishes 5");
  }

  @Test
  void idleThreadsExitWhenStopped() throws Exception {
    Job stops =
        _ -> {
          awaitWaitingThread();
          pool.stop();
          await().until(() -> threads.stream().anyMatch(thread -> !thread.isAlive()));
        };

    pool.run(List.of(stops), 2);

    assertThat(done).isEmpty();
  }

  @Test
  void anErrorIsReportedAndEndsOnlyItsThread() throws Exception {
    Job fails =
        _ -> {
          throw new IOException("full");
        };

    pool.run(List.of(fails, preparation("ada", 0)), 2);

    assertThat(done).contains("java.io.IOException: full", "finishes ada");
  }

  @Test
  void reportsAThreadThatDiesOfAnError() throws Exception {
    Job dies =
        _ -> {
          throw new NoClassDefFoundError("Missing");
        };

    pool.run(List.of(dies), 1);

    assertThat(done).singleElement().asString().contains("NoClassDefFoundError: Missing");
  }
}
