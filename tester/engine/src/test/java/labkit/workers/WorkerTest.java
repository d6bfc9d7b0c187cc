package labkit.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import labkit.execution.Failure;
import labkit.verdict.ReplayLine;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.SimulationSetup;
import org.apache.commons.lang3.function.Failable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The parent copes with any behavior of a worker, which a shell script plays here. */
class WorkerTest {

  /** Reads the token and the setup, and defines {@code say} to send a message. */
  private static final String SAY = "read token; read setup; say() { echo \"$token$1\"; }; ";

  private static final String READY = SAY + "say '{\"tests\":[{\"name\":\"TestX\"}]}'; ";

  private static final WorkerSetup SETUP =
      WorkerSetup.forSweep("some.Tests", SimulationSetup.defaults(Duration.ofSeconds(1)));

  private static final ReplayLine REPLAY = ReplayLine.of("rsm1", "TestX");

  private final List<String> printed = new ArrayList<>();

  private final Worker.Listener listener =
      new Worker.Listener() {
        @Override
        public void printed(String line) {
          printed.add(line);
        }

        @Override
        public void failedOutsideTests(Failure failure) {
          printed.add("outside: " + failure.reason());
        }
      };

  private static String passed(int task) {
    return "read task; " + sendResult(task);
  }

  private static String sendResult(int task) {
    return "say '"
        + new WorkerMessage.Finished(TaskResult.of(task, TaskResult.Kind.PASSED, null, null, 5))
            .toJson()
        + "'; ";
  }

  private Worker worker(String script) throws Worker.NotStartedException {
    Process process =
        Failable.call(
            Jvm.processBuilder(List.of("sh", "-c", script)).redirectErrorStream(true)::start);
    return new Worker(process, SETUP, listener, Duration.ofSeconds(2));
  }

  private static Task task(long number) {
    return new Task(number, "TestX", 1, REPLAY);
  }

  @Test
  void reportsTestsResultsAndOutput() throws Exception {
    try (Worker worker =
        worker(READY + "say '{\"printed\":\"hello\"}'; " + passed(1) + passed(2))) {
      assertThat(worker.tests()).extracting(test -> test.name()).containsExactly("TestX");
      assertThat(run(worker, 1).orElseThrow().kind()).isEqualTo(TaskResult.Kind.PASSED);
      assertThat(run(worker, 2).orElseThrow().time()).isEqualTo(Duration.ofNanos(5));
    }
    assertThat(printed).containsExactly("hello");
  }

  @Test
  void takesCpuTimeFromTheWorkersOwnReportsEvenIfItDies() throws Exception {
    String reports = "say '{\"cpuMs\":7000}'; say '{\"cpuMs\":6990}'; ";
    try (Worker worker = worker(READY + "read task; " + reports + "exit 1")) {
      assertThat(run(worker, 1)).isEmpty();
      assertThat(worker.cpuTime()).isEqualTo(Duration.ofSeconds(7));
    }
  }

  @Test
  void ignoresResultWithoutToken() throws Exception {
    String forged =
        new WorkerMessage.Finished(TaskResult.of(1, TaskResult.Kind.PASSED, null, null, 5))
            .toJson();
    try (Worker worker = worker(READY + "read task; echo '" + forged + "'; exit 0")) {
      assertThat(run(worker, 1)).isEmpty();
      assertThat(worker.causeOfDeath().reason()).contains("exit status 0");
    }
    assertThat(printed).containsExactly(forged);
  }

  @Test
  void rejectsResultForAnotherTask() throws Exception {
    try (Worker worker = worker(READY + passed(7) + passed(2))) {
      TaskResult result = run(worker, 1).orElseThrow();
      assertThat(result.kind()).isEqualTo(TaskResult.Kind.WORKER_EXITED);
      assertThat(result.requireFailure().kind()).isEqualTo(Failure.Kind.PANIC);
      assertThat(worker.hasEnded()).isTrue();
    }
  }

  @Test
  void rejectsResultSentInAdvance() throws Exception {
    try (Worker worker = worker(READY + passed(1) + sendResult(1) + "read task; sleep 100")) {
      assertThat(run(worker, 1).orElseThrow().kind()).isEqualTo(TaskResult.Kind.PASSED);
      assertThat(run(worker, 2).orElseThrow().kind()).isEqualTo(TaskResult.Kind.WORKER_EXITED);
    }
  }

