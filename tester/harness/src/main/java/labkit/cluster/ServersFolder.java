package labkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.FileStore;
import labkit.cluster.environment.FilesInMemory;
import labkit.cluster.environment.FilesOnDisk;
import labkit.events.Event;
import labkit.simulator.Simulation;
import mr.SharedFolder;
import org.apiguardian.api.API;

/**
 * A folder that a test's servers share, which starts out empty. It is in memory in a simulation,
 * and under {@code target/files} otherwise.
 *
 * <p>A server writes a file in several pieces, and the test can crash it after any of them (see
 * {@link Moment#WRITTEN}). Reading another server's partially written file is a violation, which is
 * reported if the test fails.
 *
 * <p>Threading: any server or test thread.
 */
@API(status = MAINTAINED)
public final class ServersFolder implements SharedFolder {

  private static final int PIECES = 3;
  private static final long PIECE_NANOS = 100_000;
  private static final int MAX_NAME_BYTES = 255;
  private static final Set<String> RESERVED_NAMES = Set.of("", ".", "..");

  private final TestRun run;
  private final FileStore files;

  /** Each partially written file, and the server that is writing it. */
  private final Map<String, ThreadOwner> partialWriters = new ConcurrentHashMap<>();

  public ServersFolder(TestRun run) {
    this.run = run;
    files =
        Simulation.isRunning()
            ? new FilesInMemory()
            : FilesOnDisk.empty(TestRun.outputFolder("files").resolve(run.toString()));
  }

  /** The names of all files, sorted. */
  public List<String> names() {
    return files.names();
  }

  /** Whether a file is only partially written. If its writer has crashed, it stays that way. */
  public boolean isPart(String name) {
    return partialWriters.containsKey(name);
  }

  @Override
  public String read(String name) {
    checkName(name);
    ThreadOwner reader = liveCaller();
    ThreadOwner writer = partialWriters.get(name);
    if (writer != null && reader != run && !reader.equals(writer)) { // the test itself may read it
      recordViolation(
          "S%d reads the file %s, which S%d has only partially written", reader, name, writer);
    }
    return files.read(name);
  }

  @Override
  public void write(String name, String contents) {
    checkName(name);
    ThreadOwner writer = liveCaller();
    // The test's own threads, whose owner is the run, write in one piece.
    if (writer == run) {
      try (FileStore.Output file = files.create(name)) {
        file.append(contents);
      }
      return;
    }
    // An empty file, such as a marker, can never be seen half written.
    ThreadOwner other =
        contents.isEmpty() ? partialWriters.get(name) : partialWriters.put(name, writer);
    if (other != null && !other.equals(writer) && !other.isGone()) {
      recordViolation(
          "S%d writes %s while S%d is also writing it" + processIdHint(name), writer, name, other);
    }
    try (FileStore.Output file = files.create(name)) {
      int written = 0;
      for (int piece = 1; piece <= PIECES; piece++) {
        LockSupport.parkNanos(PIECE_NANOS);
        ThreadOwner _ = liveCaller(); // throws if the writer has crashed in the meantime
        int end = endOfPiece(contents, piece);
        file.append(contents.substring(written, end));
        written = end;
        run.crashPoints().onMoment(Moment.WRITTEN, writer.server());
      }
    }
    partialWriters.remove(name, writer);
  }

  /** A hint if the name contains the PID, which looks unique but which servers normally share. */
  private static String processIdHint(String name) {
    if (Simulation.isRunning()) {
      return "";
    }
    String id = Long.toString(ProcessHandle.current().pid());
    return List.of(name.split("\\D+")).contains(id)
        ? "; the name contains the process ID, which all workers share unless PROCESS=1, so use UUID.randomUUID() instead"
        : "";
  }

  private void recordViolation(String format, ThreadOwner server, String file, ThreadOwner other) {
    run.breaksRule(
        format.formatted(server.server(), file, other.server()), server.server(), other.server());
  }

  /** The offset at which a piece ends. It never splits a surrogate pair. */
  private static int endOfPiece(String contents, int piece) {
    int end = (int) ((long) contents.length() * piece / PIECES);
    return end < contents.length() && Character.isLowSurrogate(contents.charAt(end))
        ? end + 1
        : end;
  }

  @Override
  public void rename(String from, String to) {
    checkName(from);
    checkName(to);
    ThreadOwner caller = liveCaller();
    files.rename(from, to);
    ThreadOwner writer = partialWriters.remove(from);
    if (writer == null) {
      partialWriters.remove(to);
    } else {
      partialWriters.put(to, writer);
    }
    if (caller != run) {
      run.events()
          .add(new Event.Annotated(caller.server(), "renames %s to %s".formatted(from, to)));
    }
  }

  /** Throws IllegalArgumentException unless {@link SharedFolder} allows this file name. */
  public static void checkName(String name) {
    if (RESERVED_NAMES.contains(name)
        || name.chars().anyMatch(c -> c == '/' || c == '\\' || c == 0)) {
      throw new IllegalArgumentException(
          "\"%s\" is not a valid file name: it is empty, names a folder or contains a slash"
              .formatted(name));
    }
    if (name.getBytes(UTF_8).length > MAX_NAME_BYTES) {
      throw new IllegalArgumentException(
          "\"%.40s...\" is not a valid file name: it is longer than %d bytes"
              .formatted(name, MAX_NAME_BYTES));
    }
  }

  /** Rejects calls from a crashed server, whose threads may live on in a real-time test. */
  private static ThreadOwner liveCaller() {
    ThreadOwner caller = ThreadOwner.current();
    if (caller.isGone()) {
      throw new ProcessGoneException();
    }
    return caller;
  }
}
