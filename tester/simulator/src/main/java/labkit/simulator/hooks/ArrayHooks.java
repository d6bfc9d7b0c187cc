package labkit.simulator.hooks;

import java.lang.reflect.Array;
import org.jspecify.annotations.Nullable;

/**
 * Called by rewritten code before it uses an array. Each element is a variable; elements that were
 * never used individually share one.
 */
public final class ArrayHooks {

  /** Longer ranges are ignored, unless they are the whole array. */
  private static final int LONGEST = 1 << 12;

  private ArrayHooks() {}

  public static void readArrayElement(@Nullable Object array, int index, int site) {
    access(Access.Kind.READ, array, index, site);
  }

  public static void writeArrayElement(@Nullable Object array, int index, int site) {
    access(Access.Kind.WRITE, array, index, site);
  }

  private static void access(Access.Kind kind, @Nullable Object array, int index, int site) {
    ThreadState thread = RaceDetector.running;
    if (thread != null && array != null && index >= 0 && index < Array.getLength(array)) {
      VariableState element = thread.detector.objects.of(array).indexed().element(index);
      thread.mayYieldBefore(element);
      element.access(kind, thread, site, array, index);
    }
  }

  /** Some elements are read, one after another. */
  public static void readArrayRange(@Nullable Object array, int from, int count, int site) {
    range(Access.Kind.READ, array, from, count, site);
  }

  public static void writeArrayRange(@Nullable Object array, int from, int count, int site) {
    range(Access.Kind.WRITE, array, from, count, site);
  }

  private static void range(
      Access.Kind kind, @Nullable Object array, int from, int count, int site) {
    if (RaceDetector.running == null || array == null || !array.getClass().isArray()) {
      return;
    }
    int length = Array.getLength(array);
    if (from == 0 && count == length) {
      all(kind, array, site);
    } else if (count <= LONGEST) {
      for (int i = Math.max(0, from); i < Math.min(from + count, length); i++) {
        access(kind, array, i, site);
      }
    }
  }

  public static void readArray(@Nullable Object array, int site) {
    all(Access.Kind.READ, array, site);
  }

  public static void writeArray(@Nullable Object array, int site) {
    all(Access.Kind.WRITE, array, site);
  }

  private static void all(Access.Kind kind, @Nullable Object array, int site) {
    ThreadState thread = RaceDetector.running;
    if (thread != null && array != null && array.getClass().isArray()) {
      IndexedElements elements = thread.detector.objects.of(array).indexed();
      thread.mayYieldBefore(elements.rest());
      elements.all(kind, thread, site, array);
    }
  }
}
