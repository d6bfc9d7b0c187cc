package labkit.cluster.environment;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.List;
import org.apiguardian.api.API;

/** A flat folder of text files. A missing file causes an {@link java.io.UncheckedIOException}. */
@API(status = MAINTAINED)
public interface FileStore {

  /** A file that is open for writing. It stays the same file even if renamed or replaced. */
  interface Output extends AutoCloseable {

    void append(String text);

    @Override
    void close();
  }

  /** Creates a file, or truncates an existing one. */
  Output create(String name);

  String read(String name);

  /** Renames a file, replacing any existing file with the new name. */
  void rename(String from, String to);

  /** The names of all files, sorted. */
  List<String> names();
}
