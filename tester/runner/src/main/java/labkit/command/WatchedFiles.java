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
import labkit.ProjectLayout;

/**
 * Detects changes to the Java files of the solution and the tests. It polls, because a scan takes a
 * millisecond and change notifications are late or missing on some file systems.
 */
public final class WatchedFiles {

  private static final int MAX_DEPTH = 20;
  private static final int POLL_MILLIS = 100;

  private final List<Path> folders;
  private Map<Path, String> snapshot = Map.of();

  WatchedFiles(ProjectLayout project, Variables variables) {
    folders =
        Stream.concat(
                Stream.of(
                    project.mainSources(), project.separateSolutions(), project.testSources()),
                Stream.of("SOLUTION", "RAFT")
                    .flatMap(name -> variables.get(name).map(Path::of).stream()))
            .filter(Files::isDirectory)
            .toList();
  }

  private static boolean isSource(Path file, BasicFileAttributes attributes) {
    return attributes.isRegularFile()
        && file.toString().endsWith(".java")
        && !file.getFileName().toString().startsWith(".");
  }

  public void takeSnapshot() {
    snapshot = scan();
  }

  /** Waits until a file has been changed, added or deleted since the last snapshot. */
  public void awaitChange() throws InterruptedException {
    while (scan().equals(snapshot)) {
      Thread.sleep(POLL_MILLIS);
    }
  }

  public void awaitChangeOrThreadEnd(Thread thread) throws InterruptedException {
    while (thread.isAlive() && scan().equals(snapshot)) {
      thread.join(POLL_MILLIS);
    }
  }

  /** The modification time and size of each source file. */
  private Map<Path, String> scan() {
    Map<Path, String> states = new HashMap<>();
    for (Path folder : folders) {
      try (Stream<Path> files = Files.find(folder, MAX_DEPTH, WatchedFiles::isSource)) {
        for (Path file : (Iterable<Path>) files::iterator) {
          states.put(file, Files.getLastModifiedTime(file) + " " + Files.size(file));
        }
      } catch (IOException | UncheckedIOException _) {
        // An editor is replacing a file; the next scan will see it.
      }
    }
    return states;
  }
}
