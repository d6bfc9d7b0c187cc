package labkit.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A test's own mistakes are never blamed on the service, even if hashCode hides them. */
class GuardedHistoryTest {

  private record Table(Map<Integer, Integer> rows) {}

  private static final class ClassicTable {
    final Map<Integer, Integer> rows;

    ClassicTable(Map<Integer, Integer> rows) {
      this.rows = rows;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof ClassicTable table && rows.equals(table.rows);
    }

    @Override
    public int hashCode() {
      return rows.hashCode();
    }
  }

  private record Echo(Object initial, Object field, Runnable sideEffect)
      implements Model<Object, Object, Object> {
    @Override
    public Step<Object, Object> step(Object state, Object input) {
      sideEffect.run();
      return new Step<>(state, input);
    }
  }

  private static final Echo PURE = new Echo(0, 0, () -> {});

  private final Map<Integer, Integer> map = new HashMap<>();

  static List<Function<Map<Integer, Integer>, Object>> wrappers() {
    return List.of(
        it -> it, Map::keySet, Optional::of, it -> List.of(new Table(it)), ClassicTable::new);
  }

  private void modify() {
    map.put(0, 0); // changes the hashCode of neither the map nor its key set
  }

  private static GuardedHistory<Object, Object> history(Echo model, Object input, Object output) {
    var history = new GuardedHistory<>(model, () -> 0);
    history.returned(history.call(0, input), output);
    return history;
  }

  private static void assertRefused(GuardedHistory<?, ?> history, String reason) {
    assertThatIllegalStateException()
        .isThrownBy(() -> history.check(() -> {}))
        .withMessageContaining(reason);
  }

  @ParameterizedTest
  @MethodSource("wrappers")
  void detectsAModifiedState(Function<Map<Integer, Integer>, Object> wrap) {
    assertRefused(history(new Echo(wrap.apply(map), 0, this::modify), 1, 1), "modified the state");
  }

  @ParameterizedTest
  @MethodSource("wrappers")
  void detectsValuesModifiedAfterRecording(Function<Map<Integer, Integer>, Object> wrap) {
    var sharedInput = history(PURE, wrap.apply(map), wrap.apply(Map.of()));
    var sharedOutput = history(PURE, wrap.apply(Map.of()), wrap.apply(map));
    assertThat(sharedOutput.check(() -> {})).isInstanceOf(ModelVerdict.Legal.class);
    modify();
    assertRefused(sharedInput, "the input of");
    assertRefused(sharedOutput, "the output of");
  }

  @Test
  void detectsAModelThatModifiesItsInput() {
    assertRefused(history(new Echo(0, 0, this::modify), map, 1), "modified its input");
  }

  @Test
  void aModelWithChangingFieldsCannotAccuseTheService() {
    assertRefused(history(new Echo(0, map, this::modify), 1, 2), "its own fields");
  }

  @Test
  void remembersANullWhoseExceptionWasSwallowed() {
    var history = history(PURE, 1, 1);
    assertThatIllegalArgumentException().isThrownBy(() -> history.call(1, null));
    assertThatThrownBy(() -> history.check(() -> {})).hasMessageContaining("input is null");
  }
}
