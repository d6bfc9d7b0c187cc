package labkit.grader.submissions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Builds the arguments of bubblewrap that define the file system of a sandbox. */
final class Mounts {

  private static final Path ROOT = Path.of("/");
  private static final Path TEMPORARY = Path.of("/tmp");

  /** On most systems these are links into /usr. */
  private static final List<String> TOP = List.of("bin", "sbin", "lib", "lib32", "lib64", "libx32");

  private final List<String> words = new ArrayList<>();
  private final Set<Path> made = new HashSet<>(Set.of(ROOT));
  private final List<String> temporary = new ArrayList<>();
  private final Set<String> options;
  private final String temporaryBytes;
  private final Source source;

  /** Maps a path to the source of its mount: the path itself or a readable copy. */
  interface Source {
    Path of(Path path) throws IOException;
  }

  Mounts(Set<String> options, ProcessLimits limits, Source source) {
    this.options = options;
    this.source = source;
    temporaryBytes = Long.toString((long) limits.temporaryMb() << 20);
  }

  /** Adds programs, the JDK and the kit. */
  void addSystem() throws IOException {
    bindReadOnly(Path.of("/usr"));
    for (String name : TOP) {
      top(ROOT.resolve(name));
    }
    words.addAll(List.of("--proc", "/proc", "--dev", "/dev"));
    made.addAll(List.of(Path.of("/proc"), Path.of("/dev")));
    temporary(Path.of("/dev/shm"));
    words.addAll(List.of("--remount-ro", "/dev"));
    temporary(TEMPORARY);
    ofSystem().forEach(this::bindReadOnly);
    bindReadOnly(Path.of(System.getProperty("java.home")));
    temporary(Sandbox.KIT.resolve("target"));
    addReadOnly(Sandbox.kitFiles());
  }

  private void top(Path path) throws IOException {
    if (Files.isSymbolicLink(path)) {
      words.addAll(List.of("--symlink", Files.readSymbolicLink(path).toString(), path.toString()));
      made.add(path);
    } else if (Files.exists(path)) {
      bindReadOnly(path);
    }
  }

  /** Files that the JDK and the dynamic linker read in other places. */
  private static Stream<Path> ofSystem() {
    Path etc = Path.of("/etc");
    String[] ofJava = etc.toFile().list((_, name) -> name.startsWith("java-"));
    return Stream.concat(
            Stream.of("ld.so.cache", "ld.so.conf", "ld.so.conf.d", "alternatives"),
            ofJava == null ? Stream.of() : Stream.of(ofJava).sorted())
        .map(etc::resolve)
        .filter(Files::exists);
  }

  void addWritable(Path folder) {
    bind("--bind", folder, folder);
  }

  void addReadOnly(List<Path> paths) throws IOException {
    for (Path path : paths) {
      Path absolute = path.toAbsolutePath().normalize();
      bind("--ro-bind", source.of(absolute), absolute);
    }
  }

  List<String> words() {
    List<String> all = new ArrayList<>(words);
    all.addAll(List.of("--remount-ro", "/"));
    return all;
  }

  /**
   * The beginning of a command line that lets all users write to the temporary folders. It is empty
   * if bubblewrap has done so.
   */
  List<String> prefix() {
    if (options.contains("--perms")) {
      return List.of();
    }
    String script = "chmod 1777 \"$1\" \"$2\" \"$3\" && shift 3 && exec \"$@\"";
    List<String> all = new ArrayList<>(List.of("/bin/sh", "-c", script, "sh"));
    all.addAll(temporary);
    return all;
  }

  private void temporary(Path folder) {
    makeParents(folder);
    words.addAll(ifKnown("--perms", "1777"));
    words.addAll(ifKnown("--size", temporaryBytes));
    words.addAll(List.of("--tmpfs", folder.toString()));
    temporary.add(folder.toString());
    made.add(folder);
  }

  /** An option with its value; nothing if bubblewrap does not know it. */
  private List<String> ifKnown(String option, String value) {
    return options.contains(option) ? List.of(option, value) : List.of();
  }

  private void bindReadOnly(Path path) {
    bind("--ro-bind", path, path);
  }

  private void bind(String how, Path from, Path path) {
    makeParents(path);
    words.addAll(List.of(how, from.toString(), path.toString()));
    made.add(path);
  }

  /**
   * Creates parent folders that all can read. By itself bubblewrap would give them the permissions
   * that they have outside.
   */
  private void makeParents(Path path) {
    Path parent = path.getParent();
    if (parent != null && made.add(parent) && !parent.startsWith("/usr")) {
      makeParents(parent);
      words.addAll(ifKnown("--perms", "0755"));
      words.addAll(List.of("--dir", parent.toString()));
    }
  }
}
