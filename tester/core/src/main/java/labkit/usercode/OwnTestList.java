package labkit.usercode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.Resources;

/**
 * The classes of a student's own tests, which run after a lab's. The list is a resource beside the
 * compiled tests. No grader's build writes one, so these tests never affect points.
 */
public final class OwnTestList {

  private static final String SUFFIX = "-own-tests.txt";

  private OwnTestList() {}

  public static void write(Path classFolder, String labTestClass, List<String> classNames)
      throws IOException {
    Files.write(classFolder.resolve(labTestClass + SUFFIX), classNames);
  }

  public static List<String> read(String labTestClass) {
    return Resources.text(labTestClass + SUFFIX).orElse("").lines().toList();
  }
}
