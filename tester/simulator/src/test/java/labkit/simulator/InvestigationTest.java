package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.EventHooks;
import labkit.events.EventListener;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.events.OpenQuestion;
import labkit.events.RecordedEvent;
import labkit.events.ThreadPosition;
import labkit.events.TraceLevel;
import labkit.events.Violation;
import labkit.simulator.fields.FieldQuery;
import labkit.simulator.fields.FieldSelection;
import labkit.simulator.fields.SolutionOutline;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.HangSamples;

@Tag("simulated")
class InvestigationTest {

  private static final Violation ACCOUNT =
      new Violation(0, 100_000_000, Violation.Certainty.OBSERVED, "", "stuck", "", List.of(0));
  private static final OpenQuestion STUCK = new OpenQuestion.Stuck(Optional.of(ACCOUNT), _ -> true);

  private static final OpenQuestion SLOW = new OpenQuestion.Slow(_ -> true, Optional.empty());

  private static final FieldSelection FIELDS =
      new FieldSelection(
          new SolutionOutline(
              Stream.of(HangSamples.class.getNestMembers())
                  .map(type -> type.getName().replace('.', '/'))
                  .toList(),
              List.of()),
          new FieldQuery(List.of(FieldQuery.Selector.parse("all")), null));

  static {
    Simulation.prepare("simulated.HangSamples");
  }

  /** Offers a server some work, and fails two seconds later. It is stuck until the work is done. */
  private static final class Run implements EventListener {
    private final Supplier<HangSamples.Server> factory;
    private final int offers;
    private boolean isDone;
    private long failureNanos;

    Run(Supplier<HangSamples.Server> factory, int offers) {
      this.factory = factory;
      this.offers = offers;
    }

    long simulate() {
      isDone = false;
      EventHooks.setListenerFactory((_, _) -> this);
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
      Thread.sleep(Duration.ofSeconds(2));
      failureNanos = log.nowNanos();
      Investigation.beforeFailure(log);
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
      long hash = simulate();
      List<String> lines =
          Investigation.answer(question, failureNanos, FIELDS, cpuLimit, this::simulate);
      assertThat(simulate()).as("the same run after the investigation").isEqualTo(hash);
      return lines.stream()
          .map(it -> it.replaceAll(" ?\\((HangSamples.java:|line )\\d+\\)|HangSamples\\.", ""))
          .map(it -> it.replaceAll("\\d\\.\\d+ s", "T"))
          .toList();
    }

    @Override
    public Optional<Violation> account(long nanos, @Nullable Harm harm, List<ThreadPosition> all) {
      return Optional.of(ACCOUNT).filter(_ -> !isDone);
    }

    @Override
    public void onEvent(RecordedEvent entry) {}

    @Override
    public List<Violation> violations() {
      return List.of();
    }
  }

  private static List<String> answer(OpenQuestion question, Supplier<HangSamples.Server> server) {
    int offers = question instanceof OpenQuestion.Slow ? 15 : 1;
    return new Run(server, offers).answer(question, Duration.ofMinutes(1));
  }

  @Test
  void provesAMissingNotify() {
    assertThat(answer(STUCK, HangSamples.NoNotify::new))
        .containsExactly(
            "lost wakeup: a rerun woke the thread in NoNotify.work, and that got things moving again",
            "offered became 1 at T in NoNotify.offer",
            "that was after the thread began to wait, and no signal has reached it since");
  }

  @Test
  void namesWhatTheWriterRanBeforeItUnlocked() {
    assertThat(answer(STUCK, HangSamples.SkippedNotify::new))
        .endsWith(
            "before it unlocked, the thread that made that change also ran SkippedNotify.notifyIfFull");
  }

  @Test
  void namesASignalThatWentElsewhere() {
    assertThat(answer(STUCK, HangSamples.WrongMonitor::new))
        .endsWith(
            "the thread that made that change then called notifyAll() in WrongMonitor.offer, but that did not wake the waiting thread");
  }

  @Test
  void namesTheMethodThatEnteredAMonitor() {
    assertThat(answer(OpenQuestion.Stuck.ANYWHERE, HangSamples.BlockedInMonitor::new))
        .singleElement()
        .asString()
        .endsWith("and took it in BlockedInMonitor.offer");
  }

  @Test
  void namesTheLastReleaseOfAPermit() {
    assertThat(answer(STUCK, HangSamples.LeakedPermit::new))
        .contains(
            "on S0, the last call of release() in java was at T, in LeakedPermit.send, called from work, startWorker");
  }

  @Test
  void namesTheCodeThatCanceledATimer() {
    assertThat(answer(STUCK, HangSamples.CanceledTimer::new))
        .startsWith("on S0, the last call of cancel() in java was at T, in CanceledTimer.offer");
  }

  @Test
  void provesAMissingSignalEvenIfNoStageIsKnown() {
    assertThat(answer(OpenQuestion.Stuck.ANYWHERE, HangSamples.NoSignal::new))
        .startsWith(
            "lost wakeup: a rerun woke the thread in NoSignal.work, and it stopped waiting",
            "hasWork became true at T in NoSignal.offer");
  }

  @Test
  void provesThatASlowStageLacksASignal() {
    assertThat(answer(SLOW, HangSamples.NoSignal::new))
        .containsExactly(
            "lost wakeup: hasWork is written in NoSignal.offer, but no signal reaches the thread in NoSignal.work",
            "a rerun woke the thread after each write, and it stopped waiting 10 times out of 10");
  }

  @Test
  void claimsNoLostWakeupIfWakingTheThreadDoesNotHelp() {
    assertThat(answer(STUCK, HangSamples.WrongCondition::new))
        .containsExactly(
            "WrongCondition.work tests offered, which became 1 at T in WrongCondition.offer");
    assertThat(answer(SLOW, HangSamples.WrongCondition::new)).isEmpty();
  }

  @Test
  void findsTheArrayElementThatWasNeverCleared() {
    assertThat(answer(STUCK, HangSamples.StuckFlag::new))
        .singleElement()
        .asString()
        .startsWith(
            "StuckFlag.work tests busy[0], which became true at T in StuckFlag.offer; it was last cleared");
  }

  @Test
  void namesTheReturnThatEndedAThread() {
    assertThat(answer(STUCK, HangSamples.EarlyReturn::new))
        .startsWith(
            "a thread of S0 returned from EarlyReturn.work at T, and none has entered that method since",
            "EarlyReturn.work tests hasWork, which became true at T in EarlyReturn.offer");
  }

  @Test
  void namesAReturnBeforeTheLoopsFirstWait() {
    assertThat(answer(STUCK, HangSamples.ImmediateReturn::new).getFirst())
        .startsWith("a thread of S0 returned from ImmediateReturn.work at T");
  }

  @Test
  void namesTheLineThatTookALeakedLock() {
    assertThat(answer(OpenQuestion.Stuck.ANYWHERE, HangSamples.LeakedLock::new))
        .singleElement()
        .asString()
        .endsWith("has held a lock since T (for T), and took it in LeakedLock.offer");
  }

  @Test
  void findsTheLineThatWroteAValue() {
    assertThat(
            answer(new OpenQuestion.NewValue(0, 0, 1_000_000_000, 0, 1), HangSamples.NoNotify::new))
        .containsExactly("offered went from 0 to 1 at offer");
  }

  @Test
  void givesUpAtItsCpuLimit() {
    assertThat(new Run(HangSamples.NoNotify::new, 1).answer(STUCK, Duration.ZERO)).isEmpty();
  }
}
