package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where the files of a grading are if the user names no others: in a folder that git ignores, since
 * the key and the marks are secret.
 */
final class DefaultFiles {

  static final String FOLDER = "grading";
  static final String PLAN = FOLDER + "/plan.json";
  static final String MARKS = FOLDER + "/marks";

  private DefaultFiles() {}

  /** Lets git ignore the default folder, if this file belongs into it and the folder is new. */
  static void hideFromGit(Path file) throws IOException {
    Path folder = GradeVariables.path(FOLDER);
    if (file.startsWith(folder) && Files.notExists(folder)) {
      Files.createDirectories(folder);
      Files.writeString(folder.resolve(".gitignore"), "*\n");
    }
  }
}
