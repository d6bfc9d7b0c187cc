package labkit.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChoiceTableTest {

  private static List<Scenario> scenarios(String rows) {

    return ChoiceTable.scenarios(ChoiceTable.parse("table sample 4A\n" + rows));
  }

  @Test
  void listsEveryCombinationWithTheSimplestFirst() {
    assertThat(scenarios("One?\n- => a\n- => b\nshared\nTwo?\n- => x\n- => y\n- => z"))
        .extracting(scenario -> String.join(" ", scenario.lines()))
        .containsExactly(
            "a shared x", "a shared y", "a shared z", "b shared x", "b shared y", "b shared z");
  }

  @Test
  void anExtensionIsNumberedAfterTheTableThatItContinues() {
    assertThat(scenarios("One?\n- => a\n- => b\ntable sample 4A continued\nc"))
        .extracting(scenario -> scenario.number() + " " + scenario.lines())
        .containsExactly("1 [a]", "2 [b]", "3 [c]");
  }

  @Test
  void anExtensionDepartsFromAtMostTwoFirstOptions() {
    assertThat(scenarios("old\ntable sample 4A continued\n" + "Which?\n- => a\n- => b\n".repeat(3)))
        .extracting(scenario -> String.join("", scenario.lines()))
        .containsExactly("old", "aaa", "aab", "aba", "baa", "abb", "bab", "bba");
  }

  @Test
  void aTableInPairsHasFewScenariosInWhichEveryTwoOptionsMeet() {
    String choices = "Which?\n- => a\n- => b\n- => c\n".repeat(5);
    List<Scenario> picked = scenarios("old\ntable sample 4A in pairs\n" + choices);

    assertThat(picked.getFirst().number()).isEqualTo(1);
    picked = picked.subList(1, picked.size());
    assertThat(picked).hasSizeLessThan(20).allMatch(Scenario::isFromPairs);
    for (int second = 1; second < 5; second++) {
      for (int first = 0; first < second; first++) {
        List<Integer> steps = List.of(first, second);
        assertThat(
                picked.stream().map(it -> steps.stream().map(it.lines()::get).toList()).distinct())
            .hasSize(9);
      }
    }
  }

  @Test
  void aTableInPairsIsCoveredOnceForEachPart() {
    assertThat(scenarios("old\ntable sample 4A in pairs\nOne?\n- => a\n- => b\n[4C] => c"))
        .extracting(scenario -> scenario.number() + " " + scenario.part() + " " + scenario.lines())
        .containsExactly(
            "1 4A [old]", "2001 4A [a]", "2002 4A [b]", "2003 4C [a, c]", "2004 4C [b, c]");
  }

  @Test
  void aThinnedTableKeepsItsNumbersAndEveryThreeOptionsStillMeet() {
    String choices = "Which?\n- => a\n- => b\n- => c\n".repeat(5);
    String more = "table sample 4A continued\nlast";
    List<Scenario> kept =
        ChoiceTable.scenarios(ChoiceTable.parse("table sample 4A thinned\n" + choices + more));

    assertThat(kept).hasSizeLessThan(60).isSubsetOf(scenarios(choices + more));
    assertThat(kept.getLast().number()).isEqualTo(244);
    List<Scenario> own = kept.subList(0, kept.size() - 1);
    for (int third = 2; third < 5; third++) {
      for (int second = 1; second < third; second++) {
        for (int first = 0; first < second; first++) {
          List<Integer> steps = List.of(first, second, third);
          assertThat(
                  own.stream().map(it -> steps.stream().map(it.lines()::get).toList()).distinct())
              .hasSize(27);
        }
      }
    }
  }

  @Test
  void aThinnedTableKeepsEveryScenarioWithStalls() {
    String table =
        "table sample 4A thinned\nallow stall on S0\n" + "Which?\n* => a\n* => b\n".repeat(5);

    assertThat(ChoiceTable.scenarios(ChoiceTable.parse(table))).hasSize(32);
  }

  @Test
  void aFirstTableKeepsEveryCombination() {
    assertThat(scenarios("Which?\n- => a\n- => b\n".repeat(3))).hasSize(8);
  }

  @Test
  void aScenarioBelongsToTheLatestPartThatItNeeds() {
    assertThat(scenarios("One?\n- =>\n- [4C] => b"))
        .extracting(Scenario::test)
        .containsExactly("TestExploreSample4A", "TestExploreSample4C");
  }

  @Test
  void stallsOnlyScenariosWhoseOptionsAreAllStarred() {
    assertThat(scenarios("allow stall on S0\nOne?\n* => a\n- => b\nend stall"))
        .extracting(Scenario::lines)
        .containsExactly(List.of("allow stall on S0", "a", "end stall"), List.of("b"));
  }

  @Test
  void omitsACombinationThatUsesAnUnsetVariable() {
    assertThat(
            scenarios(
                "$who crashes. => crash $who\nWho?\n- =>\n- => set who $first;\r\n set first S1"))
        .extracting(Scenario::lines)
        .containsExactly(List.of("# S1 crashes.", "crash S1"));
  }

  @Test
  void bracesAdvanceTogether() {
    assertThat(scenarios("put C{1..2} {a b} & wait").getFirst().lines())
        .containsExactly("put C1 a", "wait", "put C2 b", "wait");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- => an option without a question",
        "set a $b; set b $a; $a",
        "table sample 4A from nowhere",
        "table sample 4A from kvraft\nwait 1"
      })
  void rejectsAMalformedTable(String rows) {
    assertThatIllegalArgumentException().isThrownBy(() -> scenarios(rows));
  }

  @Test
  void describesOnlyTheLinesThatWereReached() {
    ScriptFile script = scenarios("First. => a\nSecond. => b").getFirst().script(Scenario.NO_STALL);
    assertThat(Scenario.sentences(script, 3)).containsExactly("First.");
  }

  private static List<String> scripts(String file) {
    List<ChoiceTable> other =
        ChoiceTable.parse(
            """
            table requests 4B
            How many?
            * Three. => servers 3; allow stall on S1; connect C0 to S1 S2
            - => servers 5
            - [4C] => maxraftstate 500
            """);
    return ChoiceTable.scenarios(ChoiceTable.parse(file, _ -> other)).stream()
        .map(it -> it.test() + ": " + String.join("; ", it.lines()))
        .toList();
  }

  @Test
  void aBorrowedTableRunsInTheFirstGroupWithoutStalls() {
    assertThat(scripts("table sample 5A\nown\ntable sample 5A from other"))
        .containsExactly(
            "TestExploreSample5A: own",
            "TestExploreSample5A: groups 1; # Three.; connect C0 to S101 S102 S0",
            "TestExploreSample5A: groups 1; maxraftstate 500");
  }

  @Test
  void findsAScenarioByTheNameInItsReplayCommand() {
    ScriptFile script = Scenario.ofTest("raft", "TestExploreReplication3B").getFirst().script(5);
    assertThat(Scenario.findScript("raft", script.name())).contains(script);
    assertThat(Scenario.findScript("rsm", "submits-99999")).isEmpty();
    assertThat(Scenario.findScript("kvsrv", script.name())).isEmpty();
  }
}
