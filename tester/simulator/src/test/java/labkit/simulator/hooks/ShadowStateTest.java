package labkit.simulator.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShadowStateTest {

  @Test
  void theStateOfAViewDoesNotKeepItsCollectionInMemory() {
    List<Integer> dropped = new ArrayList<>(List.of(1));
    List<Integer> kept = new ArrayList<>(List.of(2));
    ShadowState first = new ShadowState(dropped.iterator());
    ShadowState second = new ShadowState(kept.iterator());
    first.setBackingCollection(dropped);
    second.setBackingCollection(kept);
    dropped = null;
    System.gc();

    assertThat(first.backingCollection()).isNull();
    assertThat(second.backingCollection()).isSameAs(kept);
  }
}
