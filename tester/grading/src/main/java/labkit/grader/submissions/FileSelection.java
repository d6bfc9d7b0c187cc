package labkit.grader.submissions;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import labkit.files.SourceText;
import labkit.solution.UsedPackages;

/**
 * Selects the files to grade from everything that a student uploaded: the newest version of each
 * file in the labs' packages and in any others that those refer to. Every version gets a {@link
 * Fate}.
 */
public final class FileSelection {

  /** Two different versions of a file, neither of which is known to be the newest. */
  record Conflict(Version one, Version other) {}

  private final SortedMap<String, List<Version>> versionsByPath;
  private final SortedMap<String, Version> selected = new TreeMap<>();
  private final Set<String> leftOverPaths = new HashSet<>();
  private final Map<Version, SourceOutline> outlines = new HashMap<>();

  FileSelection(List<Version> versions, Set<String> labPackages) {
    versionsByPath = versions.stream().collect(groupingBy(Version::path, TreeMap::new, toList()));
    versionsByPath.forEach((path, all) -> selected.put(path, newest(all)));
    dropLeftovers(versions);
    dropUnusedPackages(labPackages);
  }

  public Collection<Version> selected() {
    return selected.values();
  }

  /** The selection is valid only if there are none. */
  List<Conflict> conflicts() {
    return selected.values().stream()
        .flatMap(one -> rivalOf(one).map(other -> new Conflict(one, other)).stream())
        .toList();
  }

  Fate fateOf(Version version) {
    Version graded = selected.get(version.path());
    if (graded == null) {
      return leftOverPaths.contains(version.path()) ? Fate.LEFT_OVER : Fate.UNUSED;
    }
    if (graded.equals(version)) {
      return Fate.GRADED;
    }
    return graded.hasSameText(version) ? Fate.DUPLICATE : Fate.REPLACED;
  }

  // ---- Several versions of a file

  /** Any version if there is a conflict, which matters only if the file turns out to be needed. */
  private Version newest(List<Version> versions) {
    return versions.stream()
        .filter(version -> rivalOf(version).isEmpty())
        .reduce((best, next) -> next.isNewerThan(best) ? next : best)
        .orElse(versions.getLast());
  }

  private Optional<Version> rivalOf(Version version) {
    return versionsOf(version).stream()
        .filter(other -> !version.hasSameText(other) && !version.isNewerThan(other))
        .findFirst();
  }

  /** Every uploaded copy of the same file, including this one. */
  public List<Version> versionsOf(Version version) {
    return versionsByPath.getOrDefault(version.path(), List.of());
  }

  // ---- Files that only some versions of a package have

  /**
   * A file that a newer upload lacks was either deleted or simply not sent again. It is kept if the
   * tests or the other files need it, since the package could not work without it.
   */
  private void dropLeftovers(List<Version> versions) {
    Map<String, List<Version>> byFolder =
        versions.stream().collect(groupingBy(version -> version.source().folder()));
    // Such a package omits nothing, and comparing each pair of a thousand files would be slow.
    byFolder.values().removeIf(FileSelection::isFromOneArchive);
    List<Version> optional = new ArrayList<>();
    Queue<Version> kept = new ArrayDeque<>();
    for (Version version : selected.values()) {
      List<Version> siblings = byFolder.getOrDefault(version.source().folder(), List.of());
      boolean isOptional = versionsOf(version).stream().allMatch(it -> isOmitted(it, siblings));
      (isOptional && !isUsedByTests(version) ? optional : kept).add(version);
    }
    if (optional.isEmpty()) {
      return;
    }
    optional.forEach(version -> leftOverPaths.add(version.path()));
    Set<String> keptTypes = new HashSet<>();
    kept.forEach(version -> keptTypes.addAll(typePaths(version)));
    optional.removeIf(
        version -> keptTypes.containsAll(typePaths(version))); // moved to another file
    while (!kept.isEmpty()) {
      Version user = kept.remove();
      for (Version version : optional) {
        if (uses(user, version) && leftOverPaths.remove(version.path())) {
          kept.add(version);
        }
      }
    }
    selected.keySet().removeAll(leftOverPaths);
  }

  private static boolean isFromOneArchive(List<Version> files) {
    return files.stream()
        .allMatch(it -> !it.source().loose() && it.isInSameArchive(files.getFirst()));
  }

  /** Whether these files of its package include some that may be complete without this copy. */
  private static boolean isOmitted(Version version, List<Version> siblings) {
    return siblings.stream()
        .anyMatch(other ->
            other.source().loose()
                ? other.isResubmissionOf(version)
                : version.source().loose()
                    || (!other.isInSameArchive(version) && other.isNewerThan(version)));
  }

  /** Tests use the starter code's classes. Without starter code, they may use any public one. */
  private boolean isUsedByTests(Version version) {
    return StarterCode.has(version.path().replaceFirst("/.*", ""))
        ? StarterCode.has(version.path())
        : outline(version).publicType().isPresent();
  }

  private boolean uses(Version user, Version used) {
    return outline(used).topLevelTypes().stream()
        .anyMatch(type -> outline(user).uses(type, used.source().folder(), user.source().folder()));
  }

  private List<String> typePaths(Version version) {
    String folder = version.source().folder();
    return outline(version).topLevelTypes().stream().map(type -> folder + "/" + type).toList();
  }

  private SourceOutline outline(Version version) {
    return outlines.computeIfAbsent(version, _ -> new SourceOutline(version.source().text()));
  }

  // ---- Packages

  private void dropUnusedPackages(Set<String> labPackages) {
    // The search may stop at the size limit, because larger submissions are rejected anyway.
    Set<String> used =
        UsedPackages.reachableFrom(
            labPackages,
            selected.values().stream().collect(groupingBy(FileSelection::packageOf)),
            version -> SourceText.of(version.source().bytes()),
            ChosenFiles.MAX_BYTES);
    selected.values().removeIf(version -> !used.contains(packageOf(version)));
  }

  private static String packageOf(Version version) {
    return version.source().folder().replace('/', '.');
  }
}
