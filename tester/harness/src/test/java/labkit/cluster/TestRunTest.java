package labkit.cluster;

import static labkit.cluster.Clusters.factoryRunning;
import static labkit.cluster.Clusters.fork;
import static labkit.cluster.Clusters.raise;
import static labkit.cluster.Clusters.returning;
import static labkit.cluster.Clusters.start;
import static labkit.cluster.Clusters.startOne;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fixtures.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import labkit.cluster.environment.OtherProcesses;
import labkit.cluster.environment.ProcessControl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The first pass, failure or timeout decides a test's verdict. */
class TestRunTest {

  private static final Duration SECOND = Duration.ofSeconds(1);

  private static void hang() throws InterruptedException {
    new CountDownLatch(1).await();
  }

  private static void hangUninterruptibly() {
    while (true) {
      try {
        hang();
      } catch (InterruptedException _) {
        // Ignored on purpose.
      }
    }
  }

  /** Runs a test that executes this body and then hangs. */
  private static Outcome hangingAfter(Executable body) {
    return hangingAfter(RunSettings.LIMIT, body);
  }

  private static Outcome hangingAfter(Duration limit, Executable body) {
    return Outcome.of(
        limit,
        () -> {
          body.execute();
          hang();
        });
  }

  /** Returns the failure of a test whose explanation prepends a line to each message. */
  private static Throwable explained(Executable body) {
    Outcome outcome =
        Outcome.of(() -> {
          TestRun.current().explainFailures(message -> "all is lost\n" + message);
          body.execute();
        });
    return outcome.failure().orElseThrow();
  }

  @Test
  void solutionsDefaultHandlerCannotHideExceptions() {
    Outcome outcome =
        hangingAfter(() -> {
          startOne(() -> Thread.setDefaultUncaughtExceptionHandler((_, _) -> {}));
          Thread.ofVirtual().start(() -> raise(new IllegalStateException("oops"))).join();
        });
    assertThat(outcome.message()).isEqualTo("oops");
  }

  @Test
  void passesWhenTheBodyReturns() {
    Outcome.passes(() -> {});
  }

  @Test
  void failsWithWhatTheBodyThrows() {
    AssertionError thrown = new AssertionError("expected 1 instead of 2");
    assertThat(Outcome.of(() -> raise(thrown)).failure()).containsSame(thrown);
  }

  @Test
  void explainsEveryFailedCheck() {
    assertThat(explained(() -> CheckFailedError.fatal("Wrong error %s", "x")))
        .isInstanceOf(CheckFailedError.class)
        .hasMessage("all is lost\nWrong error x");

    AssertionError thrown = new AssertionError("expected 1 instead of 2");
    Throwable failure = explained(() -> raise(thrown));
    assertThat(failure)
        .isInstanceOf(AssertionError.class)
        .hasMessage("all is lost\nexpected 1 instead of 2");
    assertThat(failure.getStackTrace()).isEqualTo(thrown.getStackTrace());
  }

  @Test
  void doesNotRewriteExceptions() {
    IllegalStateException thrown = new IllegalStateException("oops");
    assertThat(explained(() -> raise(thrown))).isSameAs(thrown);
  }

  @Test
  void fatalCheckInAForkedThreadEndsTheTestAlthoughTheBodyHangs() {
    Outcome outcome =
        Outcome.of(() -> {
          Future<?> _ = fork(() -> CheckFailedError.fatal("Wrong error %s", "x"));
          hangUninterruptibly();
        });
    assertThat(outcome.failure()).containsInstanceOf(CheckFailedError.class);
    assertThat(outcome.message()).isEqualTo("Wrong error x");
  }

  @Test
  void failureShowsWhereItsThreadWasForkedUnlessAServerForkedIt() {
    assertThat(hangingAfter(TestRunTest::forkFailingCheck).failure().orElseThrow())
        .hasStackTraceContaining(".forkFailingCheck(");
    Runnable onServer = () -> Thread.startVirtualThread(TestRunTest::forkFailingCheck);
    assertThat(
            hangingAfter(() -> Clusters.startOne(onServer)).failure().orElseThrow().getStackTrace())
        .noneMatch(frame -> frame.getMethodName().equals("forkFailingCheck"));
  }

