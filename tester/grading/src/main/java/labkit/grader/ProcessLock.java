package labkit.grader;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.io.function.IOSupplier;
import org.apache.commons.lang3.ObjectUtils;

/**
 * An exclusive lock on a file, across threads, processes and machines. The operating system
 * releases it when its process dies, so the file's existence means nothing. Any thread may close
 * it.
 */
final class ProcessLock implements Closeable {
  /**
   * Each pause is this much longer than the last, so that many waiters do not swamp a file server.
   */
  private static final Duration PAUSE_STEP = Duration.ofMillis(5);

  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);
  private static final int POLLS_BEFORE_NOTICE = 30;

  /** Closing any channel to a file releases the process's lock on it, so we never open a second. */
  private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

  private final Path file;
  private final FileChannel channel;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  private ProcessLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /** Empty if someone holds the lock. */
  static Optional<ProcessLock> tryAcquire(Path folder, String name) throws IOException {
    Path file = Files.createDirectories(folder).toRealPath().resolve(name);
    if (!OPEN.add(file)) {
      return Optional.empty();
    }
    ProcessLock lock;
    try {
      lock =
          new ProcessLock(
              file, FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    } catch (IOException e) {
      OPEN.remove(file);
      throw e;
    }
    try {
      if (lock.channel.tryLock() != null) {
        return Optional.of(lock);
      }
    } catch (IOException e) {
      lock.close();
      throw new IOException(
          "%s cannot be locked (%s); keep the results on a file system that supports locks"
              .formatted(file, e.getMessage()),
          e);
    }
    lock.close();
    return Optional.empty();
  }

  /**
   * Repeats an attempt until it has a result. A blocking lock would not do, because the kernel
   * mistakes two processes whose threads wait for different locks for a deadlock.
   *
   * @param notice printed if the wait is long
   */
  static <T> T await(IOSupplier<Optional<T>> attempt, String notice) throws IOException {
    for (int polls = 1; ; polls++) {
      Optional<T> result = attempt.get();
      if (result.isPresent()) {
        return result.get();
      }
      if (polls == POLLS_BEFORE_NOTICE) {
        System.err.println(notice);
      }
      try {
        Thread.sleep(ObjectUtils.min(PAUSE_STEP.multipliedBy(polls), MAX_PAUSE));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while " + notice);
      }
    }
  }

  @Override
  public void close() throws IOException {
    if (!isClosed.getAndSet(true)) {
      try {
        channel.close();
      } finally {
        OPEN.remove(file);
      }
    }
  }
}
