package labkit.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import labkit.GoldenFile;
import labkit.UsageException;
import labkit.runner.Variable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Command-line variables are used or rejected, and other programs' exports are ignored. */
class VariablesTest {

  @ParameterizedTest
  @CsvSource({
    "SIM, 1",
    "SEED, 42",
    "SEEDS, 1-100",
    "J, 2",
    "RACE, yes",
    "FAULTS, 'pause, slow-disk'",
    "PROCESS, all",
    "RUN, -run 4A",
    "TRACE, election",
    "VIS_ENABLE, always",
    "LIBS, a.jar:b.jar",
    "SOLUTION, somewhere",
  })
  void acceptsValidEnvironmentVariables(String name, String value) {
    Variables variables = Variables.of(Map.of(), Map.of(name, value));
    assertThat(variables.get(name)).contains(value);
    assertThat(variables.notes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "SIM, ns3, 1",
    "SEED, abc, 1",
    "SEEDS, few, 1",
    "RACE, condition, 1",
    "FAULTS, true, 1",
    "RUN, /run/user, 1",
    "VIS_ENABLE, 1, 1",
    "J, x, 0",
    "PROCESS, web, 0",
    "LIBS, -lm, 0",
    "ONLY, unit, 1",
    "ONLY, none, 1",
    "DEBUG_SERVER, http://localhost, 1",
    "DEBUG, 1, 0",
    "WATCH, 1, 0",
    "SCRIPT, typescript, 0", // script(1) exports it
    "PORT, 8080, 0",
    "DATA, /data, 0",
    "FOLDER, docs, 0",
    "SERVERS, 3, 0",
    "REPLICA, 1, 0",
    "HASH, ab12, 0",
    "FIELD, name, 0",
    "STOP, 1, 0",
  })
  void ignoresVariablesOfOtherPrograms(String name, String value, int notes) {
    Variables variables = Variables.of(Map.of(), Map.of(name, value));
    assertThat(variables.get(name)).isEmpty();
    assertThat(variables.notes()).hasSize(notes).allMatch(note -> note.contains(name));
  }

  @Test
  void readsOnlyFromEnvironmentWhenSimulating() {
    assertThat(Variables.of(Map.of("SIM", "1"), Map.of("ONLY", "none")).get("ONLY"))
        .contains("none");
    assertThat(Variables.of(Map.of("ONLY", "none"), Map.of()).get("ONLY")).contains("none");
  }

  @Test
  void aTypedVariableOverridesTheEnvironment() {
    Variables variables = Variables.of(Map.of("SIM", "", "DEBUG", "1"), Map.of("SIM", "1"));
    assertThat(variables.get("SIM")).isEmpty();
    assertThat(variables.get("DEBUG")).contains("1");
  }

  @Test
  void treatsMakeArgumentsAsCommandLineVariables() {
    Map<String, String> environment =
        Map.of(Variables.MAKE_VARIABLE_NAMES, "DEBUG SEED", "DEBUG", "6006", "SEED", "abc");
    Variables variables = Variables.of(Map.of(), environment);
    assertThat(variables.get("DEBUG")).contains("6006");
    assertThat(variables.get("SEED")).contains("abc"); // which the runner will refuse
    assertThat(variables.notes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "RACES, RACE",
    "race, RACE",
    "SEDS, SEEDS",
    "FAULT, FAULTS",
    "PROCES, PROCESS",
    "VIS, ''",
    "TEST, ''",
    "FOO, ''",
  })
  void rejectsUnknownVariable(String name, String meant) {
    assertThatThrownBy(() -> Variables.of(Map.of(name, "1"), Map.of()))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(name)
        .hasMessageEndingWith(meant.isEmpty() ? "" : " " + meant + "?");
  }

  @Test
  void allowsCommonSystemVariables() {
    assertThat(Variables.of(Map.of("TZ", "Asia/Tokyo", "V", "1", "LC_ALL", "C"), Map.of()).notes())
        .isEmpty();
  }

  @Test
  void notesMisspelledEnvironmentVariable() {
    Variables variables = Variables.of(Map.of(), Map.of("RACES", "1", "SEEDED", "1", "PATH", "x"));
    assertThat(variables.notes())
        .singleElement()
        .asString()
        .startsWith("note: ")
        .contains("RACES")
        .endsWith(" RACE?");
  }

  @Test
  void theReplayLineRepeatsWhatChoosesTheSolution() {
    Map<String, String> typed = Map.of("SOLUTION", "my labs/src", "RAFT", "lib/raft.jar");
    assertThat(Variables.of(typed, Map.of()).replayPrefix())
        .isEqualTo("SOLUTION=\"my labs/src\" RAFT=lib/raft.jar ");
    assertThat(Variables.of(Map.of("SOLUTION", "src/main/java"), Map.of()).replayPrefix())
        .isEmpty();
    Map<String, String> onReferenceRaft = Map.of("SOLUTION", "ada", "RAFT", "src/main/java");
    assertThat(Variables.of(onReferenceRaft, Map.of()).replayPrefix())
        .isEqualTo("SOLUTION=ada RAFT=src/main/java ");
  }

  @Test
  void quotesAPathSoThatTheShellLeavesItAlone() {
    assertThat(Variables.of(Map.of("SOLUTION", "it's $5!"), Map.of()).replayPrefix())
        .isEqualTo("SOLUTION='it'\\''s $5!' ");
  }

  @Test
  void findsTheWatchFlagInRun() {
    Variables variables = Variables.of(Map.of("RUN", "-watch -run 4A"), Map.of());
    assertThat(variables.isOn("WATCH")).isTrue();
    assertThat(variables.get("RUN")).contains("-run 4A");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SIM", "RACE", "COVER", "WATCH"})
  void refusesASwitchThatIsNeitherOnNorOff(String name) {
    assertThatThrownBy(() -> Variables.of(Map.of(name, "none"), Map.of()))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll(name + "=none", name + "=1", name + "=0");
    assertThat(Variables.of(Map.of(name, "yes"), Map.of()).isOn(name)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"is, 1", "' -j8 --jobserver-auth=3', 1", "s, 0", "' -- RUN=a\\ -j', 0"})
  void notesFlagsThatMakeKeptForItself(String makeFlags, int notes) {
    Map<String, String> environment =
        Map.of(Variables.MAKE_VARIABLE_NAMES, "", "MAKEFLAGS", makeFlags);
    assertThat(Variables.of(Map.of(), environment).notes()).hasSize(notes);
  }

  @Test
  void notesOnlyTheIgnoredVariablesThatWereTyped() {
    Variables variables = Variables.of(Map.of("SEED", "3", "DEBUG", "0"), Map.of("RACE", "1"));
    assertThat(variables.ignoredNotes("here", Variable.SEED, Variable.DEBUG, Variable.RACE))
        .containsExactly("note: SEED has no effect here");
  }

  @Tag("golden")
  @Test
  void messagesMatchGoldenFile() {
    List<String> lines =
        new ArrayList<>(Variables.of(Map.of(), Map.of("RACES", "1", "SEEDS", "all")).notes());
    for (String name : List.of("SEDS", "FOO")) {
      lines.add(
          String.valueOf(
              catchThrowable(() -> Variables.of(Map.of(name, "1"), Map.of())).getMessage()));
    }
    GoldenFile.assertMatches("variable-messages", String.join("\n", lines));
  }
}
