package labkit.simulator.slicing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A lab's test fails with free text, which is then the only clue to the servers involved. */
class HintsTest {

  private static List<Integer> serversIn(String failure) {
    return new Hints(failure, "TestBasic4A", _ -> true).servers();
  }

  @Test
  void findsEachServerOnceInEitherSpelling() {
    assertThat(serversIn("server 2's log differs from S10's, but S2 leads")).containsExactly(2, 10);
  }

  @Test
  void ignoresNumbersThatAreNotServers() {
    assertThat(serversIn("3 servers applied \"OS1\" or \"S4x\" at index 7")).isEmpty();
    assertThat(serversIn("the value S99999999999 is wrong")).isEmpty();
  }
}
