package labkit.explain.code;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the step that has created a running lambda, perhaps on another thread. Its body does not
 * receive the lambda's object, so this goes by the captured values.
 */
final class Lambdas {

  /** For each body. More than that are rarely pending at once. */
  private static final int MAX_REMEMBERED = 128;

  @SuppressWarnings("ArrayRecordComponent") // never compared or shared
  private record Creation(@Nullable Object[] values, Step step) {}

  /** Newest first. */
  private final Map<Integer, Deque<Creation>> byBody = new HashMap<>();

  void add(int body, @Nullable Object[] values, Step step) {
    Deque<Creation> creations = byBody.computeIfAbsent(body, _ -> new ArrayDeque<>());
    creations.addFirst(new Creation(values, step));
    if (creations.size() > MAX_REMEMBERED) {
      creations.removeLast();
    }
  }

  /** The body's arguments start with the captured values. */
  @Nullable Step creatorOf(int body, @Nullable Object[] arguments) {
    for (Creation creation : byBody.getOrDefault(body, new ArrayDeque<>(0))) {
      if (areSame(creation.values, arguments)) {
        return creation.step;
      }
    }
    return null;
  }

  /** Boxing may have made two objects of one value. */
  private static boolean areSame(@Nullable Object[] first, @Nullable Object[] second) {
    return IntStream.range(0, first.length)
        .allMatch(i -> ObjectHistory.Part.areSame(first[i], second[i]));
  }
}
