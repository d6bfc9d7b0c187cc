package labkit.explain.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.events.Analysis;
import labkit.events.Event;
import labkit.events.EventHooks;
import labkit.events.EventListener;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.events.OpenQuestion;
import labkit.events.RecordedEvent;
import labkit.events.Subject;
import labkit.events.ThreadPosition;
import labkit.events.TraceLevel;
import labkit.events.Violation;
import labkit.simulator.SimulatedHost;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import labkit.usercode.UserCode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.HangSamples;

@Tag("simulated")
class InvestigationTest {

  private static final Violation ACCOUNT =
      new Violation(0, 100_000_000, Violation.Certainty.OBSERVED, "", "stuck", "", List.of(0));
  private static final OpenQuestion STUCK = new OpenQuestion.Stuck(Optional.of(ACCOUNT), _ -> true);

  private static final OpenQuestion SLOW = new OpenQuestion.Slow(Optional.of(ACCOUNT), _ -> true);

  static {
    Simulation.prepare("simulated.HangSamples");
  }

  /** Offers a server some work, and fails two seconds later. It is stuck until the work is done. */
  private static final class Run implements EventListener, Analysis {
    private final Supplier<HangSamples.Server> factory;
    private final int offers;

    /** How often the test first checks whether it can finish. */
    private int polls;

    private boolean needsMoreThreads;
    private boolean isDone;
    private long failureNanos;
    private final List<Long> pollMicros = new ArrayList<>();

    Run(Supplier<HangSamples.Server> factory, int offers) {
      this.factory = factory;
      this.offers = offers;
    }

    long simulate() {
      isDone = false;
      EventHooks.setListenerFactory(_ -> this);
      return Simulation.run(1, SimulationOptions.DEFAULT, this::body).hash();
    }

    private void body() throws InterruptedException {
      EventLog log = new EventLog(Simulation::nanosSinceStart, TraceLevel.MONITORS_ONLY);
      log.add(new Event.Applied(0, 1, "the first command"));
      SimulatedHost host = Simulation.newHost("S0", 0);
      Thread.startVirtualThread(() -> {
        host.adoptCurrentThread();
        serve(factory.get());
      });
      for (int i = 0; i < polls; i++) {
        Thread.sleep(100);
        pollMicros.add(log.nowNanos() / 1000);
        log.add(new Event.Step("polling", Event.StepResult.NONE));
        if (isDone) {
          return;
        }
      }
      Thread.sleep(Duration.ofSeconds(2));
      failureNanos = log.nowNanos();
      EventHooks.beforeFailure(log);
    }

    private void serve(HangSamples.Server server) {
      HangSamples.startWorker(server, () -> isDone = true);
      try {
        for (int i = 0; i < offers; i++) {
          Thread.sleep(100);
          server.offer();
        }
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }

    List<String> answer(OpenQuestion question, Duration cpuLimit) {
      return describe(investigate(question, cpuLimit));
    }

    Investigation.Answer investigate(OpenQuestion question, Duration cpuLimit) {
      long hash = simulate();
      Investigation.Answer answer =
          Investigation.answer(
              new Investigation.Question(
                  Subject.NONE,
                  Optional.empty(),
                  Optional.empty(),
                  Optional.of(question),
                  Optional.empty(),
                  /* hasThrown= */ false,
                  failureNanos),
              classesIn(HangSamples.class),
              cpuLimit,
              () -> {
                simulate();
                return Optional.empty();
              });
      assertThat(simulate()).as("the same run after the investigation").isEqualTo(hash);
      return answer;
    }

    @Override
    public Optional<Violation> account(long nanos, @Nullable Harm harm, List<ThreadPosition> all) {
      return Optional.of(ACCOUNT).filter(_ -> !isDone || needsMoreThreads);
    }

    @Override
    public void onEvent(RecordedEvent entry) {}

    @Override
    public <T> T ask(Function<Analysis, T> query) {
      return query.apply(this);
    }
  }

  private static List<String> answer(OpenQuestion question, Supplier<HangSamples.Server> server) {
    int offers = question instanceof OpenQuestion.Slow ? 15 : 1;
    return new Run(server, offers).answer(question, Duration.ofMinutes(1));
  }

  static List<String> classesIn(Class<?> samples) {
    return Stream.of(samples.getNestMembers()).map(it -> it.getName().replace('.', '/')).toList();
  }

  /** Without the samples' outer class, and without times and line numbers. */
  static List<String> describe(Investigation.Answer answer) {
    Stream<String> leads =
        answer.leads().stream()
            .map(it ->
                UserCode.methodName(it.place())
                    + ": "
                    + it.fact().replaceFirst("^(on|at) [^:]*: ", ""));
    return Stream.concat(answer.proof().stream(), leads)
        .map(it -> it.replaceAll("(HangSamples|WrongResults|FailedCalls)\\.", ""))
        .map(it -> it.replaceAll("\\d\\.\\d+ s", "T").replaceAll("line \\d+", "line N"))
        .toList();
  }

