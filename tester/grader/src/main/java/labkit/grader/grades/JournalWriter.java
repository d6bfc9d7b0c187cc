package labkit.grader.grades;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/**
 * Appends finished test runs to this process's own {@link RunJournal} file. Each line is flushed to
 * disk before {@link #add} returns. Thread-safe.
 */
public final class JournalWriter implements AutoCloseable {

  private final FileChannel file; // guarded by this

  private JournalWriter(FileChannel file) {
    this.file = file;
  }

  /**
   * Creates a new journal file in a submission's folder. Its name is random, because processes on
   * several machines may share the folder, and looking up the host's name can take many seconds.
   */
  public static JournalWriter create(Path folder) throws IOException {
    String name = RunJournal.PREFIX + UUID.randomUUID() + RunJournal.SUFFIX;
    Path file = Files.createDirectories(folder).resolve(name);
    return new JournalWriter(
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
  }

  /** Appends a run. If that fails, say because the disk is full, the run does not count. */
  public synchronized void add(CompletedRun run) throws IOException {
    long lineStart = file.position();
    ByteBuffer line = StandardCharsets.UTF_8.encode(JournalLine.format(run) + "\n");
    try {
      while (line.hasRemaining()) {
        file.write(line);
      }
      file.force(false);
    } catch (IOException e) {
      file.truncate(lineStart); // readers would report a partial line as corrupt
      throw e;
    }
  }

  @Override
  public synchronized void close() throws IOException {
    file.close();
  }
}
