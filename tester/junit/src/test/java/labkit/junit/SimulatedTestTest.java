package labkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.TestAbortedException;

@Tag("long")
class SimulatedTestTest {

  private static Throwable failureOf(Launch launch) {
    assertThat(launch.thrown()).hasSize(1);
    return launch.thrown().getFirst();
  }

  private static List<ProcessHandle> simulators() {
    return ProcessHandle.current().children().toList();
  }

  @Test
  void aFailureIsMinimizedAndReplaysIdenticallyInAFreshJvm() {
    Launch sweep = Launch.of("Failing#lostUpdate");
    String report = String.valueOf(failureOf(sweep).getMessage());
    assertThat(report)
        .contains("expected: <2> but was: <1>", "is preempted", "Persister.java:")
        .contains("replay: mvn test -Dtest='Failing#lostUpdate' -Dsim.seed=");
    assertThat(sweep.output().lines()).containsExactly("saves: 1");

    simulators().forEach(ProcessHandle::destroyForcibly);
    await().until(() -> simulators().isEmpty());
    String seed = report.substring(report.lastIndexOf('=') + 1);
    assertThat(failureOf(Launch.of("Failing#lostUpdate", Map.of("sim.seed", seed))))
        .hasMessage(report);
  }

  @ParameterizedTest
  @CsvSource({
    "Failing#deadlock, deadlock",
    "Failing#dataRace, data race: Failing.unguarded",
    "Failing#getThenPut, expected: <xx> but was: <x>",
    "Failing#chainedAppends, but was: <(())>",
    "Failing#waitWithoutLoop, wakes up spuriously",
    "Failing#awaitWithoutLoop, wakes up spuriously",
    "Failing#leaksState, seed 1 passed at first but fails now",
    "Failing#uncaughtException, NumberFormatException",
    "Failing#waitsForever, did not finish in 5 s",
    "Failing#tooSlow, exceeded timeout of 1000 ms by 1000 ms",
    "Failing#opensSocket, not supported in simulation: Socket",
    "Failing#exits, not supported in simulation: System.exit",
    "Models#lostUpdate, 'expected 2, but found 1'",
    "Models#swallowedNull, returned null",
    "Models#noResults, proves nothing",
    "Models#dataRace, data race: Models.unguarded",
    "Failing$Cleanup, cleanup failed"
  })
  void reportsEachKindOfFailure(String sample, String expected) {
    assertThat(failureOf(Launch.of(sample)))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("seed ")
        .hasMessageContainingAll(expected, "replay: ");
  }

  @Test
  void recordingAHistoryCausesNoRace() {
    Launch launch = Launch.of("Models#checksWithoutJoining");
    assertThat(launch.results()).hasSize(1);
    assertThat(launch.thrown()).isEmpty();
  }

  @Test
  void checkingAHistoryTakesNoVirtualTime() {
    assertThat(Launch.of("Models#checksInNoTime").output()).contains("5 of 5 seeds passed");
  }

  @Test
  void aHistoryNeedsTheSimulator() {
    assertThat(failureOf(Launch.of("Models#notSimulated"))).hasMessageContaining("@SimulatedTest");
  }

  @Test
  void replaysAnInheritedNestedTestThroughItsSubclass() {
    assertThat(failureOf(Launch.of("Failing$Heir"))).hasMessageContaining("-Dtest='Failing$Heir' ");
  }

  @Test
  void theReplayCommandRepeatsAnOverrideOfRaces() {
    System.setProperty("sim.races", "false");
    try {
      assertThat(failureOf(Launch.of("Failing#exits"))).hasMessageEndingWith(" -Dsim.races=false");
    } finally {
      System.clearProperty("sim.races");
    }
  }

  @Test
  void runsWhatLibrariesDoAndRepeatsItExactly() {
    Launch first = Launch.of("LibraryStyles");
    assertThat(first.thrown()).isEmpty();
    assertThat(first.results()).hasSize(13);
    List<ProcessHandle> jvms = simulators();

    assertThat(Launch.of("LibraryStyles").output()).isEqualTo(first.output());
    assertThat(simulators()).as("the JVMs are reused").hasSameElementsAs(jvms);
  }

  @Test
  void runsInheritedAndNestedLifecycleMethodsInOrder() {
    Launch launch = Launch.of("Lifecycle$Derived");
    assertThat(launch.thrown()).isEmpty();
    assertThat(launch.output().lines())
        .contains(
            "[beforeAll, baseBefore, derivedBefore, innerBefore, test true, innerAfter,"
                + " derivedAfter, baseAfter]");
  }

