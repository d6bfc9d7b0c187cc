package labkit.grader.grades;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.execution.TestFinder.Found;
import labkit.packaging.Archive;

/**
 * Describes the tests that a handout grades with. They come compiled, because a handout has no
 * solution to compile them against, and because a student's edits to them must not count. Only the
 * kit that wrote this index reads it, so it has no format number.
 *
 * @param labs the numbers of the labs that students do, or a custom lab's name
 * @param testsByTarget the tests of each line of {@code build/labs}
 * @param withheld how many of the course's tests each plan lacks, by its path in the handout
 */
public record PublishedTests(
    List<String> labs, Map<String, List<Found>> testsByTarget, Map<String, Integer> withheld) {

  /** The name of this index in the {@link #archive}. */
  public static final String ENTRY = "index.json";

  /** Not a jar, which the kit would take for one of the student's libraries. */
  public static Path archive(ProjectLayout handout) {
    return handout.lib().resolve("tests.zip");
  }

  public static PublishedTests read(ProjectLayout handout) throws IOException {
    byte[] json = Archive.read(archive(handout), ENTRY::equals).get(ENTRY);
    if (json == null) {
      throw new UsageException(
          archive(handout)
              + " is damaged; unpack the handout into a new folder and copy it from there");
    }
    return new Gson().fromJson(new String(json, StandardCharsets.UTF_8), PublishedTests.class);
  }

  public byte[] toBytes() {
    return new Gson().toJson(this).getBytes(StandardCharsets.UTF_8);
  }
}
