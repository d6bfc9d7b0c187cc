package labkit.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import raft.Persister;

/**
 * Tells whether the store may grow. Only a snapshot reveals its size, and the next one may be
 * thousands of operations away, so this also tracks what this replica's Puts have freed since then.
 *
 * <p>Threading: thread-safe.
 */
final class StoreLimit {

  /** Every snapshot copies the whole store, and is sent to a lagging replica as one message. */
  static final int MAX_BYTES = 16 << 20;

  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

  private final Persister persister;

  // Guarded by this.
  private int snapshotBytes;
  private long estimatedBytes;

  StoreLimit(Persister persister) {
    this.persister = persister;
  }

  /** About how much room a key or value takes in a snapshot. */
  static int sizeOf(String text) {
    return GSON.toJson(text).getBytes(UTF_8).length;
  }

  /** While this is false, any Put is allowed, and none needs to be recorded. */
  boolean isSnapshotTooLarge() {
    return persister.snapshotSize() > MAX_BYTES;
  }

  synchronized boolean allowsGrowth(int bytes) {
    int latest = persister.snapshotSize();
    if (latest != snapshotBytes) {
      snapshotBytes = latest;
      estimatedBytes = latest;
    }
    return bytes <= 0 || estimatedBytes <= MAX_BYTES;
  }

  synchronized void recordGrowth(int bytes) {
    estimatedBytes += bytes;
  }
}
