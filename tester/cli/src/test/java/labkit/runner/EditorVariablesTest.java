package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Properties;
import labkit.UsageException;
import labkit.runner.EditorVariables.Mode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class EditorVariablesTest {

  private static EditorVariables typed(String name, String value) {
    Properties properties = new Properties();
    properties.setProperty(name, value);
    return new EditorVariables(properties, Map.of());
  }

  private static EditorVariables inherited(Map<String, String> environment) {
    return new EditorVariables(new Properties(), environment);
  }

  @ParameterizedTest
  @EnumSource
  void noVariableIsIgnored(Variable variable) {
    for (Mode mode : Mode.values()) {
      try {
        assertThat(typed(variable.name(), "7").honored(mode)).containsEntry(variable.name(), "7");
        assertThat(variable.flag).as("the flag that honors it").isNotNull();
        assertThat(mode).isEqualTo(Mode.SIMULATED);
      } catch (UsageException refusal) {
        assertThat(refusal).hasMessageStartingWith(variable + "=7 ");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"RACE, 1", "SEEDS, 1-50", "SEEDS, 0", "SCRIPT, stale-read", "RUN, -twice", "SIM, 0"})
  void refusesWhatARunConfigurationCopiesFromAMakeCommand(String name, String value) {
    assertThatThrownBy(() -> inherited(Map.of(name, value)).honored(Mode.SIMULATED))
        .isInstanceOf(UsageException.class)
        .hasMessageStartingWith(name + "=" + value);
  }

  @Test
  void acceptsAReplayLineAndOtherProgramsVariables() {
    Map<String, String> environment =
        Map.of("SIM", "1", "SEED", "7", "RACE", "0", "DEBUG", "true", "PROCESS", "web", "J", "4");

    assertThat(inherited(environment).honored(Mode.SIMULATED)).isEqualTo(Map.of("SEED", "7"));
  }
}
