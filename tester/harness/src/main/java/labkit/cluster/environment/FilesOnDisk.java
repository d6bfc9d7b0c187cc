package labkit.cluster.environment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.apiguardian.api.API.Status.MAINTAINED;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import org.apache.commons.io.function.Uncheck;
import org.apiguardian.api.API;

/** The files of a real-time test. They are kept afterward, so that you can inspect them. */
@API(status = MAINTAINED)
public record FilesOnDisk(Path folder) implements FileStore {

  private record OpenFile(FileChannel file) implements Output {

    @Override
    public void append(String text) {
      ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(UTF_8));
      while (bytes.hasRemaining()) {
        Uncheck.get(() -> file.write(bytes));
      }
    }

    @Override
    public void close() {
      Uncheck.run(file::close);
    }
  }

  /** Creates the folder, or deletes the files that an earlier test left in it. */
  public static FilesOnDisk empty(Path folder) {
    Uncheck.get(() -> Files.createDirectories(folder));
    FilesOnDisk files = new FilesOnDisk(folder);
    files.names().forEach(old -> Uncheck.get(() -> Files.deleteIfExists(folder.resolve(old))));
    return files;
  }

  @Override
  public Output create(String name) {
    Path file = folder.resolve(name);
    return new OpenFile(
        Uncheck.get(() -> FileChannel.open(file, CREATE, WRITE, TRUNCATE_EXISTING)));
  }

  @Override
  public String read(String name) {
    return Uncheck.get(() -> Files.readString(folder.resolve(name)));
  }

  @Override
  public void rename(String from, String to) {
    Uncheck.get(() -> Files.move(folder.resolve(from), folder.resolve(to), ATOMIC_MOVE));
  }

  @Override
  public List<String> names() {
    List<Path> files = Uncheck.get(() -> FileTree.entries(folder));
    return files.stream().map(file -> file.getFileName().toString()).sorted().toList();
  }
}
