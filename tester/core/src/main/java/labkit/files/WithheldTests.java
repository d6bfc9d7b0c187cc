package labkit.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.ProjectLayout;

/** Tells a student who cannot find a test that their course may have withheld it. */
public final class WithheldTests {

  private WithheldTests() {}

  /** A handout may know their number, but not their names. */
  public static void record(ProjectLayout handout, int count) throws IOException {
    if (count > 0) {
      Files.writeString(file(handout), count + (count == 1 ? " test\n" : " tests\n"));
    }
  }

  /** A clause to append to a message; empty if nothing is withheld. */
  public static String hint(ProjectLayout project) {
    return CacheFolder.read(file(project))
        .map(String::strip)
        .map("; your course also grades %s that this handout does not include"::formatted)
        .orElse("");
  }

  private static Path file(ProjectLayout project) {
    return project.buildFile("withheld");
  }
}
