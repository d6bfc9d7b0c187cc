package labkit.solution;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import labkit.Lab;
import labkit.events.Plurals;
import labkit.files.SourceText;

/**
 * The source files to compile: the solution's, with its Raft replaced by the one that the make
 * variable RAFT points to, if that is set.
 *
 * @param files maps each path relative to the source root to the file's location
 * @param notes messages about files that are ignored
 */
record SolutionSources(Map<Path, Path> files, List<String> notes) {

  private static final Path RAFT_PACKAGE = Path.of("raft");

  /** Left out when taking Raft from another solution, since Raft never needs these packages. */
  static final List<Path> LAB_4_PACKAGES = List.of(Path.of("rsm"), Path.of("kvraft"));

  /** Collects the requested files, and throws if any of them is not allowed. */
  static SolutionSources of(BuildRequest request) throws SolutionRejectedException {
    Collector collector = new Collector();
    boolean hasOtherRaft = request.raft().isPresent();
    collector.add(request.solution(), file -> !hasOtherRaft || !file.startsWith(RAFT_PACKAGE));
    request
        .raft()
        .filter(raft -> !BuildRequest.isJar(raft))
        .ifPresent(raft -> collector.add(raft, neededByRaft(raft)));
    return collector.result();
  }

  static SolutionSources raftOnly(Path folder) throws SolutionRejectedException {
    Collector collector = new Collector();
    collector.add(folder, neededByRaft(folder));
    return collector.result();
  }

  private static Predicate<Path> neededByRaft(Path folder) {
    Set<String> needed = packagesNeededBy(RAFT_PACKAGE, LAB_4_PACKAGES, folder);
    return file -> file.startsWith(RAFT_PACKAGE) || needed.contains(packageOf(file));
  }

  /**
   * The package {@code root}, its subpackages and all that they mention, even indirectly.
   *
   * @param omitted other labs' packages, which are never included
   */
  static Set<String> packagesNeededBy(Path root, Collection<Path> omitted, Path sourceRoot) {
    List<Path> all = SourceFolder.read(sourceRoot).files();

    Map<String, List<Path>> packages =
        all.stream()
            .filter(file -> !KitFiles.isKitCopy(file) && file.getNameCount() > 1)
            .filter(file -> omitted.stream().noneMatch(file::startsWith))
            .collect(groupingBy(SolutionSources::packageOf));
    List<String> roots = new ArrayList<>(List.of(root.toString()));
    packages.keySet().stream().filter(name -> name.startsWith(root + ".")).forEach(roots::add);
    return UsedPackages.reachableFrom(
        roots, packages, file -> SourceText.of(sourceRoot.resolve(file)), Long.MAX_VALUE);
  }

  /** The package of a source or class file, given its relative path. */
  static String packageOf(Path file) {
    Path folder = file.getParent();
    return folder == null ? "" : folder.toString().replace(File.separatorChar, '.');
  }

  private static List<String> linesOf(Path file) {
    return SourceText.of(file).text().lines().toList();
  }

  /**
   * The files outside these packages. One of the {@link Lab#OPTIONAL_PACKAGES} is kept anyway, with
   * whatever it needs, if the remaining files use it: Lab 4 may reuse Lab 2's store, for example,
   * and a Raft that has been extended for Lab 6 may use classes from that lab.
   */
  SolutionSources withoutOtherLabs(Collection<String> packages) {
    Map<String, List<Path>> all = byTopLevelPackage();
    Set<String> wanted = new HashSet<>(all.keySet());
    wanted.removeAll(packages);
    Map<String, List<Path>> eligible = new HashMap<>(all);
    eligible
        .keySet()
        .removeIf(name -> !wanted.contains(name) && !Lab.OPTIONAL_PACKAGES.contains(name));
    Set<String> alsoUsed = reachable(wanted, eligible);
    alsoUsed.removeAll(wanted);
    all.keySet().removeAll(wanted);
    Set<String> omitted = new HashSet<>(packages);
    omitted.removeAll(reachable(alsoUsed, all));
    return without(omitted);
  }

  /** The top-level packages that these do not mention, even indirectly. */
  Set<String> packagesUnusedBy(Set<String> packages) {
    Map<String, List<Path>> all = byTopLevelPackage();
    Set<String> unused = new HashSet<>(all.keySet());
    unused.removeAll(reachable(packages, all));
    return unused;
  }

  private Map<String, List<Path>> byTopLevelPackage() {
    return files.keySet().stream().collect(groupingBy(file -> file.getName(0).toString()));
  }

  private Set<String> reachable(Set<String> roots, Map<String, List<Path>> packages) {
    return UsedPackages.reachableFrom(
        roots, packages, file -> SourceText.of(requireNonNull(files.get(file))), Long.MAX_VALUE);
  }

  SolutionSources without(Collection<String> packages) {
    Map<Path, Path> remaining = new TreeMap<>(files);
    remaining.keySet().removeIf(file -> packages.stream().anyMatch(file::startsWith));
    return new SolutionSources(remaining, notes);
  }

  /** The files' locations. */
  List<Path> paths() {
    return List.copyOf(files.values());
  }

  /** Gathers the files of one or more source roots, setting aside those that belong to the kit. */
  private static final class Collector {

    private final Map<Path, Path> files = new TreeMap<>();
    private final Map<Path, Path> copies = new LinkedHashMap<>(); // of the kit's own files
    // The kit's actual files, not copies, if the solution is in the kit's own source folder.
    private final Map<Path, Path> kitOriginals = new LinkedHashMap<>();
    private final List<String> rejections = new ArrayList<>();

    void add(Path folder, Predicate<Path> isNeeded) {
      SourceFolder read = SourceFolder.read(folder);
      rejections.addAll(read.rejections());

      for (Path file : read.files()) {
        Path location = folder.resolve(file);
        if (KitFiles.isKitCopy(file)) {
          if (KitFiles.isOriginalContract(location, file)) {
            kitOriginals.put(file, location);
          } else {
            copies.put(file, location);
          }
        } else if (isNeeded.test(file)) {
          Path other = files.putIfAbsent(file, location);
          if (other != null && !linesOf(location).equals(linesOf(other))) {
            rejections.add(
                "%s is not allowed: it conflicts with a different %s at %s"
                    .formatted(SourceFolder.quoteIfUnsafe(folder, file), file, other));
          }
        }
      }
    }

    SolutionSources result() throws SolutionRejectedException {
      if (!rejections.isEmpty()) {
        throw new SolutionRejectedException(rejections);
      }
      List<String> notes = new ArrayList<>();
      List<Path> edited = KitFiles.editedCopies(copies);
      if (!edited.isEmpty()) { // a single note, because a solution may include a whole older kit
        String names =
            Plurals.abbreviate(
                edited.stream().map(SourceFolder::quoteIfUnprintable).toList(), /* maxListed= */ 3);
        notes.add("note: ignoring these files, because the kit uses its own versions: " + names);
      }
      KitFiles.editedCopies(kitOriginals).stream()
          .map("note: %s belongs to the kit, so your changes to it are ignored"::formatted)
          .forEach(notes::add);
      return new SolutionSources(files, notes);
    }
  }
}
