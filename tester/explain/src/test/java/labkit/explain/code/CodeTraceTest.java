package labkit.explain.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.Subject;
import labkit.events.TraceLevel;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import labkit.timeline.CodeTrace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import simulated.Journeys;

@Tag("simulated")
class CodeTraceTest {
  private static final Investigation.Question QUESTION =
      new Investigation.Question(
          Subject.NONE,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          false,
          Long.MAX_VALUE);

  static {
    Simulation.prepare("simulated.Journeys");
  }

  private static Simulation.Outcome simulate(String route) {
    return Simulation.run(
        1,
        SimulationOptions.DEFAULT,
        () -> {
          EventLog log = new EventLog(Simulation::nanosSinceStart, TraceLevel.EVENTS_ONLY);
          new Journeys().travel(route);
          log.end(new Event.Failed("wrong"));
        });
  }

  private static CodeTrace record(String route) {
    Simulation.Outcome original = simulate(route);
    assertThat(original.failure()).isNull();
    return Investigation.answer(
            QUESTION,
            InvestigationTest.classesIn(Journeys.class),
            Duration.ofMinutes(1),
            () -> {
              assertThat(simulate(route).hash()).as("the recorded run").isEqualTo(original.hash());
              return Optional.empty();
            })
        .trace()
        .apply(List.of())
        .orElseThrow();
  }

  private static CodeTrace.Value producerOfArrival(CodeTrace trace) {
    CodeTrace.Value arrival =
        trace.values().stream()
            .filter(it -> methodOf(trace, it).equals("Journeys.arrive"))
            .findFirst()
            .orElseThrow();
    assertThat(arrival.name() + " = " + arrival.text()).isEqualTo("value = 7");
    assertThat(arrival.route()).isEqualTo(CodeTrace.Origin.COPY);
    return trace.values().get(arrival.producer());
  }

  private static String methodOf(CodeTrace trace, CodeTrace.Value value) {
    return trace
        .methods()
        .get(trace.sites().get(trace.steps().get(value.step()).site()).method())
        .name();
  }

  @ParameterizedTest
  @ValueSource(strings = {"record", "conditional", "thread", "codec", "list", "queue"})
  void skipsPlainCopies(String route) {
    CodeTrace trace = record(route);
    assertThat(methodOf(trace, producerOfArrival(trace))).isEqualTo("Journeys.produce");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"field", "notify", "volatile", "increment", "map", "array", "future", "long run"})
  void stopsWhereAValueWasStored(String route) {
    CodeTrace trace = record(route);
    CodeTrace.Value stored = producerOfArrival(trace);
    assertThat(methodOf(trace, stored)).isEqualTo("Journeys.store");
    assertThat(methodOf(trace, trace.values().get(stored.producer())))
        .isEqualTo("Journeys.produce");
  }

  @Test
  void keepsAnExcerptOfALongRunAndSaysWhereTheRecordEnds() {
    CodeTrace trace = record("long run after many stores");
    assertThat(trace.steps()).hasSizeLessThan(20_000);
    assertThat(methodOf(trace, producerOfArrival(trace))).isEqualTo("Journeys.store");
    assertThat(producerOfArrival(trace).origin()).isEqualTo(CodeTrace.Origin.FORGOTTEN);
  }

  @Test
  void givesTheStatementAfterAConstructorsCallItsOwnLine() {
    CodeTrace trace = record("field");

    assertThat(lineOf(trace, "arrived")).isEqualTo(trace.sites().getFirst().line() + 1);
  }

  @Test
  void storesASwitchExpressionsValueAfterItsLastCaseRatherThanInIt() {
    CodeTrace trace = record("switch");
    assertThat(lineOf(trace, "chosen")).isEqualTo(lineOf(trace, "selector") + 4);
  }

  private static int lineOf(CodeTrace trace, String name) {
    CodeTrace.Value first =
        trace.values().stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
    return trace.sites().get(trace.steps().get(first.step()).site()).line();
  }

  @Test
  void startsARunThatPassesAtEachLineOfItsScript() {
    Runnable run =
        () ->
            Simulation.run(
                1,
                SimulationOptions.DEFAULT,
                () -> {
                  EventLog log = new EventLog(Simulation::nanosSinceStart, TraceLevel.EVENTS_ONLY);
                  Journeys journeys = new Journeys();
                  for (String route : List.of("map", "queue")) {
                    log.add(new Event.ScriptLine(1, route, null));
                    journeys.travel(route);
                  }
                  log.add(new Event.ScriptLine(3, "end", null));
                });
    List<String> classes = InvestigationTest.classesIn(Journeys.class);
    CodeTrace trace =
        Walkthrough.record(classes, 0, Duration.ofMinutes(1), run).get().orElseThrow();

    assertThat(trace.starts()).map(CodeTrace.Start::remark).containsSubsequence("map", "queue");
    assertThat(trace.starts()).allMatch(it -> it.reason() == CodeTrace.Reason.STAGE);
  }

  @Test
  void saysSoIfTheRerunEndsBeforeTheFailure() {
    Investigation.Answer answer =
        Investigation.answer(
            QUESTION,
            InvestigationTest.classesIn(Journeys.class),
            Duration.ofMinutes(1),
            Optional::empty);

    assertThat(answer.trace().apply(List.of())).isEmpty();
    assertThat(answer.problem().orElseThrow()).startsWith("there is no Code view");
  }
}
