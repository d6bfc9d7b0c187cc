package labkit.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.random.RandomGenerator;

/**
 * A file system that loses what was not synced. Files stay in memory until {@link #cutPower} writes
 * what survives to the real disk. The cluster file is always on the real disk, so it is as far
 * ahead of the others as it can be.
 */
class VolatileStorage extends Storage {

  private static final class File {
    final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int syncedLength;
  }

  // Guarded by this.
  private final Map<Path, File> files = new HashMap<>();
  private Map<Path, File> syncedNames = Map.of();
  private long operationsLeft = Long.MAX_VALUE;
  private int syncs;

  /** Makes every operation fail after this many more. */
  synchronized void failAfter(long operations) {
    operationsLeft = operations;
  }

  synchronized int syncs() {
    return syncs;
  }

  /** Keeps only the synced bytes of each file. */
  void cutPower() throws IOException {
    cutPowerKeeping(_ -> 0);
  }

  /** Keeps the synced bytes of each file, and a random prefix of the rest. */
  void cutPower(RandomGenerator random) throws IOException {
    cutPowerKeeping(random::nextInt);
  }

  private synchronized void cutPowerKeeping(IntUnaryOperator partOfUnsynced) throws IOException {
    failAfter(0);
    for (Map.Entry<Path, File> entry : syncedNames.entrySet()) {
      File file = entry.getValue();
      int unsynced = file.bytes.size() - file.syncedLength;
      int length = file.syncedLength + (unsynced == 0 ? 0 : partOfUnsynced.applyAsInt(unsynced));
      Files.write(entry.getKey(), Arrays.copyOf(file.bytes.toByteArray(), length));
    }
  }

  /** Whether a power failure now would leave this text in some file. */
  synchronized boolean hasSynced(String text) {
    return syncedNames.values().stream()
        .map(file -> Arrays.copyOf(file.bytes.toByteArray(), file.syncedLength))
        .anyMatch(bytes -> new String(bytes, ISO_8859_1).contains(text));
  }

  private void begin() throws IOException {
    if (operationsLeft == 0) {
      throw new IOException("No space left on device");
    }
    operationsLeft--;
  }

  /** Whether syncing an appended record has any effect. */
  boolean honorsSyncs() {
    return true;
  }

  @Override
  synchronized void write(Path path, byte[] contents) throws IOException {
    begin();
    File file = new File();
    files.put(path, file);
    file.bytes.writeBytes(contents);
    begin();
    file.syncedLength = contents.length;
  }

  @Override
  synchronized void sync(RandomAccessFile file) throws IOException {
    begin();
  }

  @Override
  synchronized Appender open(Path path, byte[] contents) throws IOException {
    begin();
    File file = Objects.requireNonNull(files.get(path));
    return new Appender() {
      @Override
      public void append(byte[] bytes) throws IOException {
        synchronized (VolatileStorage.this) {
          begin();
          file.bytes.writeBytes(bytes);
        }
      }

      @Override
      public void sync() throws IOException {
        synchronized (VolatileStorage.this) {
          begin();
          syncs++;
          if (honorsSyncs()) {
            file.syncedLength = file.bytes.size();
          }
        }
      }

      @Override
      public void requireUnchanged() {}

      @Override
      public void close() {}
    };
  }

  @Override
  synchronized void rename(Path from, Path to) throws IOException {
    begin();
    files.put(to, Objects.requireNonNull(files.remove(from)));
  }

  @Override
  synchronized void syncFolder(Path folder) throws IOException {
    begin();
    if (files.keySet().stream().anyMatch(file -> folder.equals(file.getParent()))) {
      syncedNames = Map.copyOf(files);
    }
  }
}