  @Test
  void givesEachSeedFreshTempDirsAndExtensions() {
    Launch launch = Launch.of("Features$Injection");
    assertThat(launch.thrown()).isEmpty();
    assertThat(launch.output()).contains("3 of 3 seeds passed");
  }

  @Test
  void simulatesEachInvocationOfAParameterizedTest() {
    Launch launch = Launch.of("Features$Parameterized");
    assertThat(launch.results()).hasSize(3);
    assertThat(failureOf(launch)).hasMessageContainingAll("seed 1: ", "<2>");
  }

  @Test
  void afterAllFailsInThisJvmOnlyIfAPlainTestRan() {
    Launch simulated = Launch.of("Features$Cleanup#simulated");
    assertThat(simulated.results()).hasSize(1);
    assertThat(simulated.thrown()).isEmpty();
    assertThat(failureOf(Launch.of("Features$Cleanup"))).isInstanceOf(NullPointerException.class);
  }

  @Test
  void abortsOnlyIfEverySeedFailsAnAssumption() {
    assertThat(failureOf(Launch.of("Lifecycle$Conditions#neverApplies")))
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContaining("no database");
    Launch mixed = Launch.of("Lifecycle$Conditions#sometimesApplies");
    assertThat(mixed.thrown()).isEmpty();
    assertThat(mixed.output()).contains("failed an assumption");
  }

  @Test
  void abortsIfAHistoryIsUndecided() {
    assertThat(failureOf(Launch.of("Models#undecided")))
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContainingAll("linearizability is undecided", "replay: ");
  }

  @Test
  void abortsOnAJUnit4Assumption() {
    assertThat(failureOf(Launch.of("Lifecycle$Conditions#failsAJUnit4Assumption")))
        .isInstanceOf(TestAbortedException.class)
        .hasMessage("no database");
  }

  @Test
  void honorsConditionsAndSystemProperties() {
    assertThat(Launch.of("Lifecycle$Conditions#disabled").results()).isEmpty();
    System.setProperty("user.color", "green");
    try {
      assertThat(Launch.of("Lifecycle$Conditions#seesProperty").output()).contains("2 of 2 seeds");
    } finally {
      System.clearProperty("user.color");
    }
  }

  @Test
  void propertiesOverrideTheAnnotation() {
    assertThat(
            Launch.of("Failing#dataRace", Map.of("sim.races", "false", "sim.seeds", "3")).output())
        .contains("3 of 3 seeds passed");
    assertThat(Launch.of("Lifecycle$Derived", Map.of("sim.seeds", "2")).output())
        .contains("2 of 2 seeds passed");
  }

  @ParameterizedTest
  @CsvSource({"sim.seed, -1", "sim.seeds, 0", "sim.seeds, 1-5", "sim.races, 1", "sim.debug, 70000"})
  void rejectsAnInvalidProperty(String key, String value) {
    assertThat(failureOf(Launch.of("Failing#lostUpdate", Map.of(key, value))))
        .isInstanceOf(ExtensionConfigurationException.class)
        .hasMessageStartingWith(key + "=" + value);
  }

  @ParameterizedTest
  @CsvSource({"Factory, @TestFactory", "NoSeeds, must be positive"})
  void refusesWhatItCannotSimulate(String sample, String expected) {
    Launch launch = Launch.of("Refused$" + sample);
    assertThat(launch.thrown())
        .isNotEmpty()
        .hasSameSizeAs(launch.results())
        .hasOnlyElementsOfType(ExtensionConfigurationException.class)
        .allSatisfy(thrown -> assertThat(thrown).hasMessageContaining(expected));
  }

  @Test
  void aTimeoutStopsTheSweepAndItsJvm() {
    List<ProcessHandle> before = simulators();
    assertThat(failureOf(Launch.of("Failing#endlessSweep"))).isInstanceOf(TimeoutException.class);
    await().until(() -> before.containsAll(simulators()));
    assertThat(Launch.of("Failing#shortTimeout").output()).contains("seed 1 passed");
  }

  @Test
  void theSimulatorExitsWhenJUnitIsKilled() throws Exception {
    Process junit =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Launch.class.getName(),
                "Failing#endlessSweep")
            .start();
    try {
      ProcessHandle simulator =
          await()
              .atMost(Duration.ofMinutes(1))
              .until(() -> junit.children().filter(this::isJava).toList(), it -> !it.isEmpty())
              .getFirst();
      junit.destroyForcibly();
      await().atMost(Duration.ofMinutes(1)).until(() -> !isJava(simulator));
    } finally {
      junit.destroyForcibly();
    }
  }

  /** False for a zombie, which counts as alive until some other process reaps it. */
  private boolean isJava(ProcessHandle process) {
    return process.info().command().filter(command -> command.contains("bin")).isPresent();
  }
}
