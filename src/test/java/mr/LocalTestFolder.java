package mr;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import labkit.cluster.ServersFolder;

/**
 * The shared folder of a worker that does real work: its process reads and writes the files itself.
 * It tells the test what the worker does, as far as files show that.
 */
final class LocalTestFolder implements SharedFolder {

  /** Hears what a worker does. */
  interface Progress {

    void maps(String piece);

    void reduces();

    void hasReduced();
  }

  private final Path folder;
  private final Set<String> input;
  private final Progress progress;
  private final AtomicBoolean isReducing = new AtomicBoolean();

  LocalTestFolder(Path folder, List<String> input, Progress progress) {
    this.folder = folder;
    this.input = Set.copyOf(input);
    this.progress = progress;
  }

  private Path resolve(String name) {
    ServersFolder.checkName(name);
    return folder.resolve(name);
  }

  @Override
  public String read(String name) {
    if (input.contains(name)) {
      progress.maps(name);
    } else if (!isReducing.getAndSet(true)) {
      progress.reduces();
    }
    try {
      return Files.readString(resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void write(String name, String contents) {
    try {
      Files.writeString(resolve(name), contents);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void rename(String from, String to) {
    try {
      Files.move(resolve(from), resolve(to), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (to.startsWith(JobTestOutput.NAME)) {
      isReducing.set(false);
      progress.hasReduced();
    }
  }
}
