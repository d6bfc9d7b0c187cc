package labkit.grader.grades;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/** Appends finished test runs to this process's own {@link RunJournal} file. Thread-safe. */
public final class JournalWriter implements Closeable {

  private final Path path;
  private final FileChannel file; // guarded by this

  private JournalWriter(Path path) throws IOException {
    this.path = path;
    file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
  }

  /**
   * Creates a new journal file in a submission's folder. Its name is random, because processes on
   * several machines may share the folder, and looking up the host's name can take many seconds.
   */
  public static JournalWriter create(Path folder) throws IOException {
    String name = RunJournal.PREFIX + UUID.randomUUID() + RunJournal.SUFFIX;
    return new JournalWriter(Files.createDirectories(folder).resolve(name));
  }

  /** Appends a run durably. If that fails, say because the disk is full, the run does not count. */
  public synchronized void add(StoredRun run) throws IOException {
    long lineStart = file.position();
    try {
      addWithoutSync(run);
      file.force(false);
    } catch (IOException e) {
      file.truncate(lineStart); // readers would report a partial line as corrupt
      throw new IOException("cannot write and sync %s: %s".formatted(path, e.getMessage()), e);
    }
  }

  /** For a cache, which may lose a line. */
  public synchronized void addWithoutSync(StoredRun run) throws IOException {
    ByteBuffer line = StandardCharsets.UTF_8.encode(JournalLine.format(run) + "\n");
    while (line.hasRemaining()) {
      file.write(line);
    }
  }

  @Override
  public synchronized void close() throws IOException {
    file.close();
  }
}
