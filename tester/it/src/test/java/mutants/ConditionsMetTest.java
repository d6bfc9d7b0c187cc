package mutants;

import static labkit.Requirement.AGREEMENT;
import static labkit.Requirement.CALL_RETURNS;
import static labkit.Requirement.CLERK_RETURNS;
import static labkit.Requirement.COMMIT;
import static labkit.Requirement.DEPOSED_SUBMIT;
import static labkit.Requirement.ELECTION;
import static labkit.Requirement.EXECUTION;
import static labkit.Requirement.FOLLOWER_PROGRESS;
import static labkit.Requirement.FOLLOWER_SUBMIT;
import static labkit.Requirement.REPLICAS_CATCH_UP;
import static labkit.Requirement.STABLE_LEADER;
import static labkit.Requirement.START_RETURNS;
import static labkit.Requirement.SUBMIT_RETURNS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.MoreOf;
import labkit.Requirement;
import labkit.cluster.requirements.Phase;
import labkit.events.WorkDone;
import labkit.script.BundledScenarios;
import labkit.script.Scenario;
import labkit.verdict.TaskResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A check is only as good as the situations that it meets. This counts the explored scenarios in
 * which the reference meets each monitored condition in each phase. They are part of every default
 * plan, and need no lucky seed. If a count is zero, widen a table in choices.txt.
 */
@Tag("long")
class ConditionsMetTest {

  static Stream<Arguments> monitoredRequirements() {
    return Stream.of(
        Arguments.of(
            "raft",
            List.of(ELECTION, COMMIT, AGREEMENT, FOLLOWER_PROGRESS, START_RETURNS, STABLE_LEADER)),
        Arguments.of(
            "rsm",
            List.of(DEPOSED_SUBMIT, FOLLOWER_SUBMIT, EXECUTION, SUBMIT_RETURNS, REPLICAS_CATCH_UP)),
        Arguments.of("kvraft", List.of(CLERK_RETURNS)),
        Arguments.of("shardkv", List.of(CALL_RETURNS)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("monitoredRequirements")
  @MoreOf("FullMarksTest.theStudentsFixEarnsEveryPoint")
  void theScenariosMeetEachConditionInEveryPhase(String labPackage, List<Requirement> monitored) {
    List<String> expected = new ArrayList<>();
    for (Requirement requirement : monitored) {
      Stream.of(Phase.values())
          .filter(phase -> isPossible(requirement, phase))
          .forEach(phase -> expected.add(requirement + " " + phase));
    }

    Map<String, Integer> counts = countConditions(labPackage);

    counts.forEach((key, count) -> System.out.printf("%5d %s%n", count, key));
    assertThat(counts.keySet()).containsAll(expected);
  }

  private static boolean isPossible(Requirement requirement, Phase phase) {
    return switch (phase) {
      case FIRST_TERM, LATER_TERM -> requirement != ELECTION;
      // Only Lab 3's tests see which index a command gets.
      case AFTER_TRUNCATION_SNAPSHOT_AND_RESTART -> requirement.lab() == 3;
      default -> true;
    };
  }

  private static Map<String, Integer> countConditions(String labPackage) {
    WorkDone total = WorkDone.NONE;
    try (SimulationWorker worker = SimulationWorker.forScripts(Optional.empty(), labPackage, "")) {
      for (Scenario scenario : BundledScenarios.of(labPackage)) {
        TaskResult result = worker.run(scenario.script(Scenario.NO_STALL), scenario.number());
        assertThat(result.failure()).isNull();
        total = total.plus(result.work());
      }
    }
    return total.conditionsMet();
  }
}
