package labkit.handout;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.files.FileTree;

/**
 * The folder in which a handout is built and checked before anyone gets it. It holds compiled
 * solutions, so it is deleted even after Ctrl-C. If the process is killed, the next command does
 * it.
 */
final class Scratch implements AutoCloseable {

  private static final String PREFIX = "staging-";
  private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,18})-\\d+");

  private final Path folder;
  private final Thread onExit = new Thread(this::deleteWhileInUse, "delete-scratch");

  Scratch(Path parent) throws IOException {
    for (Path entry : FileTree.entries(Files.createDirectories(parent))) {
      Matcher name = NAME.matcher(entry.getFileName().toString());
      if (name.matches() && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()) {
        FileTree.delete(entry);
      }
    }
    folder = Files.createTempDirectory(parent, PREFIX + ProcessHandle.current().pid() + "-");
    Runtime.getRuntime().addShutdownHook(onExit);
  }

  Path resolve(String name) {
    return folder.resolve(name);
  }

  /** The main thread is still writing, so a file takes the folder's place until the last moment. */
  private void deleteWhileInUse() {
    Path moved = folder.resolveSibling(folder.getFileName() + "0");
    try {
      Files.move(folder, moved);
      try {
        Files.createFile(folder);
      } finally {
        FileTree.delete(moved);
        FileTree.delete(folder);
      }
    } catch (IOException | UncheckedIOException _) {
      // The next command deletes the rest.
    }
  }

  @Override
  public void close() throws IOException {
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
    } catch (IllegalStateException _) {
      // The JVM is about to halt, and errors from the vanishing folder are not worth reporting.
      while (true) {
        LockSupport.park();
      }
    }
    FileTree.delete(folder);
  }
}
