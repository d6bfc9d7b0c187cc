package labkit.explain.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.RecordedEvent;
import labkit.events.Subject;
import labkit.events.TraceLevel;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import labkit.timeline.CodeTrace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.WrongResults;

/** The lines behind a wrong result or an exception. */
@Tag("simulated")
class SuspectLinesTest {

  static {
    Simulation.prepare("simulated.WrongResults");
  }

  private static final class Run {

    private final Supplier<WrongResults.Server> server;
    private Optional<RecordedEvent> result = Optional.empty();

    Run(Supplier<WrongResults.Server> server) {
      this.server = server;
    }

    Simulation.Outcome simulate() {
      return Simulation.run(1, SimulationOptions.DEFAULT, this::body);
    }

    private void body() throws InterruptedException {
      EventLog log = new EventLog(Simulation::nanosSinceStart, TraceLevel.EVENTS_ONLY);
      try {
        int answer = server.get().answer();
        log.add(new Event.Returned(0, Event.Answer.DONE, String.valueOf(answer)));
        result = Optional.of(log.entries().getLast());
      } finally {
        log.end(new Event.Failed("wrong"));
      }
    }
  }

  private static List<String> leads(Supplier<WrongResults.Server> server) {
    return InvestigationTest.describe(answer(server));
  }

  private static Investigation.Answer answer(Supplier<WrongResults.Server> server) {
    Run run = new Run(server);
    Simulation.Outcome original = run.simulate();
    Investigation.Question question =
        new Investigation.Question(
            Subject.NONE,
            Optional.empty(),
            run.result,
            Optional.empty(),
            Optional.empty(),
            original.failure() != null,
            0);
    Investigation.Answer answer =
        Investigation.answer(
            question,
            InvestigationTest.classesIn(WrongResults.class),
            Duration.ofMinutes(1),
            () -> Optional.ofNullable(run.simulate().failure()));
    assertThat(run.simulate().hash()).as("the same run afterward").isEqualTo(original.hash());
    return answer;
  }

  @Test
  void theCodeViewMarksTheLinesOnlyIfTheyAreWanted() {
    Investigation.Answer all = answer(WrongResults.StaleView::new);
    assertThat(all.trace().apply(all.leads()).orElseThrow().starts())
        .map(CodeTrace.Start::remark)
        .containsAll(all.leads().stream().map(Lead::fact).toList());

    Investigation.Answer bare = answer(WrongResults.StaleView::new);
    assertThat(bare.trace().apply(List.of()).orElseThrow().starts())
        .allMatch(it -> it.remark().isEmpty());
  }

  @Test
  void saysWhichLineStoredAValueThatTheCallReturned() {
    assertThat(leads(WrongResults.Forgetful::new))
        .containsExactly(
            "Forgetful.reset: the failing call's result was computed here; vote = -1",
            "Forgetful.answer: this call led to line N in reset");
  }

  @Test
  void namesTheLineThatThrewAndTheLastWriteThatItRead() {
    assertThat(leads(WrongResults.Throws::new))
        .containsExactly(
            "Throws.answer: the exception was thrown here; next = 2 from line N in advance at T",
            "Throws.advance: set next to 2, which line N in answer read; called from line N in answer");
  }

  @Test
  void namesTheCallerOfAnExceptionAndTheTestThatLedToIt() {
    assertThat(leads(WrongResults.ChangedAnyway::new))
        .startsWith(
            "ChangedAnyway.check: the exception was thrown here, called from line N in answer; amount = 5, limit = 2 from line N in answer at T",
            "ChangedAnyway.check: this test led to line N; amount = 5, limit = 2 from line N in answer at T",
            "ChangedAnyway.answer: set limit to 2, which line N in check read");
  }

  @Test
  void describesTheCallThatThrewRatherThanTheLatestOne() {
    assertThat(leads(WrongResults.TwoSenders::new))
        .first()
        .asString()
        .contains("thrown here, called from line N in answer", "peer = 1");
  }

  @Test
  void namesTheLineThatFirstCompletedTheFutureBehindAResult() {
    assertThat(leads(WrongResults.HandedOver::new))
        .anyMatch(it -> it.startsWith("HandedOver.deliver: "))
        .noneMatch(it -> it.contains("giveUp"));
  }

  @Test
  void findsTheSameLinesAgainAfterARunWithManyObjects() {
    List<String> first = leads(WrongResults.Wasteful::new);

    assertThat(leads(WrongResults.Wasteful::new)).isNotEmpty().isEqualTo(first);
  }

  @Test
  void showsTheConditionBehindAResult() {
    assertThat(leads(WrongResults.HalfChecked::new))
        .anyMatch(it -> it.matches("HalfChecked.answer: .*(isGranted = true|vote = -1).*"));
  }

  @Test
  void showsTheTestThatChoseAConstantResult() {
    assertThat(leads(WrongResults.LeftBehind::new).getFirst())
        .startsWith("LeftBehind.put: the failing call's result was computed here; returned 409, ");
  }

  @Test
  void namesTheViewBehindAConcurrentModificationAndTheChangeThatInvalidatedIt() {
    assertThat(leads(WrongResults.StaleView::new))
        .satisfiesExactly(
            it -> assertThat(it).startsWith("StaleView.answer: the exception was thrown here"),
            it -> assertThat(it).startsWith("StaleView.build: took subList() of log"),
            it -> assertThat(it).startsWith("StaleView.append: called add() on log, which inv"));
  }

  @Test
  void doesNotRecordACallThatOnlyTheKitMakes() {
    assertThat(leads(WrongResults.Compared::new))
        .isNotEmpty()
        .noneMatch(it -> it.contains("equals"));
  }
}
