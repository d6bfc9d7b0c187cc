package labkit.grader.submissions;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import labkit.grader.marks.Isolation;

/**
 * A user id without an account that no other sandbox on this machine uses at the same time. So all
 * its processes belong to the sandbox and can be ended.
 */
final class SandboxUser implements AutoCloseable {

  /** Not in the ranges that systemd assigns. */
  private static final int FIRST = 60_720;

  private static final int COUNT = 400;
  private static final Path LOCKS = Path.of("/run/raft-lab-kit");
  private static final Path PROCESSES = Path.of("/proc");
  private static final int MOST_ROUNDS = 100;

  /** The whole environment of a process in a sandbox. It inherits nothing from the grader. */
  static final Map<String, String> ENVIRONMENT =
      new TreeMap<>(Map.of("PATH", "/usr/bin:/bin", "LANG", "C.UTF-8", "HOME", "/nonexistent"));

  /**
   * The ids that this process has taken. Their files must not be opened again: the system would
   * release the locks when the second channel is closed.
   */
  private static final Set<Integer> TAKEN = ConcurrentHashMap.newKeySet();

  private final int id;
  private final FileChannel lock;

  private SandboxUser(int id, FileChannel lock) {
    this.id = id;
    this.lock = lock;
  }

  static boolean isRoot() throws IOException {
    return ownerOf(Path.of("/proc/self")) == 0;
  }

  private static int ownerOf(Path path) throws IOException {
    return (Integer) Files.getAttribute(path, "unix:uid");
  }

  /** Takes a free user id until it is closed or this process ends. Only root can do this. */
  static SandboxUser take(Isolation level) throws MachineException, IOException {
    Files.createDirectories(
        LOCKS, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    for (int id = FIRST; id < FIRST + COUNT; id++) {
      if (TAKEN.add(id)) {
        Path file = LOCKS.resolve(Integer.toString(id));
        FileChannel lock =
            FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() != null) {
          SandboxUser user = new SandboxUser(id, lock);
          user.endAll(); // left by a killed grader
          return user;
        }
        lock.close(); // another process has it
        TAKEN.remove(id);
      }
    }
    throw new MachineException(
        level,
        "all " + COUNT + " sandbox user IDs are in use",
        "wait for other grading runs to finish");
  }

  /**
   * The beginning of a command line that runs the rest as this user, who cannot regain privileges.
   */
  List<String> prefix() {
    return List.of(
        "/usr/bin/setpriv",
        "--reuid=" + id,
        "--regid=" + id,
        "--clear-groups",
        "--no-new-privs",
        "--bounding-set=-all",
        "--inh-caps=-all",
        "--pdeathsig=KILL",
        "--");
  }

  /** Makes this user the owner of a file or folder, but not of the folder's contents. */
  void own(Path file) throws IOException {
    Files.setAttribute(file, "unix:uid", id);
    Files.setAttribute(file, "unix:gid", id);
  }

  boolean owns(Path file) throws IOException {
    return Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(id);
  }

  /** Ends all processes of this user, including those that they start in the meantime. */
  void endAll() throws IOException {
    for (int round = 0; hasProcesses(); round++) {
      if (round == MOST_ROUNDS) {
        throw new IOException("cannot kill the processes of sandbox user " + id);
      }
      List<String> command = new ArrayList<>(prefix());
      // The target -1 means all processes at once, so that none can start another in between.
      command.addAll(List.of("/bin/sh", "-c", "kill -KILL -1"));
      Process killer = new ProcessBuilder(command).start();
      try {
        killer.waitFor(1, TimeUnit.SECONDS);
        Thread.sleep(round);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while closing a sandbox", e);
      }
    }
  }

  boolean hasProcesses() throws IOException {
    try (Stream<Path> entries = Files.list(PROCESSES)) {
      for (Path entry : entries.toList()) {
        if (entry.getFileName().toString().matches("[0-9]+") && isMine(entry)) {
          return true;
        }
      }
    }
    return false;
  }

  // Ignores zombies, which have ended and only wait for their parent.
  private boolean isMine(Path process) throws IOException {
    try {
      return ownerOf(process) == id
          && !Files.readString(process.resolve("status")).contains("State:\tZ");
    } catch (IOException e) {
      if (Files.exists(process)) {
        throw e;
      }
      return false; // it has ended
    }
  }

  @Override
  public void close() throws IOException {
    endAll();
    lock.close();
    TAKEN.remove(id);
  }
}
