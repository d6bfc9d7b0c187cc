package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import labkit.events.BadIndex.OutOfBounds;
import org.junit.jupiter.api.Test;

/** Uses the running JDK's own exceptions, so it fails if their wording changes. */
class BadIndexTest {

  private final List<String> log = new ArrayList<>(List.of("a", "b"));

  private static Optional<BadIndex> of(Supplier<Object> lookup) {
    return BadIndex.of(assertThrows(RuntimeException.class, lookup::get));
  }

  @Test
  void readsThePositionAndLength() {
    assertThat(of(() -> log.get(-3))).contains(new OutOfBounds(-3, 2, false));
    assertThat(of(() -> log.listIterator(5))).contains(new OutOfBounds(5, 2, false));
    assertThat(of(() -> log.toArray()[2])).contains(new OutOfBounds(2, 2, true));
    assertThat(of(() -> log.subList(0, 4)))
        .contains(new OutOfBounds(4, BadIndex.UNKNOWN_LENGTH, false));
    assertThat(of(() -> log.subList(2, 1))).contains(new BadIndex.ReversedRange());
  }

  @Test
  void ignoresOtherExceptions() {
    assertThat(of(() -> log.getFirst().charAt(7))).isEmpty();
    assertThat(of(() -> Integer.valueOf(log.getFirst()))).isEmpty();
    assertThat(BadIndex.of(new AssertionError("lastApplied 3 exceeds commitIndex 1"))).isEmpty();
  }
}
