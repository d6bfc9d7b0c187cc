package labkit.simulator.choices;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import labkit.cluster.RunSettings;
import labkit.cluster.internal.SimulatedTest;
import labkit.events.TraceLevel;
import labkit.simulator.Simulation;
import labkit.simulator.Simulation.Outcome;
import labkit.simulator.SimulationOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import simulated.ChoiceSamples;

/**
 * The simulator can enable any subset of a run's injected faults and delays. Minimization depends
 * on this.
 */
@Tag("simulated")
@Tag("long")
class ChoicesTest {

  private static final String TEST_CLASS = "raft.RaftTest";
  private static final int POLICIES = 4;

  /** The kinds whose value is a duration. Other values depend on which threads are waiting. */
  private static final Set<ChoiceKind> DURATION_KINDS =
      EnumSet.of(
          ChoiceKind.ABSENCE,
          ChoiceKind.MESSAGE_TIME,
          ChoiceKind.DISK_TIME,
          ChoiceKind.REQUEST_DELAY);

  static {
    Simulation.prepare(TEST_CLASS, "simulated.ChoiceSamples", SimulatedTest.class.getName());
  }

  private static Outcome runTest(
      String test, long seed, Set<Fault> faults, AllowedInjections allowed) {
    RunSettings settings = new RunSettings(seed, Set.of(), TraceLevel.NONE);
    SimulationOptions options =
        new SimulationOptions(faults).with(allowed, InjectionRecordingLevel.IDS);
    return Simulation.run(seed, options, () -> SimulatedTest.run(TEST_CLASS, test, settings));
  }

  private static Outcome run(long seed, AllowedInjections allowed) {
    Outcome outcome = runTest("TestUnreliableAgree3C", seed, Set.of(), allowed);
    assertThat(outcome.failure()).isNull();
    return outcome;
  }

  private static AllowedInjections only(List<Injection> choices) {
    return new AllowedInjections.Only(
        choices.stream().map(Injection::id).collect(Collectors.toSet()));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void aRunWithoutChoicesIsDeterministic(long seed) {
    Outcome calm = run(seed, AllowedInjections.NONE);
    assertThat(calm.injections()).isEmpty();
    assertThat(run(seed, AllowedInjections.NONE).hash()).isEqualTo(calm.hash());
    assertThat(run(seed, AllowedInjections.ALL).hash()).isNotEqualTo(calm.hash());
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void allowingTheRecordedChoicesReproducesTheRun(long seed) {
    Outcome full = run(seed, AllowedInjections.ALL);
    assertThat(full.injections()).hasSizeGreaterThan(500);
    Outcome again = run(seed, only(full.injections()));
    assertThat(again.hash()).isEqualTo(full.hash());
    assertThat(again.injections()).isEqualTo(full.injections());
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void choiceIdsAreUnique(long seed) {
    assertThat(run(seed, AllowedInjections.ALL).injections())
        .extracting(Injection::id)
        .doesNotHaveDuplicates();
  }

  @Test
  void aKindFilterAllowsOnlyThoseKinds() {
    Set<ChoiceKind> lost = EnumSet.of(ChoiceKind.LOST_REQUEST, ChoiceKind.LOST_REPLY);
    List<Injection> choices = run(1, new AllowedInjections.Kinds(lost)).injections();
    assertThat(choices).hasSizeGreaterThan(20);
    assertThat(kinds(choices)).isEqualTo(lost);
  }

  private static Set<ChoiceKind> kinds(List<Injection> choices) {
    return choices.stream().map(Injection::kind).collect(Collectors.toSet());
  }

  // If values were drawn in sequence, removing one choice would shift all later ones.
  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void removingChoicesKeepsTheValuesOfTheRest(long seed) {
    List<Injection> full = run(seed, AllowedInjections.ALL).injections();
    List<Injection> subset = new ArrayList<>();
    for (int i = 0; i < full.size(); i++) {
      if (i % 3 > 0) {
        subset.add(full.get(i));
      }
    }
    Map<Long, Injection> before =
        full.stream().collect(Collectors.toMap(Injection::id, Function.identity()));
    List<Injection> remaining = run(seed, only(subset)).injections();
    assertThat(remaining).hasSizeGreaterThan(full.size() / 10);
    assertThat(remaining)
        .filteredOn(choice -> DURATION_KINDS.contains(choice.kind()))
        .isNotEmpty()
        .allMatch(choice -> choice.value() == requireNonNull(before.get(choice.id())).value());
  }

  @Test
  void eachKindOfChoiceIsMade() {
    Set<ChoiceKind> made = EnumSet.noneOf(ChoiceKind.class);
    for (long seed = 0; seed < POLICIES; seed++) {
      Set<Fault> all = EnumSet.allOf(Fault.class);
      made.addAll(
          kinds(runTest("TestUnreliableChurn3C", seed, all, AllowedInjections.ALL).injections()));
      made.addAll(
          kinds(runTest("TestFigure8Unreliable3C", seed, all, AllowedInjections.ALL).injections()));
      made.addAll(kinds(runSample(seed, AllowedInjections.ALL, ChoiceSamples::work).injections()));
    }
    Set<ChoiceKind> notMade = EnumSet.complementOf(EnumSet.copyOf(made));
    assertThat(notMade).as("only torture tests inject crashes").containsExactly(ChoiceKind.CRASH);
  }

  private static Outcome runSample(long seed, AllowedInjections allowed, Simulation.Body body) {
    SimulationOptions options =
        SimulationOptions.DEFAULT.with(allowed, InjectionRecordingLevel.DETAILS);
    Outcome outcome = Simulation.run(seed, options, body);
    assertThat(outcome.failure()).isNull();
    return outcome;
  }

  @Test
  void describesEachChoiceByTimeThreadAndLocation() {
    List<Injection> choices = new ArrayList<>();
    for (long seed = 0; seed < POLICIES; seed++) {
      choices.addAll(runSample(seed, AllowedInjections.ALL, ChoiceSamples::work).injections());
    }
    assertThat(choices)
        .extracting(Injection::toString)
        .allMatch(line -> line.matches("\\d\\.\\d{6} s: (worker-\\d|main).*"))
        .anyMatch(line -> line.matches(".* at ChoiceSamples.java:\\d+, yield"))
        .anyMatch(line -> line.matches(".* at ChoiceSamples.java:\\d+, absence of \\d+\\.\\d+ ms"))
        .anyMatch(line -> line.matches(".* at ChoiceSamples.java:\\d+, wake: place [1-4]"));
  }

  // An election timer must not change because another thread's message was late.
  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void eachThreadHasItsOwnRandomSequence(long seed) {
    List<List<String>> drawn = Collections.synchronizedList(new ArrayList<>());
    Outcome full = runSample(seed, AllowedInjections.ALL, () -> drawn.add(ChoiceSamples.numbers()));
    runSample(seed, AllowedInjections.NONE, () -> drawn.add(ChoiceSamples.numbers()));
    assertThat(full.injections()).isNotEmpty();
    assertThat(drawn.get(0)).hasSize(50).doesNotHaveDuplicates();
    assertThat(drawn.get(1)).isEqualTo(drawn.get(0));
  }
}
