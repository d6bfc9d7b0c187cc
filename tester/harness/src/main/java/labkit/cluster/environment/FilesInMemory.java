package labkit.cluster.environment;

import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files of a simulated test.
 *
 * <p>Threading: the store's lock guards all files. No method blocks while holding it, so a
 * simulated crash can never leave it held.
 */
public final class FilesInMemory implements FileStore {

  private final SortedMap<String, Content> files = new TreeMap<>();

  private final class Content implements Output {

    private final StringBuilder text = new StringBuilder();

    @Override
    public void append(String more) {
      synchronized (FilesInMemory.this) {
        text.append(more);
      }
    }

    @Override
    public void close() {}
  }

  /** As on a real disk, a writer that has the file open keeps writing to the truncated file. */
  @Override
  public synchronized Output create(String name) {
    Content file = files.computeIfAbsent(name, _ -> new Content());
    file.text.setLength(0);
    return file;
  }

  @Override
  public synchronized String read(String name) {
    return file(name).text.toString();
  }

  @Override
  public synchronized void rename(String from, String to) {
    Content file = file(from);
    files.remove(from);
    files.put(to, file);
  }

  private Content file(String name) {
    Content file = files.get(name);
    if (file == null) {
      throw new UncheckedIOException(new NoSuchFileException(name));
    }
    return file;
  }

  @Override
  public synchronized List<String> names() {
    return List.copyOf(files.keySet());
  }
}
