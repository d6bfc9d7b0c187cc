package labkit.grader.submissions;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import labkit.grader.submissions.UploadContents.Source;
import labkit.solution.KitFiles;
import labkit.solution.SourceNames;

/** Finds an upload's copies of the kit's files, which are never graded. */
final class KitCopies {

  private KitCopies() {}

  /** The copies' fates, by their locations in the upload. */
  static Map<String, Fate> among(List<Source> sources, Set<String> labPackages) {
    List<Source> candidates = sources.stream().filter(it -> isPlainPath(it.path())).toList();
    Map<Path, Source> byPath = new HashMap<>();
    candidates.forEach(source -> byPath.put(Path.of(source.path()), source));
    Set<Path> copies =
        KitFiles.copiesIn(byPath.keySet(), path -> Objects.requireNonNull(byPath.get(path)).text());
    Map<String, Fate> fates = new HashMap<>();
    for (Source source : candidates) {
      Path path = Path.of(source.path());
      // Only in a lab's package does the path alone prove that a file is a copy of the kit's.
      if (copies.contains(path)
          || (labPackages.contains(path.getName(0).toString()) && KitFiles.isKitFile(path))) {
        boolean isEdited = KitFiles.isEditedContract(path, source.text());
        fates.put(source.location(), isEdited ? Fate.EDITED_KIT_FILE : Fate.KIT_FILE);
      }
    }
    return fates;
  }

  static boolean isKitPath(String path) {
    return isPlainPath(path) && KitFiles.isKitFile(Path.of(path));
  }

  /** Kit files have plain ASCII names, and {@code Path.of} may reject others. */
  static boolean isPlainPath(String path) {
    return FileNames.isAscii(path) && SourceNames.isSafePath(path);
  }
}
