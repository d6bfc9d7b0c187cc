package labkit.cluster.environment;

import java.util.List;

/** Where the files of a folder are. A missing file is an {@link java.io.UncheckedIOException}. */
public interface FileStore {

  /**
   * A file that is being written. It stays the same file if it is renamed or replaced meanwhile.
   */
  interface Output extends AutoCloseable {

    void append(String text);

    @Override
    void close();
  }

  /** Creates a file, or empties the one of this name. */
  Output create(String name);

  String read(String name);

  /** Replaces the file of the new name, if there is one. */
  void rename(String from, String to);

  /** All names, sorted. */
  List<String> names();
}
