package codec.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Reusing the JSON of log entries saves work, and never changes the result. */
class EncodedElementsTest {

  record Entry(int term, @Nullable Object command) {}

  record Saved(int term, Collection<Entry> log) {}

  /** Has the same JSON as {@link Saved}, but arrays do not use the cache. */
  @SuppressWarnings("ArrayRecordComponent")
  record Uncached(int term, Entry[] log) {}

  record Wrapped(Optional<Object> inner, TimeUnit unit) {}

  record Amount(BigInteger value) {}

  record Unregistered(int value) {}

  static final class MutableCommand {
    int value;
  }

  /** Has only immutable fields, yet its JSON changes. */
  record Stamped(int time) {
    static final ThreadLocal<Integer> CLOCK = ThreadLocal.withInitial(() -> 0);

    @Override
    public int time() {
      return time + CLOCK.get();
    }
  }

  @BeforeAll
  static void registerCommands() {
    Json.register(Wrapped.class, Amount.class, MutableCommand.class, Stamped.class);
  }

  @Test
  void matchesThePlainEncoderOnRandomlyEditedLogs() {
    IntStream.range(0, 40).forEach(EncodedElementsTest::checkRandomEdits);
  }

  @Test
  void matchesThePlainEncoderWhenThreadsShareTheCache() {
    IntStream.range(40, 60).parallel().forEach(EncodedElementsTest::checkRandomEdits);
  }

  private static void checkRandomEdits(int seed) {
    RandomLog log = new RandomLog(new Random(seed));
    for (int step = 0; step < 300; step++) {
      log.edit();
      Collection<Entry> view = log.view();
      assertThat(json(new Saved(step, view)))
          .as("seed %d, step %d", seed, step)
          .isEqualTo(json(new Uncached(step, view.toArray(Entry[]::new))));
    }
  }

  @Test
  void encodesOnlyNewAndMutableEntriesAgain() throws IOException {
    List<Object> encoded = new ArrayList<>();
    TypeAdapter<Object> recorder =
        new NullSafeAdapter() {
          @Override
          void writeNonNull(JsonWriter out, Object value) throws IOException {
            encoded.add(value);
            out.value(0);
          }

          @Override
          Object readNonNull(JsonReader in) {
            throw new UnsupportedOperationException();
          }
        };
    EncodedElements cached = new EncodedElements("log", /* server= */ null, /* depth= */ 0);
    List<Entry> log = logOf(new Wrapped(Optional.of("put"), TimeUnit.DAYS));
    log.set(5, new Entry(5, new MutableCommand()));
    cached.write(QuickWriter.acquire(), recorder, log.iterator());
    encoded.clear();

    log.add(new Entry(10, "new"));
    cached.write(QuickWriter.acquire(), recorder, log.iterator());

    assertThat(encoded).containsExactly(log.get(5), log.getLast());

    encoded.clear();
    cached.write(QuickWriter.acquire(), recorder, log.listIterator(3));

    assertThat(encoded).as("after a snapshot has trimmed the log").containsExactly(log.get(5));
  }

  @Test
  void rejectsATypeThatOnlyAnotherServerHasRegistered() {
    List<Entry> log = logOf("put");
    log.add(new Entry(1, new Unregistered(1)));
    Set<Class<?>> firstServer = new HashSet<>();
    try {
      PerServer.keepIn(() -> firstServer);
      Json.register(Unregistered.class);
      assertThat(json(new Saved(1, log))).contains("Unregistered");

      PerServer.keepIn(Set::of);
      assertThatThrownBy(() -> json(new Saved(1, log))).hasMessageContaining("not registered");
    } finally {
      PerServer.keepIn(() -> null);
    }
  }

  @Test
  void keepsNoDiscardedEntryAlive() {
    List<Entry> log = logOf("put");
    WeakReference<Entry> last = new WeakReference<>(log.getLast());
    assertThat(json(new Saved(1, log))).contains("put");

    log.clear();
    System.gc();

    assertThat(last.get()).isNull();
  }

  @Test
  void rejectsAStaleSubList() {
    List<Entry> log = logOf("put");
    Saved saved = new Saved(1, log.subList(0, 8));
    assertThat(json(saved)).contains("put");
    log.removeLast();

    assertThatThrownBy(() -> json(saved)).isInstanceOf(ConcurrentModificationException.class);
  }

  private static List<Entry> logOf(Object command) {
    return new ArrayList<>(IntStream.range(0, 10).mapToObj(i -> new Entry(i, command)).toList());
  }

  private static String json(Object value) {
    return new String(Json.encode(value), UTF_8);
  }

  private static final class RandomLog {

    private final Random random;
    private final List<Entry> entries = logOf("initial");

    /** Each one changes a command behind the log's back. */
    private final List<Runnable> mutations = new ArrayList<>();

    RandomLog(Random random) {
      this.random = random;
    }

    void edit() {
      entries.add(newEntry());
      int index = random.nextInt(entries.size());
      switch (random.nextInt(30)) {
        case 0 -> entries.subList(index, entries.size()).clear();
        case 1 -> entries.subList(0, index).clear();
        case 2 -> entries.set(index, newEntry());
        case 3 -> entries.add(index, newEntry());
        case 4 -> Collections.swap(entries, index, random.nextInt(entries.size()));
        case 5 -> failToEncode(index);
        case 6, 7, 8, 9 -> mutations.forEach(Runnable::run);
        default -> {}
      }
    }

    private void failToEncode(int index) {
      entries.add(index, new Entry(0, new Object()));
      assertThatThrownBy(() -> json(new Saved(0, entries))).hasMessageContaining("bare Object");
      entries.remove(index);
    }

    Collection<Entry> view() {
      return switch (random.nextInt(8)) {
        case 0 -> List.copyOf(entries);
        case 1 -> new ArrayDeque<>(entries);
        case 2 -> entries.subList(0, random.nextInt(entries.size() + 1));
        default -> entries;
      };
    }

    private Entry newEntry() {
      return new Entry(random.nextInt(1000), newCommand());
    }

    private @Nullable Object newCommand() {
      return switch (random.nextInt(6)) {
        case 0 -> null;
        case 1 -> random.nextLong();
        case 2 -> "\"é".repeat(random.nextInt(5));
        case 3 -> newMutableCommand();
        default -> new Wrapped(Optional.ofNullable(newCommand()), TimeUnit.DAYS);
      };
    }

    private Object newMutableCommand() {
      MutableCommand object = new MutableCommand();
      byte[] bytes = new byte[2];
      List<Object> list = new ArrayList<>(List.of(new Stamped(1), object, 0));
      Map<String, Integer> map = new TreeMap<>();
      BigInteger number =
          new BigInteger("0") {
            private static final long serialVersionUID = 1;

            @Override
            public String toString() {
              return Integer.toString(object.value);
            }
          };
      mutations.add(() -> {
        object.value = random.nextInt(200);
        bytes[0]++;
        list.set(2, object.value);
        map.put("key", object.value);
        Stamped.CLOCK.set(object.value);
      });
      List<Object> commands = List.of(object, bytes, list, map, new Amount(number), new Stamped(0));
      return commands.get(random.nextInt(commands.size()));
    }
  }
}
