package labkit.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOUnaryOperator;

/** Builds the arguments that define a sandbox's file system for bubblewrap, a Linux tool. */
final class Mounts {

  private static final Path ROOT = Path.of("/");
  private static final Path TMP = Path.of("/tmp");

  /** On most systems these are links into /usr, which the sandbox recreates as links. */
  private static final List<String> TOP_LEVEL_FOLDERS =
      List.of("bin", "sbin", "lib", "lib32", "lib64", "libx32");

  /** Not all of /usr, because a course may keep its key in /usr/src or /usr/local. */
  private static final List<Path> SYSTEM_FOLDERS =
      Stream.concat(
              TOP_LEVEL_FOLDERS.stream(), Stream.of("libexec", "share", "local/lib", "local/lib64"))
          .map(Path.of("/usr")::resolve)
          .toList();

  private final List<String> arguments = new ArrayList<>();

  /** The paths that already exist inside the sandbox. */
  private final Set<Path> created = new HashSet<>(Set.of(ROOT));

  private final List<String> tmpfsFolders = new ArrayList<>();
  private final Set<String> supportedOptions; // of the installed bubblewrap version
  private final String tmpfsBytes;

  /** Chooses what to mount at a path: the path itself, or a copy if the sandbox cannot read it. */
  private final IOUnaryOperator<Path> mountSource;

  Mounts(Set<String> supportedOptions, ProcessLimits limits, IOUnaryOperator<Path> mountSource) {
    this.supportedOptions = supportedOptions;
    this.mountSource = mountSource;
    tmpfsBytes = Long.toString((long) limits.temporaryMb() << 20);
  }

  /** Mounts the system's programs, the JDK and the kit. */
  void addSystem() throws IOException {
    for (Path folder : SYSTEM_FOLDERS) {
      addSystemFolder(folder);
    }
    for (String name : TOP_LEVEL_FOLDERS) {
      addSystemFolder(ROOT.resolve(name));
    }
    arguments.addAll(List.of("--proc", "/proc", "--dev", "/dev"));
    created.addAll(List.of(Path.of("/proc"), Path.of("/dev")));
    addTmpfs(Path.of("/dev/shm"));
    arguments.addAll(List.of("--remount-ro", "/dev"));
    addTmpfs(TMP);
    systemFiles().forEach(this::bindReadOnly);
    bindReadOnly(Path.of(System.getProperty("java.home")));
    addTmpfs(Sandbox.KIT_ROOT.resolve("target"));
    addReadOnly(Sandbox.kitFiles());
  }

  private void addSystemFolder(Path path) throws IOException {
    if (Files.isSymbolicLink(path)) {
      makeParents(path);
      arguments.addAll(
          List.of("--symlink", Files.readSymbolicLink(path).toString(), path.toString()));
      created.add(path);
    } else if (Files.exists(path)) {
      bindReadOnly(path);
    }
  }

  /** Configuration in /etc that the JDK and the dynamic linker need. */
  private static Stream<Path> systemFiles() {
    Path etc = Path.of("/etc");
    String[] javaConfigs = etc.toFile().list((_, name) -> name.startsWith("java-"));
    return Stream.concat(
            Stream.of("ld.so.cache", "ld.so.conf", "ld.so.conf.d", "alternatives"),
            javaConfigs == null ? Stream.of() : Stream.of(javaConfigs).sorted())
        .map(etc::resolve)
        .filter(Files::exists);
  }

  void addWritable(Path folder) {
    bind("--bind", folder, folder);
  }

  void addReadOnly(List<Path> paths) throws IOException {
    for (Path path : paths) {
      Path absolute = path.toAbsolutePath().normalize();
      bind("--ro-bind", mountSource.apply(absolute), absolute);
    }
  }

  List<String> arguments() {
    List<String> all = new ArrayList<>(arguments);
    all.addAll(List.of("--remount-ro", "/"));
    return all;
  }

  /** A command prefix that makes the tmpfs folders world-writable; empty if --perms does that. */
  List<String> chmodCommandPrefix() {
    if (supportedOptions.contains("--perms")) {
      return List.of();
    }
    // The three arguments are the folders that addSystem mounts as tmpfs.
    String script = "chmod 1777 \"$1\" \"$2\" \"$3\" && shift 3 && exec \"$@\"";
    List<String> all = new ArrayList<>(List.of("/bin/sh", "-c", script, "sh"));
    all.addAll(tmpfsFolders);
    return all;
  }

  private void addTmpfs(Path folder) {
    makeParents(folder);
    arguments.addAll(ifSupported("--perms", "1777"));
    arguments.addAll(ifSupported("--size", tmpfsBytes));
    arguments.addAll(List.of("--tmpfs", folder.toString()));
    tmpfsFolders.add(folder.toString());
    created.add(folder);
  }

  private List<String> ifSupported(String option, String value) {
    return supportedOptions.contains(option) ? List.of(option, value) : List.of();
  }

  private void bindReadOnly(Path path) {
    bind("--ro-bind", path, path);
  }

  private void bind(String option, Path from, Path path) {
    makeParents(path);
    arguments.addAll(List.of(option, from.toString(), path.toString()));
    created.add(path);
  }

  /** Creates world-readable parents. Bubblewrap would otherwise copy the host's permissions. */
  private void makeParents(Path path) {
    Path parent = path.getParent();
    if (parent != null
        && created.add(parent)
        && SYSTEM_FOLDERS.stream().noneMatch(parent::startsWith)) {
      makeParents(parent);
      arguments.addAll(ifSupported("--perms", "0755"));
      arguments.addAll(List.of("--dir", parent.toString()));
    }
  }
}
