package labkit.hints;

import java.util.Map;
import java.util.TreeMap;

/** A log index that only rises, with the times at which it did. */
final class Watermark {

  /** What {@link #passedAt} returns for an index that has not been passed. */
  static final long NEVER = Long.MAX_VALUE;

  private final TreeMap<Integer, Long> nanosByIndex = new TreeMap<>();

  void raise(int index, long nanos) {
    if (index > index()) {
      nanosByIndex.put(index, nanos);
    }
  }

  int index() {
    return nanosByIndex.isEmpty() ? 0 : nanosByIndex.lastKey();
  }

  /** The first value that exceeded the index, which it must have passed. */
  int firstAbove(int index) {
    return nanosByIndex.tailMap(index, false).firstKey();
  }

  /** When it first exceeded the index. */
  long passedAt(int index) {
    Map.Entry<Integer, Long> first = nanosByIndex.higherEntry(index);
    return first == null ? NEVER : first.getValue();
  }
}
