package codec;

import static codec.CodecTest.decode;
import static codec.CodecTest.json;
import static codec.CodecTest.roundTrip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A value whose declared type does not determine its class is encoded with a type tag. */
class TaggedValuesTest {

  record Put(String key, String value, long version) {}

  enum Mode {
    FAST
  }

  record LogEntry(int term, @Nullable Object command) {}

  record Log(List<LogEntry> entries, List<Object> loose, Object[] array, Map<String, Object> map) {}

  sealed interface Shape permits Circle, Angular, Many {}

  sealed interface Angular extends Shape permits Square {}

  record Circle(int radius) implements Shape {}

  record Square(int side) implements Angular {}

  record Many(List<Shape> shapes) implements Shape {}

  record Drawing(Shape shape) {}

  interface Animal {}

  record Dog(String name) implements Animal {}

  record Kennel(Animal animal, Number number, Comparable<?> key) {}

  sealed interface Registered permits First {}

  record First(int n) implements Registered {}

  @BeforeAll
  static void register() {
    Codec.register(Put.class, Dog.class, Mode.class, int[].class);
    Codec.register(Put.class); // registering twice is harmless
    Codec.register(Registered.class);
  }

  @Test
  void tagsAValueWithItsTypesSimpleName() {
    LogEntry entry = new LogEntry(1, new Put("k", "a", 3));
    assertThat(json(entry))
        .isEqualTo(
            "{\"term\":1,\"command\":{\"Put\":{\"key\":\"k\",\"value\":\"a\",\"version\":3}}}");
    assertThat(roundTrip(entry)).isEqualTo(entry);
  }

  @Test
  void leavesStringsBooleansAndNullUntagged() {
    assertThat(json(new LogEntry(1, "x"))).isEqualTo("{\"term\":1,\"command\":\"x\"}");
    assertThat(json(new LogEntry(1, true))).isEqualTo("{\"term\":1,\"command\":true}");
    assertThat(json(new LogEntry(1, null))).isEqualTo("{\"term\":1}");
    for (Object command : Arrays.asList("x", true, null)) {
      assertThat(roundTrip(new LogEntry(1, command)).command()).isEqualTo(command);
    }
  }

  @Test
  void preservesNumberTypes() {
    assertThat(json(new LogEntry(1, 100))).isEqualTo("{\"term\":1,\"command\":{\"Integer\":100}}");
    for (Object number : List.of(100, 100L, (short) 1, (byte) 1, 1.5, 1.5f, Double.NaN, 'c')) {
      assertThat(roundTrip(new LogEntry(1, number)).command()).isEqualTo(number);
    }
  }

  @Test
  void tagsEnumsAndArrays() {
    assertThat(roundTrip(new LogEntry(1, Mode.FAST)).command()).isEqualTo(Mode.FAST);
    assertThat(roundTrip(new LogEntry(1, new byte[] {1})).command()).isEqualTo(new byte[] {1});
    assertThat(roundTrip(new LogEntry(1, new int[] {7})).command()).isEqualTo(new int[] {7});
  }

  @Test
  void listsSetsAndMapsMayHoldAnythingRegistered() {
    List<Object> nested = List.of(1, "a", Map.of(2L, Set.of(new Put("k", "v", 1))), List.of());
    assertThat(roundTrip(new LogEntry(1, nested)).command()).isEqualTo(nested);
    assertThat(json(new LogEntry(1, List.of("a"))))
        .isEqualTo("{\"term\":1,\"command\":{\"List\":[\"a\"]}}");
  }

  @Test
  void tagsElementsDeclaredAsObject() {
    Put put = new Put("k", "v", 1);
    Log log =
        new Log(
            List.of(new LogEntry(1, put)),
            List.of(put, 5),
            new Object[] {put, "x"},
            Map.of("m", put));
    assertThat(roundTrip(log)).usingRecursiveComparison().isEqualTo(log);
  }

  @Test
  void sealedInterfacesNeedNoRegistration() {
    Drawing drawing = new Drawing(new Many(List.of(new Circle(1), new Square(2))));
    assertThat(roundTrip(drawing)).isEqualTo(drawing);
    assertThat(json(new Drawing(new Circle(1))))
        .isEqualTo("{\"shape\":{\"Circle\":{\"radius\":1}}}");
  }

  @Test
  void registeringASealedInterfaceRegistersWhatItPermits() {
    assertThat(roundTrip(new LogEntry(1, new First(1))).command()).isEqualTo(new First(1));
  }

  @Test
  void nonSealedInterfacesAcceptRegisteredTypes() {
    Kennel kennel = new Kennel(new Dog("Rex"), 1.5, "key");
    assertThat(roundTrip(kennel)).isEqualTo(kennel);
  }

  record Unknown(int n) {}

  @Test
  void explainsHowToRegisterAnUnknownType() {
    assertThatThrownBy(() -> Codec.encode(new LogEntry(1, new Unknown(1))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(
            "LogEntry.command", Unknown.class.getName(), "Codec.register(Unknown.class)");
    assertThatThrownBy(() -> decode("{\"term\":1,\"command\":{\"Unknown\":{}}}", LogEntry.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("LogEntry.command", "Codec.register(Unknown.class)");
    assertThatThrownBy(
            () -> Codec.encode(new LogEntry(1, new Circle(1)))) // this field is not a Shape
        .hasMessageContaining("Codec.register(Circle.class)");
  }

  @Test
  void rejectsAValueThatDoesNotMatchItsField() {
    assertThatThrownBy(() -> decode("{\"shape\":{\"Put\":null}}", Drawing.class))
        .hasMessageContaining("Drawing.shape: ")
        .hasMessageNotContaining("Codec.register");
    assertThatThrownBy(() -> decode("{\"shape\":{\"Integer\":1}}", Drawing.class))
        .hasMessageContainingAll("Drawing.shape: ", "java.lang.Integer", "Shape");
    assertThatThrownBy(() -> decode("{\"term\":1,\"command\":5}", LogEntry.class))
        .hasMessageContaining("LogEntry.command: expected {\"Type\":value}");
    assertThatThrownBy(
            () -> decode("{\"term\":1,\"command\":{\"Integer\":1,\"Long\":1}}", LogEntry.class))
        .isInstanceOf(IllegalArgumentException.class);
  }

  static final class Elsewhere {
    record Put(int other) {}

    record List(int n) {}
  }

  @Test
  void rejectsTwoTypesWithTheSameSimpleName() {
    assertThatThrownBy(() -> Codec.register(Elsewhere.Put.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(Elsewhere.Put.class.getName(), Put.class.getName());
    assertThatThrownBy(() -> Codec.register(Elsewhere.List.class))
        .hasMessageContaining("java.util.List");
    assertThat(roundTrip(new LogEntry(1, List.of()))).isEqualTo(new LogEntry(1, List.of()));
  }

  @Test
  void onlyConcreteTypesCanBeRegistered() {
    assertThatThrownBy(() -> Codec.register(Animal.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("Codec.register(Animal.class): ");
    assertThatThrownBy(() -> Codec.register(Object.class))
        .hasMessageStartingWith("Codec.register(Object.class): ");
  }
}
