package labkit.simulator.choices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The syntax of ONLY. */
class InjectionListTest {

  @ParameterizedTest
  @ValueSource(longs = {0, 1, -1, 35, 36, Long.MAX_VALUE, Long.MIN_VALUE})
  void roundTripsChoiceIds(long id) {
    Injection choice = new Injection(id, ChoiceKind.YIELD, 1, 2, "", "", "");

    assertThat(InjectionList.parse(InjectionList.format(List.of(choice))))
        .isEqualTo(new AllowedInjections.Only(Set.of(id)));
  }

  @Test
  void parsesKindNames() {
    assertThat(InjectionList.parse(" lost-reply, yield"))
        .isEqualTo(new AllowedInjections.Kinds(Set.of(ChoiceKind.LOST_REPLY, ChoiceKind.YIELD)));
  }

  @Test
  void parsesEmptyAsAllAndNoneAsNone() {
    assertThat(InjectionList.parse("")).isEqualTo(AllowedInjections.ALL);
    assertThat(InjectionList.parse("none")).isEqualTo(AllowedInjections.NONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"yeld", "none,yield", "a1", ",", "YIELD,yield"})
  void rejectsUnknownKindAndListsValidOnes(String typed) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> InjectionList.parse(typed))
        .withMessageContaining(" order priority yield ");
  }

  @Test
  void aNumberThatIsTooLargeIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> InjectionList.parse("ZZZZZZZZZZZZZ"))
        .withMessageContaining("'ZZZZZZZZZZZZZ'");
  }
}
