package labkit.explain.code;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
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
    Deque<Creation> creations = byBody.get(body);
    if (creations == null) {
      creations = new ArrayDeque<>();
      byBody.put(body, creations);
    }
    creations.addFirst(new Creation(values, step));
    if (creations.size() > MAX_REMEMBERED) {
      creations.removeLast();
    }
  }

  /** The body's arguments start with the captured values. */
  @Nullable Step creatorOf(int body, @Nullable Object[] arguments) {
    Deque<Creation> creations = byBody.get(body);
    if (creations != null) {
      for (Creation creation : creations) {
        if (areSame(creation.values, arguments)) {
          return creation.step;
        }
      }
    }
    return null;
  }

  @SuppressWarnings("ReferenceEquality") // equals() could be the solution's code
  private static boolean areSame(@Nullable Object[] first, @Nullable Object[] second) {
    for (int i = 0; i < first.length; i++) {
      Object value = first[i];
      boolean isBoxed =
          value instanceof Integer || value instanceof Long || value instanceof Double;
      if (value != null && isBoxed ? !value.equals(second[i]) : value != second[i]) {
        return false;
      }
    }
    return true;
  }
}
