package codec;

import static codec.CodecTest.json;
import static codec.CodecTest.roundTrip;
import static java.util.Comparator.naturalOrder;
import static java.util.Comparator.reverseOrder;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import trace.Probe;

/** Values that JSON alone would not carry through a round trip. */
class LossyValuesTest {

  record AsMap(Map<String, Integer> value) {}

  record AsSorted(SortedMap<Integer, Integer> value) {}

  record AsQueue(Queue<Integer> value) {}

  record AsHeap(PriorityQueue<Integer> value) {}

  record AsObject(Object value) {}

  private static final class Evicting extends LinkedHashMap<String, Integer> {
    private static final long serialVersionUID = 1;

    @Override
    protected boolean removeEldestEntry(Map.Entry<String, Integer> eldest) {
      return size() > 1;
    }
  }

  private final Probe originalProbe = Probe.installed();
  private final List<String> printed = new ArrayList<>();

  @BeforeEach
  void collectWarnings() {
    Probe.install(
        new Probe() {
          @Override
          protected void warned(String text) {
            printed.add(text);
          }
        });
  }

  @AfterEach
  void restoreProbe() {
    Probe.install(originalProbe);
  }

  static List<Arguments> losses() {
    Map<String, Integer> reversed = new TreeMap<>(reverseOrder());
    return List.of(
        arguments(new AsMap(reversed), "comparator"),
        arguments(new AsMap(Collections.unmodifiableMap(reversed)), "comparator"),
        arguments(new AsSorted(new TreeMap<Integer, Integer>().descendingMap()), "comparator"),
        arguments(new AsObject(List.of(reversed)), "comparator"),
        arguments(new AsObject(new TreeSet<>(String.CASE_INSENSITIVE_ORDER)), "comparator"),
        arguments(new AsObject(new ConcurrentSkipListSet<String>(reverseOrder())), "comparator"),
        arguments(new AsHeap(new PriorityQueue<>(reverseOrder())), "comparator"),
        arguments(new AsQueue(new PriorityBlockingQueue<>(1, reverseOrder())), "comparator"),
        arguments(new AsQueue(new PriorityQueue<>()), "priority order"),
        arguments(new AsQueue(Collections.asLifoQueue(new ArrayDeque<>())), "LIFO order"),
        arguments(new AsQueue(new LinkedBlockingQueue<>(3)), "capacity"),
        arguments(new AsMap(new LinkedHashMap<>(4, 1, true)), "access order"),
        arguments(new AsMap(new Evicting()), "subclass"),
        arguments(new AsObject(new IdentityHashMap<>()), "identity"),
        arguments(new AsMap(new WeakHashMap<>()), "identity"));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void warnsOnceAndNamesTheField(Object message, String loss) {
    Codec.encode(message);
    Codec.encode(message);
    assertThat(printed)
        .singleElement()
        .asString()
        .contains(message.getClass().getSimpleName() + ".value", loss);
  }

  @Test
  void acceptsOrdinaryContainersSilently() {
    List.of(
            new AsMap(new TreeMap<>()),
            new AsMap(new LinkedHashMap<>()),
            new AsMap(Collections.emptyMap()),
            new AsMap(Collections.synchronizedMap(new TreeMap<>())),
            new AsSorted(new TreeMap<>(naturalOrder())),
            new AsHeap(new PriorityQueue<>()),
            new AsQueue(new LinkedBlockingQueue<>(List.of(1))))
        .forEach(Codec::encode);
    assertThat(printed).isEmpty();
  }

  @Test
  void aWarningChangesNeitherTheValueNorItsBytes() {
    Map<String, Integer> recent = new LinkedHashMap<>(4, 1, true);
    recent.put("b", 1);
    recent.put("a", 2);
    assertThat(json(new AsMap(recent))).isEqualTo("{\"value\":{\"b\":1,\"a\":2}}");
    assertThat(recent.keySet()).containsExactly("b", "a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\ud83d", "a\ude00\ud83d?", "\ud83d\ud83d\ude00\ude00\n"})
  void preservesUnpairedSurrogates(String text) {
    AsMap message = new AsMap(Map.of(text, 1));
    assertThat(roundTrip(message)).isEqualTo(message);
    assertThat(roundTrip(text.charAt(0))).isEqualTo(text.charAt(0));
  }
}
