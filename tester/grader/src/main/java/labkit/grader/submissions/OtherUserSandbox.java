package labkit.grader.submissions;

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
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.grader.marks.Isolation;

/**
 * Isolation by a separate user, for machines without bubblewrap. Files that the user needs are
 * copied to where it can read them. After each process, all other processes of the user are ended,
 * and its files in public folders are deleted.
 */
final class OtherUserSandbox extends Sandbox {

  private static final List<Path> FOR_ALL =
      List.of(Path.of("/tmp"), Path.of("/var/tmp"), Path.of("/dev/shm"));

  /** The copy of the kit's folder. Copies of all other files are in other/ beside it. */
  private final Path kit;

  private final Map<Path, Path> copies = new LinkedHashMap<>();

  private OtherUserSandbox(SandboxUser user) throws IOException {
    super(Isolation.UID, Files.createTempDirectory("raft-box-"), Optional.of(user));
    ReadableFiles.createFolder(home);
    kit = home.resolve("kit");
    ReadableFiles.createFolder(kit);
    // The sticky bit lets the user add files beside the kit's, but not replace those.
    Files.createDirectory(kit.resolve("target"));
    Files.setAttribute(kit.resolve("target"), "unix:mode", 01777);
    for (Path file : kitFiles()) {
      copy(file);
    }
  }

  static OtherUserSandbox open() throws MachineException, IOException {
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
    return new OtherUserSandbox(SandboxUser.take(Isolation.UID));
  }

  @Override
  public List<String> command(
      List<String> command, List<Path> writable, List<Path> readOnly, ProcessLimits limits)
      throws IOException {
    Map<Path, Path> others = new LinkedHashMap<>(copies);
    for (Path path : readOnly) {
      Path absolute = path.toAbsolutePath().normalize();
      others.put(absolute, copy(absolute));
    }
    List<String> all = new ArrayList<>(List.of("/usr/bin/env", "-i", "-C", kit.toString()));
    SandboxUser.ENVIRONMENT.forEach((name, value) -> all.add(name + "=" + value));
    all.addAll(user.orElseThrow().prefix());
    all.addAll(limits.prefix());
    command.forEach(word -> all.add(moved(word, others)));
    return List.copyOf(all);
  }

  /**
   * Replaces paths by those of their copies, longest first, so that no path is replaced in part.
   */
  private static String moved(String word, Map<Path, Path> others) {
    String now = word;
    List<Path> longestFirst = new ArrayList<>(others.keySet());
    longestFirst.sort(Comparator.comparingInt(path -> -path.toString().length()));
    for (Path path : longestFirst) {
      now = now.replace(path.toString(), String.valueOf(others.get(path)));
    }
    return now;
  }

  /** Copies a file or folder for the user, and replaces an older copy. */
  private Path copy(Path from) throws IOException {
    Path to =
        from.startsWith(KIT)
            ? kit.resolve(KIT.relativize(from))
            : home.resolve("other").resolve(from.getRoot().relativize(from));
    ReadableFiles.copy(from, to);
    copies.put(from, to);
    return to;
  }

  @Override
  void cleanUp() throws IOException {
    user.orElseThrow().endAll();
    deleteItsFiles(kit.resolve("target"));
    for (Path folder : FOR_ALL) {
      deleteItsFiles(folder);
    }
  }

  private void deleteItsFiles(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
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
}
