package mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class WeekTest {

  private static final LocalDate THURSDAY = LocalDate.of(2027, 1, 7);

  @Test
  void theVariableOverridesTheDate() {
    assertThat(Week.of("", THURSDAY)).isEqualTo(new Week(2975));
    assertThat(Week.of("", THURSDAY.minusDays(1))).isEqualTo(new Week(2974));
    assertThat(Week.of("12", THURSDAY)).isEqualTo(new Week(12));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Week.of("last", THURSDAY))
        .withMessageContaining("WEEK");
  }

  @Test
  void eachSeedComesFirstInTurnAndTheOthersFollow() {
    assertThat(LongStream.range(4, 7).mapToObj(week -> new Week(week).seeds(3)))
        .containsExactly(List.of(2, 3, 1), List.of(3, 1, 2), List.of(1, 2, 3));
  }
}
