package labkit.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RotationTest {

  private static final String ROLES = "rotate roles\ntable sample 4A\n";
  private static final String LIMITS = "rotate maxraftstate -1 300\ntable sample 4A\n";

  private static List<String> scripts(String file) {
    return ChoiceTable.scenarios(ChoiceTable.parse(file)).stream()
        .map(scenario -> String.join("; ", scenario.lines()))
        .toList();
  }

  private static String choiceOf(int options) {
    StringBuilder choice = new StringBuilder("Which?\n");
    for (int i = 0; i < options; i++) {
      choice.append("- => set unused ").append(i).append('\n');
    }
    return choice.toString();
  }

  @Test
  void everyServerReplacesEveryOtherWithoutMoreScenarios() {
    assertThat(scripts(ROLES + choiceOf(6) + "elect S0; elect S1"))
        .containsExactlyInAnyOrder(
            "elect S0; elect S1",
            "elect S0; elect S2",
            "elect S1; elect S0",
            "elect S1; elect S2",
            "elect S2; elect S0",
            "elect S2; elect S1");
  }

  /** Simply counting the scenarios off would pair each option with only half of the roles. */
  @Test
  void anOptionMeetsEveryAssignmentOfRoles() {
    assertThat(scripts(ROLES + choiceOf(6) + "Then?\n- => crash S0 S1\n- => restart S0 S1"))
        .hasSize(12)
        .doesNotHaveDuplicates();
  }

  @Test
  void theSentencesNameTheSameServersAsTheLines() {
    assertThat(scripts(ROLES + choiceOf(5) + "servers 5\nS4 leads. => elect S4"))
        .allMatch(script -> script.matches("servers 5; # (S[0-4]) leads.; elect \\1"))
        .anyMatch(script -> script.endsWith("S3"));
  }

  @Test
  void theStoreOfAShardedServiceKeepsItsName() {
    assertThat(scripts(ROLES + choiceOf(3) + "groups 2; connect C0 to S0 S200"))
        .extracting(script -> StringUtils.substringAfter(script, "to "))
        .containsExactlyInAnyOrder("S0 S200", "S0 S201", "S0 S202");
  }

  @Test
  void aTableMayKeepItsRolesAndAStalledScenarioAlwaysDoes() {
    assertThat(scripts(ROLES + "keep roles\n" + choiceOf(3) + "elect S0")).containsOnly("elect S0");
    assertThat(scripts(ROLES + "allow stall on S0")).containsOnly("allow stall on S0");
  }

  @Test
  void theLimitChangesBeforeTheFirstCrash() {
    assertThat(scripts(LIMITS + choiceOf(3) + "maxraftstate 500; heal; crash S0; restart S0"))
        .extracting(script -> script.replaceAll("# [^;]*; ", ""))
        .containsExactlyInAnyOrder(
            "maxraftstate 500; heal; crash S0; restart S0",
            "maxraftstate 500; heal; change maxraftstate to -1; crash S0; restart S0",
            "maxraftstate 500; heal; change maxraftstate to 300; crash S0; restart S0");
  }

  @Test
  void aScenarioWithoutSnapshotsGetsNoLimit() {
    assertThat(scripts(LIMITS + choiceOf(3) + "restart S0")).containsOnly("restart S0");
  }

  /** The assignments' settings. {@code EdgeCases} has the special keys and values. */
  @ParameterizedTest
  @CsvSource({
    "raft, servers 2",
    "raft, servers 4",
    "raft, servers 5",
    "raft, servers 7",
    "raft, padded to 100000",
    "raft, attempt 130",
    "raft, snapshot S",
    "rsm, servers 5",
    "rsm, maxraftstate 300",
    "rsm, maxraftstate to -1",
    "rsm, maxraftstate to 20000",
    "kvraft, servers 5",
    "kvraft, padded to 70000",
    "kvraft, maxraftstate 20000",
    "kvraft, maxraftstate to -1",
    "kvraft, maxraftstate to 300",
    "kvraft, maxraftstate to 20000",
    "shardkv, leave C0 G2",
    "shardkv, padded to 70000",
    "shardkv, maxraftstate 300",
    "shardkv, maxraftstate 20000",
    "shardkv, maxraftstate to -1",
    "shardkv, maxraftstate to 20000"
  })
  void someScenarioRestartsAServerAfterEachSetting(String lab, String setting) {
    assertThat(BundledScenarios.of(lab))
        .extracting(scenario -> String.join("\n", scenario.lines()))
        .anyMatch(script -> StringUtils.substringAfter(script, setting).contains("\nrestart "));
  }
}
