package codec.json;

import com.google.gson.TypeAdapter;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The elements of a recently encoded collection, and their JSON. Most Rafts persist their whole log
 * after every change, and with this cache they encode only the new entries.
 *
 * <p>The output is always the same as without the cache: JSON is reused only for the very same
 * object, and only if that object {@linkplain Immutability cannot have changed}. Elements are never
 * hashed or compared with equals, because that could change a simulated run.
 *
 * <p>The cache is weak, so that it never keeps a discarded entry alive, which Lab 3D checks. Since
 * a run cannot observe the cache, the simulator leaves this class alone.
 *
 * <p>Threading: thread-safe. A thread takes an instance out of the cache while it uses it.
 */
@SuppressWarnings("ReferenceEquality")
final class EncodedElements {

  private static final int MAX_COLLECTIONS = 64;
  private static final int INITIAL_CAPACITY = 16;

  // Guarded by the class. The most recently used instance comes last.
  private static final List<WeakReference<EncodedElements>> CACHE = new ArrayList<>();

  private final WeakReference<EncodedElements> self = new WeakReference<>(this);

  // The key. An element that can be encoded in one place may be rejected in another: by a server
  // that has not registered its type, or because it is nested too deeply.
  private final Object field;
  private final @Nullable Object server;
  private final int depth;

  private int count;
  private @Nullable Object[] elements = new Object[INITIAL_CAPACITY];

  /** Element i, with its leading comma, runs from offsets[i] to offsets[i + 1] in {@link #json}. */
  private int[] offsets = new int[INITIAL_CAPACITY];

  private byte[] json = {};

  /** Valid below {@link #checkedCount}. An element is not checked until it is seen again. */
  private boolean[] immutable = new boolean[INITIAL_CAPACITY];

  private int checkedCount;

  EncodedElements(Object field, @Nullable Object server, int depth) {
    this.field = field;
    this.server = server;
    this.depth = depth;
  }

  /**
   * Writes the rest of an array whose first element has already been written.
   *
   * @param field identifies the field that holds the collection, and so determines the adapter
   * @param remaining has at least one more element
   */
  static void writeRemaining(
      QuickWriter out, Object field, TypeAdapter<Object> adapter, Iterator<?> remaining)
      throws IOException {
    EncodedElements previous = take(field, PerServer.currentServer(), out.depth());
    previous.write(out, adapter, remaining);
    putBack(previous);
  }

  private static synchronized EncodedElements take(
      Object field, @Nullable Object server, int depth) {
    for (int i = CACHE.size() - 1; i >= 0; i--) {
      EncodedElements cached = CACHE.get(i).get();
      if (cached == null) {
        CACHE.remove(i);
      } else if (cached.field == field && cached.server == server && cached.depth == depth) {
        CACHE.remove(i);
        return cached;
      }
    }
    return new EncodedElements(field, server, depth);
  }

  private static synchronized void putBack(EncodedElements used) {
    if (CACHE.size() == MAX_COLLECTIONS) {
      CACHE.removeFirst();
    }
    CACHE.add(used.self);
  }

  void write(QuickWriter out, TypeAdapter<Object> adapter, Iterator<?> remaining)
      throws IOException {
    int index = 0;
    int unwritten = 0; // consecutive reusable elements are copied together
    for (boolean hasNext = true; hasNext; hasNext = remaining.hasNext(), index++) {
      Object element = remaining.next();
      if (index == 0) {
        discardBefore(element);
      }
      boolean isSame = index < count && elements[index] == element;
      if (isSame && index == checkedCount) {
        immutable[checkedCount++] = Immutability.isImmutable(element);
      }
      if (isSame && immutable[index]) {
        continue;
      }
      out.append(json, offsets[unwritten], offsets[index]);
      int start = out.size();
      adapter.write(out, element);
      if (!isSame) {
        truncate(index);
        add(element, out, start);
      }
      unwritten = index + 1;
    }
    out.append(json, offsets[unwritten], offsets[index]);
  }

  /** A snapshot trims the start of a log, but the JSON of the remaining entries is still valid. */
  private void discardBefore(@Nullable Object element) {
    int first = 0;
    while (first < count && elements[first] != element) {
      first++;
    }
    if (first == 0 || first == count) {
      return;
    }
    int kept = count - first;
    int start = offsets[first];
    System.arraycopy(json, start, json, 0, offsets[count] - start);
    System.arraycopy(elements, first, elements, 0, kept);
    System.arraycopy(immutable, first, immutable, 0, kept);
    for (int i = 0; i <= kept; i++) {
      offsets[i] = offsets[first + i] - start;
    }
    checkedCount = Math.max(0, checkedCount - first);
    truncate(kept);
  }

  private void truncate(int newCount) {
    Arrays.fill(elements, newCount, count, null);
    count = newCount;
    checkedCount = Math.min(checkedCount, newCount);
  }

  /** Adds an element whose JSON is the writer's output from {@code start} on. */
  private void add(@Nullable Object element, QuickWriter out, int start) {
    if (count + 1 == offsets.length) {
      int capacity = 2 * offsets.length;
      elements = Arrays.copyOf(elements, capacity);
      offsets = Arrays.copyOf(offsets, capacity);
      immutable = Arrays.copyOf(immutable, capacity);
    }
    int end = offsets[count] + out.size() - start;
    if (end > json.length) {
      json = Arrays.copyOf(json, Math.max(end, 2 * json.length));
    }
    out.copyTo(start, json, offsets[count]);
    elements[count++] = element;
    offsets[count] = end;
  }
}
