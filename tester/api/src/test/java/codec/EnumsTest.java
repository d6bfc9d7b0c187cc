package codec;

import static codec.CodecTest.json;
import static codec.CodecTest.roundTrip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Enums whose constants have bodies, and the containers for enums. */
class EnumsTest {

  sealed interface Signed {
    int sign();
  }

  enum Sign implements Signed {
    PLUS {
      @Override
      public int sign() {
        return 1;
      }
    }
  }

  enum Phase {
    EARLY {},
    LATE
  }

  record Sealed(Signed value) {}

  record Anything(Object value) {}

  record Typed(EnumMap<Phase, Integer> map, EnumSet<Phase> set) {}

  record Untyped(EnumSet<?> set) {}

  @Test
  void anAbstractEnumMayImplementASealedInterface() {
    assertThat(roundTrip(new Sealed(Sign.PLUS)).value().sign()).isEqualTo(1);
    Codec.register(Signed.class);
    assertThat(json(new Anything(Sign.PLUS))).isEqualTo("{\"value\":{\"Sign\":\"PLUS\"}}");
  }

  @Test
  void aConstantsClassStandsForItsEnum() {
    Object early = Phase.EARLY;
    Codec.register(early.getClass());
    assertThat(roundTrip(new Anything(early)).value()).isSameAs(early);
    assertThat(Codec.decode(Codec.encode(early), early.getClass())).isSameAs(early);
  }

  @Test
  void roundTripsEnumMapsAndSets() {
    Typed full = new Typed(new EnumMap<>(Map.of(Phase.EARLY, 1)), EnumSet.of(Phase.LATE));
    Typed empty = new Typed(new EnumMap<>(Phase.class), EnumSet.noneOf(Phase.class));
    assertThat(json(full)).isEqualTo("{\"map\":[[\"EARLY\",1]],\"set\":[\"LATE\"]}");
    assertThat(roundTrip(full)).isEqualTo(full);
    assertThat(roundTrip(empty)).isEqualTo(empty);
  }

  @Test
  void infersAnUndeclaredEnumFromTheElements() {
    Codec.register(Phase.class);
    Untyped full = new Untyped(EnumSet.allOf(Phase.class));
    assertThat(roundTrip(full)).isEqualTo(full);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Codec.encode(new Untyped(EnumSet.noneOf(Phase.class))))
        .withMessageStartingWith("Untyped.set: ");
  }
}
