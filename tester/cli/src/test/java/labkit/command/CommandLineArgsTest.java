package labkit.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineArgsTest {

  private static CommandLineArgs parse(String words) {
    return CommandLineArgs.parse(List.of(words.split(" ")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rsm1 SIM=1 -run 4A -v=false -failfast",
        "SIM=1 -run 4A -v=false -failfast rsm1",
        "-run 4A rsm1 -v=false SIM=1 -failfast",
      })
  void theOrderDoesNotMatter(String words) {
    CommandLineArgs args = parse(words);
    assertThat(args.variables()).isEqualTo(Map.of("SIM", "1"));
    assertThat(args.targets()).containsExactly("rsm1");
    assertThat(args.flags()).containsExactly("-run", "4A", "-v=false", "-failfast");
  }

  @Test
  void doesNotParseFlagValueAsVariable() {
    assertThat(parse("-run A=1 raft1").flags()).containsExactly("-run", "A=1");
    assertThat(parse("why RUN=-run\tX raft1").targets()).containsExactly("why", "raft1");
  }

  @Test
  void refusesAnUnknownFlagInsteadOfLettingItSwallowTheLab() {
    assertThatThrownBy(() -> parse("-failfst raft1")).hasMessageEndingWith("mean -failfast?");
  }

  @Test
  void translatesTheFlagsThatTheRunnerDoesNotKnow() {
    assertThat(parse("--watch raft1").variables()).isEqualTo(Map.of("WATCH", "1"));
    assertThat(parse("raft1 --help").targets()).containsExactly("help");
  }
}
