package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The files in which one submission's result is exported for other programs. */
public final class ExportFiles {

  /** The subfolder of a submission's folder that holds them. */
  public static final String FOLDER = "exports";

  public static final String GRADESCOPE = "gradescope.json";
  public static final String PRAIRIELEARN = "prairielearn.json";
  public static final String AUTOLAB = "autolab.txt";
  public static final String JUNIT = "junit.xml";

  private ExportFiles() {}

  /** Deletes a submission's exports, except for any that someone has edited. */
  public static void deleteIn(Path submissionFolder) throws IOException {
    GraderFiles files = new GraderFiles(submissionFolder);
    for (String name : List.of(GRADESCOPE, PRAIRIELEARN, AUTOLAB, JUNIT)) {
      Path file = submissionFolder.resolve(FOLDER).resolve(name);
      if (Files.exists(file) && !files.isEdited(file)) {
        files.delete(file);
      }
    }
  }
}