  private static void forkFailingCheck() {
    Future<?> _ = fork(() -> CheckFailedError.fatal("wrong"));
  }

  @Test
  void fatalEndsTheTestEvenIfItsThreadContinues() {
    Outcome outcome =
        hangingAfter(() -> TestRun.current().fail(new CheckFailedError("server 1 is wrong")));
    assertThat(outcome.message()).isEqualTo("server 1 is wrong");
  }

  @Test
  void uncaughtExceptionInAnyThreadEndsTheTestAtOnce() {
    IllegalStateException thrown = new IllegalStateException("a student's bug");
    Thread.Builder withoutOwner = Thread.ofVirtual().inheritInheritableThreadLocals(false);
    for (Thread.Builder kind : List.of(Thread.ofVirtual(), Thread.ofPlatform(), withoutOwner)) {
      Outcome outcome = hangingAfter(() -> kind.start(() -> raise(thrown)));
      assertThat(outcome.failure()).containsSame(thrown);
    }
  }

  private static final class BrokenMessageException extends IllegalStateException {
    @Override
    public String getMessage() {
      throw new UnsupportedOperationException("no message");
    }
  }

  @Test
  void survivesAnExceptionWhoseGetMessageThrows() {
    Outcome outcome =
        hangingAfter(() -> Thread.ofVirtual().start(() -> raise(new BrokenMessageException())));
    assertThat(outcome.failure().orElseThrow()).hasToString(BrokenMessageException.class.getName());
  }

  @Test
  void explainsAnInterruptOfATestThread() {
    Outcome outcome =
        hangingAfter(() -> Thread.startVirtualThread(Thread.currentThread()::interrupt));
    assertThat(outcome.failure()).containsInstanceOf(CheckFailedError.class);
    assertThat(outcome.message())
        .isEqualTo(CheckFailedError.interrupted(new InterruptedException()).getMessage());
  }

  @Test
  void clearsAnInterruptLeftByServerCode() {
    Outcome.passes(() -> {
      startOne(() -> {}).servers().callAsService(0, returning(Thread.currentThread()::interrupt));
      Thread.sleep(1);
    });
  }

  @Test
  void printsEvenIfTheSolutionRedirectsOutput() {
    String output =
        Outcome.passes(() -> {
          Cluster cluster = startOne(() -> System.setOut(null));
          cluster.begin("Test");
          cluster.end();
        });
    assertThat(output).contains("Test (reliable network)...", "  ... Passed --");
  }

