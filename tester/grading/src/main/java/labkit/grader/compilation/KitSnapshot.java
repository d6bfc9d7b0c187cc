package labkit.grader.compilation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.files.FileTree;
import labkit.sandbox.MachineException;

/**
 * Notices if the kit is cleaned or rebuilt during grading. Workers load its files at any time, so a
 * result counts only if they are still the same afterward. Checking is cheap enough for every run.
 *
 * @param stamps each path's size and modification time
 */
public record KitSnapshot(Map<Path, String> stamps) {

  public static final KitSnapshot EMPTY = new KitSnapshot(Map.of());

  public KitSnapshot {
    stamps = Map.copyOf(stamps);
  }

  /** The running kit's jars and JVM flags. A JVM works without its caches. */
  static KitSnapshot ofRunningKit() {
    List<Path> files = new ArrayList<>(KitJar.classPath());
    files.removeIf(Files::isDirectory);
    files.addAll(List.of(KitJar.path(), KitJar.path().resolveSibling("hooks.jar")));
    files.addAll(List.of(KitJar.HOME.buildFile("jvm.args"), KitJar.HOME.buildFile("sim.args")));
    return EMPTY.with(files);
  }

  public KitSnapshot with(List<Path> paths) {
    Map<Path, String> all = new HashMap<>(stamps);
    paths.forEach(path -> all.put(path, stampOf(path)));
    return new KitSnapshot(all);
  }

  /**
   * Adds the folders below a cache, whose times change when a file is deleted. Other commands may
   * touch the cache's own folder and its hidden entries.
   */
  KitSnapshot withSubfoldersOf(Path cache) throws IOException {
    List<Path> folders = new ArrayList<>();
    for (Path entry : FileTree.entries(cache)) {
      if (!entry.getFileName().toString().startsWith(".")) {
        try (Stream<Path> tree = Files.walk(entry)) {
          tree.filter(Files::isDirectory).forEach(folders::add);
        }
      }
    }
    return with(folders);
  }

  private static String stampOf(Path path) {
    try {
      BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
      return file.size() + " " + file.lastModifiedTime();
    } catch (IOException _) {
      return "";
    }
  }

  public boolean hasChanged() {
    return !stamps.entrySet().stream().allMatch(it -> it.getValue().equals(stampOf(it.getKey())));
  }

  /** Throws a {@link MachineException} if anything has changed. */
  public void requireUnchanged() {
    if (hasChanged()) {
      throw new MachineException(
          "the kit's files changed during grading, as they do after make clean or a rebuild");
    }
  }
}