  @Test
  void provesAMissingNotify() {
    assertThat(answer(STUCK, HangSamples.NoNotify::new))
        .containsExactly(
            "lost wakeup: a rerun woke a waiting thread, and that got things moving again",
            "NoNotify.work: the thread that was not woken waits here, called from line N in startWorker",
            "NoNotify.offer: set offered to 1, but the waiting thread was not woken");
  }

  @Test
  void provesAMissingNotifyEvenIfTheTestThenFinishes() {
    Run run = new Run(HangSamples.NoNotify::new, 1);
    run.polls = 60;

    assertThat(run.answer(STUCK, Duration.ofMinutes(1)))
        .startsWith("lost wakeup: a rerun woke a waiting thread, and that got things moving again");
  }

  /** Starting the experiment's thread changes the run, so no later step is the original's. */
  @Test
  void endsTheRecordingAtTheEventThatStartsAnEarlyExperiment() {
    Run run = new Run(HangSamples.NoNotify::new, 1);
    run.polls = 60;

    Investigation.Answer answer = run.investigate(STUCK, Duration.ofMinutes(1));

    assertThat(answer.trace().apply(answer.leads()).orElseThrow().endMicros()).isIn(run.pollMicros);
  }

  @Test
  void provesAMissingSignalEvenIfWakingOneThreadDoesNotEndTheHang() {
    Run run = new Run(HangSamples.NoSignal::new, 1);
    run.needsMoreThreads = true;

    assertThat(run.answer(STUCK, Duration.ofMinutes(1)))
        .startsWith("lost wakeup: a rerun woke a waiting thread, and it stopped waiting");
  }

  @Test
  void saysThatTheSignalCameBetweenTheTestAndTheWait() {
    assertThat(answer(STUCK, HangSamples.EarlyNotify::new))
        .containsExactly(
            "lost wakeup: a rerun woke a waiting thread, and that got things moving again",
            "EarlyNotify.work: the condition was last tested here; hasWork = false",
            "EarlyNotify.offer: set hasWork to true after that test",
            "EarlyNotify.offer: called notifyAll() between that test and the wait",
            "EarlyNotify.await: the thread that was not woken waits here, called from line N in work");
  }

  @Test
  void blamesTheWriterIfItsSignalWentElsewhere() {
    assertThat(answer(STUCK, HangSamples.WrongMonitor::new))
        .contains("WrongMonitor.offer: set offered to 1, but the waiting thread was not woken");
  }

  @Test
  void namesTheMethodThatEnteredAMonitorAndWhereItIsBlocked() {
    List<String> lines = answer(OpenQuestion.Stuck.ANYWHERE, HangSamples.BlockedInMonitor::new);

    assertThat(lines.getFirst()).startsWith("BlockedInMonitor.offer: took a lock at T");
    assertThat(lines.get(1)).startsWith("BlockedInMonitor.block: that thread is now here");
  }

  @Test
  void provesAMissingSignalEvenIfNoStageIsKnown() {
    assertThat(answer(OpenQuestion.Stuck.ANYWHERE, HangSamples.NoSignal::new))
        .containsSubsequence(
            "lost wakeup: a rerun woke a waiting thread, and it stopped waiting",
            "NoSignal.offer: set hasWork to true, but the waiting thread was not woken");
  }

  @Test
  void provesThatASlowStageLacksASignal() {
    assertThat(answer(SLOW, HangSamples.NoSignal::new))
        .containsSubsequence(
            "lost wakeup: a rerun woke a waiting thread after each change, and it stopped waiting 10 times out of 10",
            "NoSignal.offer: set hasWork to true, but the waiting thread was not woken");
  }

  @Test
  void listsNoLineIfWakingTheThreadDoesNotHelp() {
    assertThat(answer(STUCK, HangSamples.WrongCondition::new)).isEmpty();
    assertThat(answer(SLOW, HangSamples.WrongCondition::new)).isEmpty();
  }

  @Test
  void namesTheLineThatTookALeakedLock() {
    assertThat(answer(OpenQuestion.Stuck.ANYWHERE, HangSamples.LeakedLock::new))
        .singleElement()
        .asString()
        .startsWith("LeakedLock.offer: took a lock at T");
  }

  @Test
  void namesBothLinesThatTookALockAndClaimsNoDuration() {
    List<String> lines = answer(OpenQuestion.Stuck.ANYWHERE, HangSamples.LockedTwice::new);

    assertThat(lines).hasSize(2);
    assertThat(lines.getFirst())
        .matches("LockedTwice.offer: took a lock at T, and thread-.* has not released it");
    assertThat(lines.getLast()).startsWith("LockedTwice.finish: took the same lock again at T");
  }

  @Test
  void namesTheReturnThatLeftALockHeld() {
    assertThat(answer(OpenQuestion.Stuck.ANYWHERE, HangSamples.EarlyExit::new))
        .hasSize(2)
        .endsWith("EarlyExit.offer: returned here without releasing it");
  }

  @Test
  void givesUpAtItsCpuLimit() {
    assertThat(new Run(HangSamples.NoNotify::new, 1).answer(STUCK, Duration.ZERO)).isEmpty();
  }
}
