package labkit.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import labkit.serve.StateFormat.Contents;
import labkit.serve.StateFormat.UnreadableException;

/** Locks and reads one replica's folder. */
final class DataFolder {

  /** Holds the owner's process ID. Windows cannot read locked bytes, so the lock lies beyond it. */
  private static final String LOCK_FILE = "lock";

  private static final int PID_BYTES = 20;

  /** Far more than a replica can write, and small enough to read into memory. */
  private static final long MAX_FILE_BYTES = 256 << 20;

  private DataFolder() {}

  /**
   * Creates the folder if necessary, and locks it until the result is closed or the process dies.
   */
  static Closeable lock(Layout layout, int replica, Storage storage) throws ServeException {
    Path folder = layout.folder(replica);
    requireLockable(layout, replica);
    try {
      storage.createFolder(folder);
      FileChannel file =
          FileChannel.open(
              folder.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (file.tryLock(PID_BYTES, 1, /* shared= */ false) == null) {
        file.close();
        throw inUse(folder);
      }
      file.truncate(0).write(US_ASCII.encode(ProcessHandle.current().pid() + "\n"));
      return file;
    } catch (IOException e) {
      throw ServeException.cannotUse(folder, e);
    }
  }

  /** Checks that the folder is free, and that locking it would overwrite no file of the user's. */
  static void requireLockable(Layout layout, int replica) throws ServeException {
    Path folder = layout.folder(replica);
    Path file = folder.resolve(LOCK_FILE);
    requireFolderOrNothing(folder);
    requireUnlocked(layout, replica);
    // A crash can leave the file empty, or filled with zeros.
    if (hasPlainFile(file) && !readLockFile(folder).matches("[0-9]{1,10}\n|\0{0,11}")) {
      throw notOurs(file);
    }
  }

  static void requireUnlocked(Layout layout, int replica) throws ServeException {
    Path folder = layout.folder(replica);
    if (!Files.isRegularFile(folder.resolve(LOCK_FILE))) {
      return;
    }
    try (FileChannel file = FileChannel.open(folder.resolve(LOCK_FILE))) {
      if (file.tryLock(PID_BYTES, 1, /* shared= */ true) == null) {
        throw inUse(folder);
      }
    } catch (OverlappingFileLockException _) {
      throw inUse(folder);
    } catch (IOException e) {
      throw ServeException.cannotUse(folder, e);
    }
  }

  private static ServeException inUse(Path folder) throws ServeException {
    String pid = readLockFile(folder).strip();
    return new ServeException(
        "%s is in use by %s; stop it, or choose another DATA and PORT"
            .formatted(folder, pid.matches("[0-9]+") ? "process " + pid : "another process"));
  }

  private static String readLockFile(Path folder) throws ServeException {
    try (InputStream in = Files.newInputStream(folder.resolve(LOCK_FILE))) {
      return new String(in.readNBytes(PID_BYTES), US_ASCII);
    } catch (IOException e) {
      throw ServeException.cannotUse(folder, e);
    }
  }

  static void requireFolderOrNothing(Path path) throws ServeException {
    if (Files.exists(path, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(path)) {
      throw new ServeException("Cannot use " + path + ": it is not a folder; choose another DATA");
    }
  }

  /** Whether the file exists. Refuses a link or a folder in its place, which the user has made. */
  static boolean hasPlainFile(Path path) throws ServeException {
    try {
      if (!Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
          .isRegularFile()) {
        throw notOurs(path);
      }
      return true;
    } catch (NoSuchFileException _) {
      return false;
    } catch (IOException e) {
      throw ServeException.cannotUse(path, e);
    }
  }

  private static ServeException notOurs(Path path) {
    return new ServeException(
        path + " was not created by the service; move it away, or choose another DATA");
  }

  /** Decodes the folder's state file, whoever it belongs to. Empty if there is none. */
  static Optional<Contents> read(Layout layout, int replica) throws ServeException {
    Path file = layout.stateFile(replica);
    if (!Files.isDirectory(layout.folder(replica)) || !hasPlainFile(file)) {
      return Optional.empty();
    }
    try {
      if (Files.size(file) > MAX_FILE_BYTES) {
        throw new UnreadableException("is larger than " + (MAX_FILE_BYTES >> 20) + " MiB");
      }
      return Optional.of(StateFormat.decode(Files.readAllBytes(file)));
    } catch (IOException e) {
      throw ServeException.cannotUse(file, e);
    } catch (UnreadableException e) {
      throw e.toRefusal(file, Advice.forBadData(layout));
    }
  }
}
