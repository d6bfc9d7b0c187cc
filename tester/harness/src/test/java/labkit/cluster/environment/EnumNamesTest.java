package labkit.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import labkit.events.Event;
import labkit.simulator.choices.ChoiceKind;
import labrpc.hooks.FaultInjector;
import labrpc.hooks.NetworkObserver;
import org.junit.jupiter.api.Test;

/** The cluster converts between these enums by name. */
class EnumNamesTest {

  @Test
  void everyConstantHasACounterpart() {
    check(NetworkObserver.Loss.values(), Event.Loss.class);
    check(NetworkObserver.Treatment.values(), Event.NetworkMode.class);
    check(FaultInjector.Decision.values(), ChoiceKind.class);
  }

  private static <E extends Enum<E>> void check(Enum<?>[] constants, Class<E> other) {
    assertThat(Stream.of(other.getEnumConstants()).map(Enum::name))
        .containsAll(Stream.of(constants).map(Enum::name).toList());
  }
}