  @Test
  void fatalCheckThatAStudentsExecutorSwallowsEndsTheTest() {
    Outcome outcome =
        hangingAfter(() -> {
          try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> _ = executor.submit(() -> CheckFailedError.fatal("a Dec was executed"));
          }
        });
    assertThat(outcome.message()).isEqualTo("a Dec was executed");
  }

  @Tag("long")
  @Test
  void loopsThatNeverBlockCannotHoldUpTheVerdict() {
    AtomicBoolean released = new AtomicBoolean();
    Outcome outcome;
    try {
      outcome =
          hangingAfter(SECOND, () -> start(3, factoryRunning(() -> spinUntil(released::get))));
    } finally {
      released.set(true);
    }
    assertThat(outcome.message()).startsWith("test took longer than 1 seconds");
    assertThat(outcome.output()).contains("busy ticker");
  }

  @Test
  void otherProcessesAreDescribedEvenIfNoVirtualThreadCanRun() {
    OtherProcesses processes = new OtherProcesses();
    processes.add(new IdleProcess());
    AtomicBoolean released = new AtomicBoolean();
    spinUntil(released::get);
    try {
      assertThat(CompletableFuture.supplyAsync(processes::describe, Thread.ofPlatform()::start))
          .succeedsWithin(Duration.ofSeconds(20))
          .isEqualTo(List.of("IdleProcess[]: asleep"));
    } finally {
      released.set(true);
    }
  }

  private record IdleProcess() implements ProcessControl {
    @Override
    public int awaitSubmits(Duration limit) {
      return 0;
    }

    @Override
    public boolean hasRunFor(Duration time, long sinceNanos) {
      return true;
    }

    @Override
    public Optional<String> threadLocations(Duration limit) {
      return Optional.of("asleep");
    }

    @Override
    public void killProcess() {}
  }

  /** Starts more virtual threads than there are processors. They never block. */
  private static List<Thread> spinUntil(BooleanSupplier isOver) {
    Runnable spin =
        () -> {
          while (!isOver.getAsBoolean()) {
            Thread.onSpinWait();
          }
        };
    return Stream.generate(() -> Thread.ofVirtual().name("busy ticker").start(spin))
        .limit(2L * Runtime.getRuntime().availableProcessors())
        .toList();
  }

  @Test
  void partDoesNotPassAfterTheTestHasFailed() {
    Outcome outcome =
        Outcome.of(() -> {
          Cluster cluster = startOne(() -> {});
          cluster.begin("Test");
          TestRun.current().fail(new CheckFailedError("in another thread"));
          cluster.end();
        });
    assertThat(outcome.message()).isEqualTo("in another thread");
    assertThat(outcome.output()).doesNotContain("Passed");
  }

  @Test
  void onlyTheFirstFailureCounts() {
    Outcome outcome =
        Outcome.of(() -> {
          TestRun.current().fail(new CheckFailedError("first"));
          TestRun.current().fail(new CheckFailedError("second"));
          throw new AssertionError("third");
        });
    assertThat(outcome.message()).isEqualTo("first");
  }

  @Test
  @Tag("long")
  void timeoutReportsWhereThreadsAreWaiting() {
    CountDownLatch never = new CountDownLatch(1);
    Thread.Builder ticker = Thread.ofVirtual().name("raft-0-ticker");
    Outcome outcome =
        Outcome.of(
            SECOND,
            () -> {
              startOne(() -> ticker.start(() -> Threads.awaitUninterruptibly(never)));
              hangUninterruptibly();
            });
    never.countDown();
    assertThat(outcome.message())
        .startsWith("test took longer than 1 seconds")
        .containsPattern("(?m)^  server-0-0: raft-0-ticker in Threads.*Threads.java:\\d+");
    assertThat(outcome.failure().orElseThrow().getStackTrace())
        .extracting(StackTraceElement::getMethodName)
        .contains("hangUninterruptibly");
  }

  @Test
  void threadsOfATestAreInterruptedWhenItEnds() throws InterruptedException {
    CountDownLatch interrupted = new CountDownLatch(1);
    Outcome.passes(() -> {
      CountDownLatch hangs = new CountDownLatch(1);
      Callable<String> client =
          () -> {
            try {
              hangs.countDown();
              hang();
            } finally {
              interrupted.countDown();
            }
            return "never";
          };
      Future<?> _ = fork(client);
      hangs.await();
    });
    assertThat(interrupted.await(10, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void forkReturnsWhatTheTaskReturns() {
    Outcome.passes(() -> assertThat(fork(() -> 40 + 2).get()).isEqualTo(42));
  }

  @Test
  void seedDeterminesTheRandomChoices() throws Throwable {
    List<Long> drawn = new ArrayList<>();
    Executable draw =
        () -> {
          assertThat(TestRun.current().seed()).isEqualTo(4711);
          drawn.add(TestRun.current().random().nextLong());
        };
    TestRun.execute("a lab test", RunSettings.withSeed(4711), draw);
    TestRun.execute("a lab test", RunSettings.withSeed(4711), draw);
    assertThat(drawn).hasSize(2);
    assertThat(drawn.getFirst()).isEqualTo(drawn.getLast());
  }

  @Tag("long")
  @Test
  void notesAStallBeforeAFailure() {
    Outcome outcome =
        Outcome.of(() -> {
          long end = System.nanoTime() + Duration.ofMillis(1500).toNanos();
          for (Thread thread : spinUntil(() -> System.nanoTime() >= end)) {
            thread.join();
          }
          throw new AssertionError("a consequence, perhaps");
        });
    // Depending on the machine, either all threads or only virtual ones were late.
    assertThat(outcome.output()).containsPattern("note: .* \\d{3,} ms");
  }

  @Test
  void currentThrowsOutsideATest() {
    assertThatThrownBy(TestRun::current)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("@LabTest");
  }
}
