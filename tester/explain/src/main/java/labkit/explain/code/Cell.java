package labkit.explain.code;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One object's field, one element of an array, or the contents of any other object. */
final class Cell {

  static final int WHOLE = -1;

  /** Enough for the lines that write one field, and it bounds the cost of a write. */
  private static final int MAX_EARLIER_WRITES = 6;

  /**
   * A write, and through {@code earlier} the last write by each other site.
   *
   * @param value a number, a boolean, an enum constant or a class; null if there is none to show
   * @param method the call that made the change, such as {@code clear}; empty for an assignment
   * @param isChange false if it stored the value that the cell already had
   */
  record Write(
      Step step,
      Cell cell,
      @Nullable Object value,
      String method,
      boolean isChange,
      @Nullable Write earlier) {

    boolean isSignal() {
      return method.startsWith("notify") || method.startsWith("signal");
    }

    /** A write that changes nothing replaces only another of its kind. */
    private @Nullable Write without(Site site, boolean isNewChange, int room) {
      if (step.site.equals(site) && (isNewChange || !isChange)) {
        return earlier == null ? null : earlier.without(site, isNewChange, room);
      }
      Write rest =
          earlier == null || room == 1 ? null : earlier.without(site, isNewChange, room - 1);
      return new Write(step, cell, value, method, isChange, rest);
    }
  }

  /** The field, or the field in which the array or object was last stored. */
  @Nullable Variable variable;

  final int index;

  /** Whether it is what a map holds for one key. */
  boolean isEntry;

  @Nullable Write latest;

  /** The latest write that made a difference. */
  @Nullable Write latestChange;

  private @Nullable Object value;

  Cell(@Nullable Variable variable, int index) {
    this.variable = variable;
    this.index = index;
  }

  /** Such as {@code nextIndex[2]}. */
  String name() {
    if (variable == null) {
      return index == WHOLE ? "an object" : "an array's element " + index;
    }
    String name = variable.isField() ? variable.name() : "the " + variable.name().replace('$', '.');
    return index == WHOLE ? name : name + "[" + index + "]";
  }

  /** Of each line's last change, the earliest one that follows the step. */
  Optional<Write> firstChangeAfter(Step step) {
    return Stream.iterate(
            latest,
            it -> it != null && it.step.number > step.number,
            it -> Objects.requireNonNull(it).earlier)
        .flatMap(Stream::ofNullable)
        .filter(it -> it.isChange() && !it.step.isAfterRun)
        .reduce((_, earlier) -> earlier);
  }

  /** Numbers and strings are compared by value, because that runs none of the solution's code. */
  @SuppressWarnings("ReferenceEquality")
  Write assign(Step step, @Nullable Object newValue) {
    boolean isPlain = newValue instanceof Number || newValue instanceof String;
    boolean isChange = isPlain ? !Objects.equals(newValue, value) : newValue != value;
    value = newValue;
    Object shown =
        switch (newValue) {
          case null -> Void.class;
          case Integer _, Long _, Boolean _, Enum<?> _ -> newValue;
          default -> newValue.getClass();
        };
    boolean isOldValueKnown = latest != null && latest.value != null; // not after Arrays.fill
    return add(step, shown, "", isChange || !isOldValueKnown);
  }

  Write change(Step step, String method) {
    return add(step, null, method, /* isChange= */ true);
  }

  /**
   * Unknown unless it is one of the JDK's plain collections. Asking any other could take a lock.
   */
  static OptionalInt sizeOf(@Nullable Object object) {
    if (object != null && object.getClass().getClassLoader() != null) {
      return OptionalInt.empty();
    }
    return switch (object) {
      case null -> OptionalInt.of(0);
      case ArrayList<?> _, LinkedList<?> _, HashSet<?> _, ArrayDeque<?> _ ->
          OptionalInt.of(((Collection<?>) object).size());
      case HashMap<?, ?> _, TreeMap<?, ?> _, ConcurrentHashMap<?, ?> _ ->
          OptionalInt.of(((Map<?, ?>) object).size());
      default -> OptionalInt.empty();
    };
  }

  private Write add(Step step, @Nullable Object shown, String method, boolean isChange) {
    Write earlier = latest == null ? null : latest.without(step.site, isChange, MAX_EARLIER_WRITES);
    Write write = new Write(step, this, shown, method, isChange, earlier);
    latest = write;
    latestChange = write.isChange() ? write : latestChange;
    return write;
  }
}
