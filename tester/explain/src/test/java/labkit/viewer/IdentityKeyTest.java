package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdentityKeyTest {
  @Test
  void tellsEqualObjectsApartWithoutTheirIdentityHashes() {
    List<Integer> value = new ArrayList<>(List.of(7));

    assertThat(new IdentityKey(value))
        .isEqualTo(new IdentityKey(value))
        .isNotEqualTo(new IdentityKey(List.of(7)))
        .hasSameHashCodeAs(value);
  }
}
