package labkit.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbsencesTest {

  private static final String ABSENCES =
      """
      rotate absences
      How?
      - => crash $away
      - [4C] => pause {$away}
      expect recovery without $away; elect S0; maxraftstate 300
      table sample 4A
      """;

  /** Six copies of a scenario. */
  private static List<Scenario> repeatsOf(String rows) {
    String copies =
        IntStream.range(0, 6).mapToObj("- => set n %d\n"::formatted).collect(Collectors.joining());
    String file = ABSENCES + "Which?\n" + copies + rows + "\nexpect recovery";
    return repeats(ChoiceTable.scenarios(ChoiceTable.parse(file)));
  }

  private static List<Scenario> repeats(List<Scenario> scenarios) {
    return scenarios.stream().filter(it -> it.number() > 1000).toList();
  }

  private static List<String> scripts(String rows) {
    return repeatsOf(rows).stream().map(it -> String.join("; ", it.lines())).toList();
  }

  @Test
  void eachServerIsAwayUnderEachOtherLeader() {
    assertThat(scripts("heal"))
        .hasSize(6)
        .doesNotHaveDuplicates()
        .allMatch(script ->
            script.matches(
                "maxraftstate 300; heal; crash (S.); expect recovery without \\1; elect (?!\\1)S."));
  }

  @Test
  void aServerLeavesBeforeTheScenarioOnlyIfTheScenarioDoesNotNameIt() {
    assertThat(scripts("elect S0; submit S1 a"))
        .filteredOn(script -> script.startsWith("maxraftstate 300; crash"))
        .hasSize(3)
        .allMatch(script -> script.contains("crash S2; elect S0; submit S1 a; expect recovery"));
  }

  @Test
  void aScenarioWithAFaultOfItsOwnKeepsAllServers() {
    assertThat(scripts("crash S0; elect S1"))
        .hasSize(6)
        .allMatch(
            script -> script.matches("maxraftstate 300; crash S0; elect S1; crash S[12]; .*"));
  }

  @Test
  void theMinorityIsAsLargeAsPossibleAndHasOnlyVoters() {
    assertThat(scripts("servers 5; heal")).allMatch(it -> it.matches(".*; crash S. S.; .*"));
    assertThat(scripts("servers 4; voters 3; heal"))
        .allMatch(it -> it.matches(".*crash S[0-2];.*"));
    assertThat(scripts("servers 2")).isEmpty();
  }

  @Test
  void aShardedServiceGetsASpareGroupAndLosesAServerOfEachGroup() {
    assertThat(scripts("groups 2; maxraftstate 500; heal"))
        .allMatch(
            it -> it.matches("groups 3; maxraftstate 500; heal; crash S10(.) S20\\1 S30\\1;.*"));
  }

  @Test
  void aRepeatStaysInItsPart() {
    assertThat(repeatsOf("When?\n- => heal\n- [4C] => heal"))
        .filteredOn(it -> it.lines().stream().anyMatch(line -> line.startsWith("pause")))
        .isNotEmpty()
        .allMatch(it -> it.part().equals("4C"));
  }

  /** A clerk that tries the servers in a fixed order may fail for only one of the six pairs. */
  @ParameterizedTest
  @CsvSource({
    "raft, 3B",
    "raft, 3C",
    "raft, 3D",
    "rsm, 4A",
    "rsm, 4C",
    "kvraft, 4B",
    "kvraft, 4C",
    "shardkv, 5A",
    "shardkv, 5B",
    "shardkv, 5C",
    "production, 6A",
    "production, 6B",
    "production, 6C"
  })
  void inEveryPartEachServerFailsToAnswerWhileEachOtherOneLeads(String lab, String part) {
    Pattern pair =
        Pattern.compile("(?s)without S(?:10)?(\\d)(?: S\\d{3})*\\n(.*?)(?:\\nlatency|$)");
    Pattern leader = Pattern.compile("elect S(?:10)?([0-2])\\b");
    boolean hasClerks = List.of("kvraft", "shardkv").contains(lab);

    assertThat(
            repeats(BundledScenarios.of(lab)).stream()
                .filter(it -> it.part().equals(part))
                .map(it -> String.join("\n", it.lines()))
                .filter(script -> !hasClerks || !script.contains("cut off from the other servers"))
                .flatMap(script -> pair.matcher(script).results().limit(1))
                .flatMap(away ->
                    leader.matcher(away.group(2)).results().map(it -> away.group(1) + it.group(1))))
        .contains("01", "02", "10", "12", "20", "21");
  }
}
