package labkit.grader.submissions;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.grader.submissions.UploadContents.Source;
import labkit.solution.KitFiles;
import labkit.solution.SourceNames;

/** Finds an upload's copies of the kit's files, which are never graded. */
final class KitCopies {

  private KitCopies() {}

  /** The copies' fates, by their locations in the upload. */
  static Map<String, Fate> among(List<Source> sources) {
    Map<String, Fate> fates = new HashMap<>();
    for (Source source : sources) {
      if (isPlainPath(source.path()) && KitFiles.isKitCopy(Path.of(source.path()))) {
        boolean isEdited = KitFiles.isEditedContract(Path.of(source.path()), source.text());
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
