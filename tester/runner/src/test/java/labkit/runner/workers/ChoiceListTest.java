package labkit.runner.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Set;
import labkit.simulator.AdverseChoice;
import labkit.simulator.AllowedChoices;
import labkit.simulator.ChoiceKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The syntax of ONLY. */
class ChoiceListTest {

  @ParameterizedTest
  @ValueSource(longs = {0, 1, -1, 35, 36, Long.MAX_VALUE, Long.MIN_VALUE})
  void roundTripsChoiceIds(long id) {
    AdverseChoice choice = new AdverseChoice(3, id, ChoiceKind.YIELD, 1, 2, "", "", "");

    assertThat(ChoiceList.parse(ChoiceList.format(List.of(choice))))
        .isEqualTo(new AllowedChoices.Only(Set.of(id)));
  }

  @Test
  void parsesKindNames() {
    assertThat(ChoiceList.parse(" lost-reply, yield"))
        .isEqualTo(new AllowedChoices.Kinds(Set.of(ChoiceKind.LOST_REPLY, ChoiceKind.YIELD)));
  }

  @Test
  void parsesEmptyAsAllAndNoneAsNone() {
    assertThat(ChoiceList.parse("")).isEqualTo(AllowedChoices.ALL);
    assertThat(ChoiceList.parse("none")).isEqualTo(AllowedChoices.NONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"yeld", "none,yield", "a1", ",", "YIELD,yield"})
  void rejectsUnknownKindAndListsValidOnes(String typed) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ChoiceList.parse(typed))
        .withMessageContaining(" order priority yield ");
  }

  @Test
  void aNumberThatIsTooLargeIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ChoiceList.parse("ZZZZZZZZZZZZZ"))
        .withMessageContaining("'ZZZZZZZZZZZZZ'");
  }
}
