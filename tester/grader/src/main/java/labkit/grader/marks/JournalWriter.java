package labkit.grader.marks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Appends runs to a journal file of this process. Each line is complete and on the disk before
 * {@link #add} returns. Threading: any thread.
 */
public final class JournalWriter implements AutoCloseable {

  // Guarded by this.
  private final FileChannel file;

  private JournalWriter(FileChannel file) {
    this.file = file;
  }

  /**
   * Creates a new file in a submission's folder. Never continues an old file: one of a process with
   * the same id may end in half a line.
   */
  public static JournalWriter in(Path folder) throws IOException {
    String name = RunJournal.PREFIX + host() + "-" + ProcessHandle.current().pid();
    Files.createDirectories(folder);
    for (int i = 1; ; i++) {
      Path file = folder.resolve(name + (i == 1 ? "" : "." + i) + RunJournal.SUFFIX);
      try {
        return new JournalWriter(
            FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
      } catch (FileAlreadyExistsException _) {
        // Tries the next name.
      }
    }
  }

  private static String host() {
    try {
      return InetAddress.getLocalHost().getHostName().replaceAll("[^A-Za-z0-9.]", "_");
    } catch (UnknownHostException _) {
      return "host";
    }
  }

  /** Adds a run. If that fails, for example because the disk is full, the run does not count. */
  public synchronized void add(DecidedRun run) throws IOException {
    long before = file.position();
    ByteBuffer line = StandardCharsets.UTF_8.encode(JournalLine.of(run) + "\n");
    try {
      while (line.hasRemaining()) {
        file.write(line);
      }
      file.force(false);
    } catch (IOException e) {
      file.truncate(before); // removes half a line, which readers would report as damaged
      throw e;
    }
  }

  @Override
  public synchronized void close() throws IOException {
    file.close();
  }
}
