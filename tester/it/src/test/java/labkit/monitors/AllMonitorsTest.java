package labkit.monitors;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AllMonitorsTest {

  /** Of these only made-up runs are tested, or the tests that tell them what is wrong. */
  private static final Set<String> OTHERS =
      Set.of(
          "OwnRules",
          "PromptHandlers",
          "RepeatedTasks",
          "KeptOverRestarts",
          "OneEntryAHeartbeat",
          "LeftBehind",
          "AcknowledgedSnapshots",
          "WonElections",
          "SaidToLead",
          "SingleServerPuts",
          "RequestNumbers");

  @Test
  void everyBreachNamesValidViolationKinds() {
    assertThat(Breach.all()).noneMatch(breach -> breach.isReportedBy("PASS"));
  }

  /** {@link BreachTest} lets them fail, which takes minutes. */
  @Test
  void eachRuleHasASolutionThatBreaksIt() {
    Set<String> named = new HashSet<>(OTHERS);
    named.add("AppliedOperations"); // finds nothing by itself
    Breach.all().forEach(breach -> named.add(breach.rule()));
    assertThat(named).containsExactlyInAnyOrderElementsOf(MonitorNames.all());
  }
}