  @Test
  void reportsExitStatusAndLastOutput() throws Exception {
    try (Worker worker = worker(READY + "read task; echo '# a crash' >&2; exit 7")) {
      assertThat(run(worker, 1)).isEqualTo(Optional.empty());
      assertThat(worker.causeOfDeath().lines())
          .singleElement()
          .asString()
          .startsWith("panic: ")
          .endsWith(" 7: # a crash");
    }
  }

  @Test
  @Tag("long")
  void killsUnresponsiveProcess() throws Exception {
    try (Worker worker = worker(READY + "read task; exec sleep 1000")) {
      assertThat(run(worker, 1)).isEmpty();
      assertThat(worker.hasTimedOut()).isTrue();
      assertThat(worker.causeOfDeath().reason()).contains(" 2 s");
    }
  }

  @Tag("long")
  @Test
  void idleWorkerDoesNotTimeOut() throws Exception {
    try (Worker worker = worker(READY + passed(1) + passed(2))) {
      assertThat(run(worker, 1)).isPresent();
      Thread.sleep(Duration.ofSeconds(3));
      assertThat(run(worker, 2)).isPresent();
    }
  }

  /** A busy machine stretches every timeout, so a second watchdog serves as the clock. */
  @Test
  void aPausedWatchdogOutlastsOneWithTenTimesItsTimeout() throws InterruptedException {
    CountDownLatch timedOut = new CountDownLatch(1);
    KeepAliveWatchdog paused = new KeepAliveWatchdog(Duration.ofMillis(20), () -> {});
    new KeepAliveWatchdog(Duration.ofMillis(200), timedOut::countDown).resume();

    timedOut.await();
    paused.stop();

    assertThat(paused.hasTimedOut).isFalse();
  }

  @Test
  void extendsTimeoutOnBusyMachine() {
    assertThat(KeepAliveWatchdog.cpuShare(2, 8)).isEqualTo(0.25);
    assertThat(KeepAliveWatchdog.cpuShare(2, 0.5)).isEqualTo(1);
    assertThat(KeepAliveWatchdog.cpuShare(2, -1)).isEqualTo(1);
  }

  @Tag("long")
  @Test
  void waitsWhileKeepAlivesArrive() throws Exception {
    String alive = "for i in 1 2 3 4 5; do sleep 1; say '{}'; done; ";
    try (Worker worker = worker(READY + alive + passed(1))) {
      assertThat(run(worker, 1).orElseThrow().kind()).isEqualTo(TaskResult.Kind.PASSED);
    }
  }

  @Test
  void survivesEndlessLine() throws Exception {
    try (Worker worker =
        worker(READY + "read task; head -c 50000000 /dev/zero | tr '\\0' x; exit 1")) {
      assertThat(run(worker, 1)).isEmpty();
      assertThat(worker.causeOfDeath().lines())
          .allSatisfy(line -> assertThat(line).hasSizeLessThan(500));
    }
  }

  @Test
  void limitsOutputThatBypassesSystemOut() throws Exception {
    String flood = "read task; yes 123456789 | head -n 300000; ";
    String next = "read task; echo hello; ";
    try (Worker worker = worker(READY + flood + sendResult(1) + next + sendResult(2))) {
      assertThat(run(worker, 1)).isPresent();
      assertThat(printed)
          .hasSizeBetween(100_000, 110_000)
          .last()
          .asString()
          .startsWith("note: ")
          .contains("1 MB");
      assertThat(run(worker, 2)).isPresent();
      assertThat(printed).endsWith("hello");
    }
  }

  @Test
  void reportsWhyProcessCannotStart() {
    assertThatThrownBy(() -> worker("echo 'no such jar'; exit 1"))
        .isInstanceOf(Worker.NotStartedException.class)
        .hasMessageEndingWith(": no such jar");
    assertThatThrownBy(() -> worker(SAY + "say '{\"refusal\":\"no\"}'"))
        .isInstanceOf(Worker.RefusedException.class)
        .hasMessage("no");
  }

  private Optional<TaskResult> run(Worker worker, int number) {
    return worker.run(task(number), Duration.ofDays(1), List.of(listener));
  }
}
