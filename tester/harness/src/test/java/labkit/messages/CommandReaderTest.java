package labkit.messages;

import static org.assertj.core.api.Assertions.assertThat;

import codec.Codec;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import kvraft.rpc.PutArgs;
import labkit.events.KvOperation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The text by which commands are compared across processes. */
class CommandReaderTest {

  private record Install(Map<String, Integer> data, byte[] more) {}

  private static String text(Object command) {
    return CommandReader.text(command).orElse("unreadable");
  }

  @Test
  void ignoresMapOrder() {
    Map<String, Integer> other = new LinkedHashMap<>(Map.of("b", 2));
    other.put("a", 1);
    assertThat(text(new Install(new HashMap<>(Map.of("a", 1, "b", 2)), new byte[] {7})))
        .isEqualTo(text(new Install(other, new byte[] {7})))
        .isEqualTo("Install[data=[a=1, b=2], more=[7]]");
  }

  @SuppressWarnings("serial")
  private static final class OwnList extends ArrayList<String> {
    OwnList(String... elements) {
      super(List.of(elements));
    }
  }

  @SuppressWarnings("serial")
  private static final class OwnMap extends TreeMap<String, Collection<String>> {}

  private record Batch(
      Collection<String> any,
      Queue<String> queue,
      List<String> list,
      Object untyped,
      Map<String, ? extends Collection<String>> nested,
      Optional<List<Collection<String>>> deep) {}

  static Stream<Collection<String>> collections() {
    return Stream.of(
        new LinkedHashSet<>(List.of("c", "a", "b")),
        new TreeSet<>(List.of("c", "a", "b")).descendingSet(),
        new PriorityQueue<>(List.of("c", "b", "a")),
        new LinkedHashMap<>(Map.of(1, "b", 2, "a")).values(),
        new OwnList("c", "a", "b"));
  }

  @ParameterizedTest
  @MethodSource("collections")
  void readsACommandLikeItsCopy(Collection<String> elements) {
    OwnMap map = new OwnMap();
    map.put("k", elements);
    Batch batch =
        new Batch(
            elements,
            new PriorityQueue<>(elements),
            new OwnList("z", "y"),
            List.of(new OwnList("z", "y"), new LinkedHashSet<>(elements)),
            map,
            Optional.of(List.of(elements)));

    assertThat(text(batch))
        .startsWith("Batch[")
        .isEqualTo(text(Codec.decode(Codec.encode(batch), Batch.class)));
  }

  @Test
  void tellsListsApartByTheirOrder() {
    assertThat(text(new OwnList("a", "b")))
        .isEqualTo(text(List.of("a", "b")))
        .isNotEqualTo(text(List.of("b", "a")));
  }

  @Test
  void neverRunsAContainersOwnCode() {
    List<String> own =
        new AbstractList<>() {
          @Override
          public String get(int index) {
            throw new AssertionError("called get()");
          }

          @Override
          public int size() {
            throw new AssertionError("called size()");
          }
        };

    assertThat(text(new Op(1, own))).isEqualTo("unreadable");
  }

  @Test
  void treatsUnknownJdkClassesAsUnreadable() {
    assertThat(text(List.of(new StringBuilder("x")))).isEqualTo("unreadable");
  }

  private record Op(Object id, Object req) {}

  private enum Color {
    RED {},
    BLUE
  }

  static Stream<Object> valuesThatCodecAccepts() {
    return Stream.of(
        "",
        true,
        'c',
        (byte) 1,
        (short) 1,
        1,
        1L,
        1f,
        Double.NaN,
        BigInteger.TEN,
        BigDecimal.TEN,
        new UUID(1, 2),
        Color.RED,
        Optional.of(1),
        Optional.empty(),
        new long[] {1},
        List.of(1),
        Set.of(1),
        new ArrayDeque<>(List.of(1)),
        new PriorityQueue<>(List.of(1)),
        EnumSet.of(Color.BLUE),
        new EnumMap<>(Map.of(Color.BLUE, 1)),
        Collections.singletonMap(new UUID(1, 2), null),
        Stream.<Object>iterate(1, List::of).skip(30).findFirst().orElseThrow());
  }

  @ParameterizedTest
  @MethodSource("valuesThatCodecAccepts")
  void findsTheRequestNextToAnyId(Object id) {
    PutArgs put = new PutArgs("k", "v", 3);
    Op op = new Op(id, put);

    assertThat(text(op)).startsWith("Op[id=").isNotEqualTo(text(new Op("other", put)));
    assertThat(StandardRequests.readStandard(op)).containsExactly(KvOperation.put("k", "v", 3));
    assertThat(CommandReader.partsOf(op)).accepts(put).rejects(new PutArgs("k", "v", 3));
  }

  @Test
  void treatsACycleAsUnreadable() {
    List<Object> cycle = new ArrayList<>();
    cycle.add(new Op(cycle, cycle));

    assertThat(text(cycle)).isEqualTo("unreadable");
  }
}
