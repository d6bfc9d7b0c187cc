package labkit.command;

import static java.nio.file.StandardOpenOption.READ;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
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
  private static final Duration RECORDER_TIMEOUT = Duration.ofSeconds(10);

  /** Below {@code target}, it identifies the process that is recording the JVM caches. */
  public static final String RECORDER_FILE = "recording/process";

  private CleanCommand() {}

  public static void main(String[] arguments) {
    System.exit(run(ProjectLayout.CURRENT, System.err));
  }

  /** Returns the exit status. */
  public static int run(ProjectLayout project, PrintStream messages) {
    try {
      stopRecorder(project.target().resolve(RECORDER_FILE));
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

  /** Has the start time, because the system reuses a process's number. */
  public static String identify(ProcessHandle process) {
    return process.pid() + " " + process.info().startInstant();
  }

  /** It would otherwise keep writing into the folder, during the cleaning and afterward. */
  private static void stopRecorder(Path file) {
    try {
      String identity = Files.readString(file);
      ProcessHandle.of(Long.parseLong(identity.split(" ", 2)[0]))
          .filter(it -> identify(it).equals(identity))
          .ifPresent(CleanCommand::stop);
    } catch (IOException | NumberFormatException _) {
      // Nothing is being recorded.
    }
  }

  /** Ends a recorder, and gives it time to clean up. */
  static void stop(ProcessHandle recorder) {
    if (recorder.destroy()) {
      recorder.onExit().completeOnTimeout(recorder, RECORDER_TIMEOUT.toSeconds(), SECONDS).join();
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
