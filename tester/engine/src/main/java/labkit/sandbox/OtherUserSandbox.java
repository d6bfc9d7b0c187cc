package labkit.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.files.FileTree;

/**
 * Isolates a process by running it as a separate user, for machines without bubblewrap. The files
 * that the process needs are copied to where that user can read them. Afterward, the user's
 * remaining processes are killed and its files in shared folders are deleted.
 */
final class OtherUserSandbox extends Sandbox {

  private static final List<Path> WORLD_WRITABLE_FOLDERS =
      List.of(Path.of("/tmp"), Path.of("/var/tmp"), Path.of("/dev/shm"));

  /** The copy of the kit's folder. Other files are copied to its sibling, {@code other}. */
  private final Path kitCopy;

  private final Map<Path, Path> copyByOriginal = new LinkedHashMap<>();

  private OtherUserSandbox(SandboxUser user) throws IOException {
    super(Isolation.UID, Files.createTempDirectory("raft-box-"), Optional.of(user));
    user.shareWith(home);
    kitCopy = home.resolve("kit");
    ReadableFiles.createFolder(kitCopy);
    // The sticky bit lets the user add files next to the kit's, but not replace them.
    Files.createDirectory(kitCopy.resolve("target"));
    Files.setAttribute(kitCopy.resolve("target"), "unix:mode", 01777);
    for (Path file : kitFiles()) {
      copyForUser(file);
    }
  }

  static OtherUserSandbox open() throws IOException {
    if (!SandboxUser.isRoot()) {
      throw new MachineException(
          Isolation.UID,
          "only root can run code as another user",
          "grade as root, or on a machine where ISOLATION=box works");
    }
    for (String program : List.of("/usr/bin/setpriv", "/usr/bin/prlimit")) {
      if (!Files.isExecutable(Path.of(program))) {
        throw new MachineException(
            Isolation.UID, program + " is not installed", "install the package util-linux");
      }
    }
    return new OtherUserSandbox(SandboxUser.acquire(Isolation.UID));
  }

  @Override
  public List<String> wrapCommand(
      List<String> command, List<Path> writable, List<Path> readOnly, ProcessLimits limits)
      throws IOException {
    for (Path path : readOnly) {
      copyForUser(path.toAbsolutePath().normalize());
    }
    List<String> wrapped = new ArrayList<>(List.of("/usr/bin/env", "-i", "-C", kitCopy.toString()));
    wrapped.addAll(SandboxUser.ENVIRONMENT);
    wrapped.addAll(user.orElseThrow().commandPrefix());
    wrapped.addAll(InheritedLimits.CURRENT.commandPrefix(limits, user));
    command.forEach(argument -> wrapped.add(redirectPaths(argument)));
    return List.copyOf(wrapped);
  }

  /** Points paths at their copies, longest first so that no path is partially replaced. */
  private String redirectPaths(String argument) {
    String result = argument;
    List<Path> longestFirst = new ArrayList<>(copyByOriginal.keySet());
    longestFirst.sort(Comparator.comparingInt(path -> -path.toString().length()));
    for (Path path : longestFirst) {
      result = result.replace(path.toString(), String.valueOf(copyByOriginal.get(path)));
    }
    return result;
  }

  private void copyForUser(Path from) throws IOException {
    Path to =
        from.startsWith(KIT_ROOT)
            ? kitCopy.resolve(KIT_ROOT.relativize(from))
            : home.resolve("other").resolve(from.getRoot().relativize(from));
    ReadableFiles.copy(from, to);
    copyByOriginal.put(from, to);
  }

  @Override
  void cleanUp() throws IOException {
    user.orElseThrow().killAll();
    deleteUserFiles(kitCopy.resolve("target"));
    for (Path folder : WORLD_WRITABLE_FOLDERS) {
      deleteUserFiles(folder);
    }
  }

  private void deleteUserFiles(Path folder) throws IOException {
    for (Path file : FileTree.entries(folder)) {
      try {
        if (user.orElseThrow().owns(file)) {
          FileTree.delete(file);
        }
      } catch (NoSuchFileException _) {
        // deleted by another process
      }
    }
  }
}
