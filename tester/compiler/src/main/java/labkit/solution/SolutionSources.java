package labkit.solution;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.SourceText;

/**
 * The files that are compiled: those of a solution, with another Raft's in place of its own if one
 * was chosen.
 *
 * @param files by their paths below a source root
 * @param notes lines about files that are there and not needed
 */
record SolutionSources(Map<Path, Path> files, List<String> notes) {

  private static final Path RAFT = Path.of("raft");

  /** The packages of Lab 4, which no Raft needs. */
  static final List<Path> LAB_4 = List.of(Path.of("rsm"), Path.of("kvraft"));

  /** Collects the files of the chosen folders; refuses those that may not be there. */
  static SolutionSources of(BuildRequest request) throws SolutionRejectedException {
    Collector collector = new Collector();
    boolean hasOtherRaft = request.raft().isPresent();
    collector.add(request.solution(), file -> !hasOtherRaft || !file.startsWith(RAFT));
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

  /** Selects the files that a Raft needs, never those of Lab 4. */
  private static Predicate<Path> neededByRaft(Path folder) {
    Set<String> needed = neededBy(RAFT, LAB_4, folder);
    return file -> file.startsWith(RAFT) || needed.contains(packageOf(file));
  }

  /**
   * Finds the packages that one needs: itself and all that it mentions, directly or not.
   *
   * @param omitted packages of other labs
   * @param folder the solution
   */
  static Set<String> neededBy(Path root, Collection<Path> omitted, Path folder) {
    List<Path> all = SourceFolder.read(folder).files();
    Set<Path> copies = KitFiles.copiesIn(all, file -> text(folder.resolve(file)));
    Map<String, List<Path>> packages =
        all.stream()
            .filter(file -> !copies.contains(file) && file.getNameCount() > 1)
            .filter(file -> omitted.stream().noneMatch(file::startsWith))
            .collect(Collectors.groupingBy(SolutionSources::packageOf));
    List<String> own = new ArrayList<>(List.of(root.toString()));
    packages.keySet().stream().filter(name -> name.startsWith(root + ".")).forEach(own::add);
    return UsedPackages.by(
        own, packages, file -> SourceText.of(folder.resolve(file)), Long.MAX_VALUE);
  }

  private static boolean mentions(String text, String packageName) {
    return Pattern.compile("\\b" + Pattern.quote(packageName) + "\\.").matcher(text).find();
  }

  /** The package of a file below a source root, or of a class file. */
  static String packageOf(Path file) {
    Path folder = file.getParent();
    return folder == null ? "" : folder.toString().replace(File.separatorChar, '.');
  }

  private static String text(Path file) {
    return SourceText.of(file).text();
  }

  /**
   * The files without those of some packages, which a lab does not need. A solution may have a
   * package of its own with the name of a later lab: it stays if others use it.
   */
  Collection<Path> without(Collection<String> packages) {
    Map<Path, Path> needed = new TreeMap<>(files);
    needed.keySet().removeIf(file -> packages.stream().anyMatch(file::startsWith));
    String text =
        needed.values().stream()
            .map(place -> SourceText.of(place).text())
            .collect(Collectors.joining("\n"));
    Lab.LATER_PACKAGES.stream()
        .filter(later -> mentions(text, later))
        .forEach(later ->
            files.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(later))
                .forEach(entry -> needed.put(entry.getKey(), entry.getValue())));
    return needed.values();
  }

  private static final class Collector {

    private final Map<Path, Path> files = new TreeMap<>();
    private final Map<Path, Path> copies = new LinkedHashMap<>();
    private final Map<Path, Path> kitsOwn = new LinkedHashMap<>();
    private final List<String> refusals = new ArrayList<>();

    void add(Path folder, Predicate<Path> isNeeded) {
      SourceFolder read = SourceFolder.read(folder);
      refusals.addAll(read.refusals());
      Set<Path> kits = KitFiles.copiesIn(read.files(), file -> text(folder.resolve(file)));
      for (Path file : read.files()) {
        Path place = folder.resolve(file);
        if (kits.contains(file)) {
          if (KitFiles.isKitsOwn(place, file)) {
            kitsOwn.put(file, place);
          } else {
            copies.put(file, place);
          }
        } else if (isNeeded.test(file)) {
          Path other = files.putIfAbsent(file, place);
          if (other != null && !KitFiles.haveSameLines(text(place), text(other))) {
            refusals.add(
                "%s is not allowed: it conflicts with a different %s at %s"
                    .formatted(SourceFolder.label(folder, file), file, other));
          }
        }
      }
    }

    SolutionSources result() throws SolutionRejectedException {
      if (!refusals.isEmpty()) {
        throw new SolutionRejectedException(refusals);
      }
      List<String> notes = new ArrayList<>();
      List<Path> others = KitFiles.edited(copies);
      if (!others.isEmpty()) { // one note: a solution may come with the whole kit of its time
        String few = SourceNames.few(others.stream().map(SourceFolder::label).toList());
        notes.add("note: ignoring these files, because the kit uses its own versions: " + few);
      }
      KitFiles.edited(kitsOwn).stream()
          .map("note: %s belongs to the kit, so your changes to it are ignored"::formatted)
          .forEach(notes::add);
      return new SolutionSources(files, notes);
    }
  }
}
