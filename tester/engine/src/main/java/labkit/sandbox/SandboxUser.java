package labkit.sandbox;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import labkit.files.FileTree;

/**
 * A user id that has no account and is reserved for one sandbox, so every process with this id
 * belongs to that sandbox and can safely be killed.
 */
final class SandboxUser implements AutoCloseable {

  /** The sandbox ids lie outside the ranges that systemd assigns. */
  private static final int FIRST_UID = 60_720;

  static final int UID_COUNT = 400;
  private static final Path LOCK_FOLDER = Path.of("/run/raft-lab-kit");
  private static final Path PROC = Path.of("/proc");
  private static final int MAX_KILL_ROUNDS = 100;

  /**
   * A sandboxed process's entire environment. It inherits nothing from the grader. By default,
   * glibc reserves 64 MB for each of eight arenas per core, which would use up the address space.
   */
  static final List<String> ENVIRONMENT =
      List.of("HOME=/nonexistent", "LANG=C.UTF-8", "MALLOC_ARENA_MAX=2", "PATH=/usr/bin:/bin");

  /**
   * The ids that this process holds. Their lock files must not be reopened, because closing a
   * second channel to the file would release the lock.
   */
  private static final Set<Integer> HELD_IDS = ConcurrentHashMap.newKeySet();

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

  /**
   * Reserves a free user id until the result is closed or this process exits. Requires root. The
   * isolation level is only for the error message.
   */
  static SandboxUser acquire(Isolation isolation) throws IOException {
    Files.createDirectories(
        LOCK_FOLDER,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    for (int id = FIRST_UID; id < FIRST_UID + UID_COUNT; id++) {
      if (HELD_IDS.add(id)) {
        Path file = LOCK_FOLDER.resolve(Integer.toString(id));
        FileChannel lock =
            FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() != null) {
          SandboxUser user = new SandboxUser(id, lock);
          user.killAll(); // leftovers from a grader that was killed
          return user;
        }
        lock.close(); // another process holds it
        HELD_IDS.remove(id);
      }
    }
    throw new MachineException(
        isolation,
        "all " + UID_COUNT + " sandbox user IDs are in use",
        "wait for other grading runs to finish");
  }

  /** A command prefix that switches to this user, with no way to regain privileges. */
  List<String> commandPrefix() {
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

  /** Makes this user the file's owner. A folder's contents keep their owner. */
  void takeOwnership(Path file) throws IOException {
    Files.setAttribute(file, "unix:uid", id);
    Files.setAttribute(file, "unix:gid", id);
  }

  /** Lets this user read a folder that remains ours, and keeps out all other users. */
  void shareWith(Path folder) throws IOException {
    Files.setAttribute(folder, "unix:gid", id);
    ReadableFiles.setPermissions(folder, "rwxr-x---");
  }

  boolean owns(Path file) throws IOException {
    return Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(id);
  }

  /** Kills all of this user's processes, including any that they start meanwhile. */
  void killAll() throws IOException {
    for (int round = 0; hasProcesses(); round++) {
      if (round == MAX_KILL_ROUNDS) {
        throw new IOException("cannot kill the processes of sandbox user " + id);
      }
      List<String> command = new ArrayList<>(commandPrefix());
      // Pid -1 signals all of them at once, so none can fork in between.
      command.addAll(List.of("/bin/sh", "-c", "kill -KILL -1"));
      Process killer = new ProcessBuilder(command).start();
      try {
        killer.waitFor(1, TimeUnit.SECONDS);
        Thread.sleep(round); // back off a little more each round
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while closing a sandbox", e);
      }
    }
  }

  private boolean hasProcesses() throws IOException {
    for (Path entry : FileTree.entries(PROC)) {
      if (entry.getFileName().toString().matches("[0-9]+") && isLiveProcessOfUser(entry)) {
        return true;
      }
    }
    return false;
  }

  // Ignores zombies, which have already exited.
  private boolean isLiveProcessOfUser(Path process) throws IOException {
    try {
      return ownerOf(process) == id
          && !Files.readString(process.resolve("status")).contains("State:\tZ");
    } catch (IOException e) {
      if (Files.exists(process)) {
        throw e;
      }
      return false; // the process has just exited
    }
  }

  @Override
  public void close() throws IOException {
    killAll();
    lock.close();
    HELD_IDS.remove(id);
  }
}
