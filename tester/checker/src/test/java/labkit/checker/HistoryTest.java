package labkit.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HistoryTest {

  private final AtomicLong nanos = new AtomicLong(5_000_000_000L);
  private final History<String, String> history = new History<>(nanos::get, nanos.get());

  @Test
  void stampsEventsInOrder() {
    var first = history.call(1, "a");
    var second = history.call(2, "b");
    second.returned("B");
    first.returned("A");

    List<Operation<String, String>> operations = history.operations();

    assertThat(operations).extracting(Operation::input).containsExactly("a", "b");
    assertThat(operations).extracting(Operation::call).containsExactly(0L, 1L);
    assertThat(operations).extracting(Operation::end).containsExactly(3L, 2L);
    assertThat(operations).extracting(Operation::output).contains(Optional.of("A"));
    assertThat(operations).extracting(Operation::client).containsExactly(1, 2);
  }

  @Test
  void keepsACallWithoutReturnAsPending() {
    history.call(1, "a");

    Operation<String, String> operation = history.operations().getFirst();

    assertThat(operation.isPending()).isTrue();
    assertThat(operation.end()).isEqualTo(Operation.NEVER);
    assertThat(operation.output()).isEmpty();
  }

  @Test
  void measuresTimeFromItsStart() {
    nanos.addAndGet(1_250_000_000L);
    var call = history.call(1, "a");
    nanos.addAndGet(500_000_000L);
    call.returned("A");

    Operation<String, String> operation = history.operations().getFirst();

    assertThat(operation.callSeconds()).isEqualTo(1.25);
    assertThat(operation.returned().orElseThrow().seconds()).isEqualTo(1.75);
  }

  @Test
  void returnsAnImmutableSnapshot() {
    var call = history.call(1, "a");
    List<Operation<String, String>> before = history.operations();
    call.returned("A");
    history.call(1, "b");

    assertThat(before).hasSize(1);
    assertThat(before.getFirst().isPending()).isTrue();
    assertThat(history.operations()).hasSize(2);
  }

  @Test
  void rejectsASecondReturn() {
    var call = history.call(7, "a");
    call.returned("A");

    assertThatThrownBy(() -> call.returned("B"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("operation 0", "client 7", "A");
  }

  @Test
  void assignsUniqueStampsAcrossThreads() {
    int clients = 8;
    int calls = 500;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int client = 0; client < clients; client++) {
        int me = client;
        threads.execute(() -> {
          for (int i = 0; i < calls; i++) {
            history.call(me, "a").returned("A");
          }
        });
      }
    }

    assertThat(history.operations()).allMatch(it -> it.end() > it.call());
    var stamps =
        history.operations().stream().flatMap(it -> Stream.of(it.call(), it.end())).distinct();
    assertThat(stamps).hasSize(2 * clients * calls);
  }

  @Test
  void rejectsReturnBeforeCall() {
    assertThatThrownBy(() ->
            new Operation<>(3, 0, "a", 10, 0.1, Optional.of(new Operation.Return<>("A", 9, 0.09))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("operation 3", "9", "10");
  }

  @Test
  void rejectsNullOutput() {
    var call = history.call(1, "a");

    assertThatThrownBy(() -> call.returned(nullString()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("null");
    assertThat(history.operations().getFirst().isPending()).isTrue();
  }

  @Test
  void rejectsInvalidStampsAndTimes() {
    assertThatThrownBy(() -> new Operation.Return<>("A", Operation.NEVER, 0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(String.valueOf(Operation.NEVER));
    assertThatThrownBy(() -> new Operation<>(0, 1, "a", 0, Double.NaN, Optional.empty()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("NaN");
  }

  @SuppressWarnings("NullAway") // simulates a caller without nullness checks
  private static String nullString() {
    return null;
  }
}
