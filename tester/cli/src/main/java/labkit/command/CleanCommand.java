package labkit.command;

import static java.nio.file.StandardOpenOption.READ;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import labkit.ProjectLayout;

/**
 * {@code make clean}: deletes the {@link TargetFolder}, except for people's work.
 *
 * <p>Cleaning must work when the kit does not build, so {@code build/kit} compiles this class by
 * itself. It may use only the JDK and the few classes that are listed there.
 */
public final class CleanCommand {

  private static final int EXIT_REFUSED = 2;
  private static final int MAX_LISTED = 5;

  private static final int MAX_ATTEMPTS = 5;

  private CleanCommand() {}

  public static void main(String[] arguments) {
    System.exit(run(ProjectLayout.CURRENT, System.err));
  }

  /** Returns the exit status. */
  public static int run(ProjectLayout project, PrintStream messages) {
    try {
      List<Path> work = new TargetFolder(project).work();
      for (Path data : work) {
        if (hasRunningReplica(data)) { // it loads its classes from target, too
          messages.println("A service is running with its data in " + data + "; stop it first");
          return EXIT_REFUSED;
        }
      }
      deleteExcept(project.target(), work);
      if (!work.isEmpty()) {
        messages.println(
            "Kept " + describe(work) + ", which may hold your work; delete what you don't need");
      }
      return 0;
    } catch (IOException e) {
      messages.println("Cannot clean " + project.target() + ": " + e);
      return EXIT_REFUSED;
    }
  }

  private static boolean hasRunningReplica(Path data) throws IOException {
    for (Path replica : TargetFolder.entriesOf(data)) {
      Path lock = replica.resolve("lock");
      if (Files.isRegularFile(lock) && isLocked(lock)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isLocked(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, READ)) {
      return channel.tryLock(0, Long.MAX_VALUE, /* shared= */ true) == null;
    } catch (OverlappingFileLockException _) {
      return true;
    }
  }

  private static void deleteExcept(Path path, List<Path> work) throws IOException {
    List<Path> workInside = work.stream().filter(kept -> kept.startsWith(path)).toList();
    if (workInside.contains(path)) {
      return;
    }
    for (int attempt = 1; ; attempt++) {
      try {
        for (Path entry : TargetFolder.entriesOf(path)) {
          deleteExcept(entry, workInside);
        }
        if (workInside.isEmpty()) {
          Files.deleteIfExists(path);
        }
        return;
      } catch (DirectoryNotEmptyException | NoSuchFileException e) { // an editor may be building
        if (attempt == MAX_ATTEMPTS) {
          throw new IOException("another program keeps changing " + path, e);
        }
      }
    }
  }

  private static String describe(List<Path> work) {
    String listed =
        work.stream().limit(MAX_LISTED).map(Path::toString).collect(Collectors.joining(", "));
    int others = work.size() - MAX_LISTED;
    return others > 0 ? listed + " and " + others + " more" : listed;
  }
}
