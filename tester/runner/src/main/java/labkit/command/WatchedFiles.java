package labkit.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The Java files of a solution and of the tests. They are looked at again and again: that takes a
 * millisecond, and works on every file system, where notifications are late or missing.
 */
final class WatchedFiles {

  private static final int DEPTH = 20;
  private static final int POLL_MILLIS = 100;

  private final List<Path> folders;
  private Map<Path, String> remembered = Map.of();

  WatchedFiles(Variables variables) {
    folders =
        Stream.concat(
                Stream.of("src/main/java", "src/test/java"),
                Stream.of("SOLUTION", "RAFT").flatMap(name -> variables.get(name).stream()))
            .map(Path::of)
            .filter(Files::isDirectory)
            .toList();
  }

  private static boolean isSource(Path file, BasicFileAttributes attributes) {
    return attributes.isRegularFile()
        && file.toString().endsWith(".java")
        && !file.getFileName().toString().startsWith(".");
  }

  void remember() {
    remembered = states();
  }

  /** Waits until a file differs from when they were remembered, or one was added or deleted. */
  void awaitChange() throws InterruptedException {
    while (states().equals(remembered)) {
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** The same, but no longer than the thread lives. */
  void awaitChangeOrEnd(Thread thread) throws InterruptedException {
    while (thread.isAlive() && states().equals(remembered)) {
      thread.join(POLL_MILLIS);
    }
  }

  private Map<Path, String> states() {
    Map<Path, String> states = new HashMap<>();
    for (Path folder : folders) {
      try (Stream<Path> files = Files.find(folder, DEPTH, WatchedFiles::isSource)) {
        for (Path file : (Iterable<Path>) files::iterator) {
          states.put(file, Files.getLastModifiedTime(file) + " " + Files.size(file));
        }
      } catch (IOException | UncheckedIOException _) {
        // An editor replaces a file: the next look finds it.
      }
    }
    return states;
  }
}
