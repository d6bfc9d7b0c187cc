package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import labkit.course.GradeCommand;
import labkit.files.FileTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Results that any release stored keep their points, and are never mixed with this kit's. */
@Tag("long")
class GradesTest {

  @TempDir private Path folder;

  static Stream<Release> releases() {
    return Release.containing("marks");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void mergeReproducesTheFrozenFiles(Release release) throws Exception {
    Path frozen = release.file("marks");
    Path copy = copy(frozen);
    assertThat(merge(copy).out()).containsPattern("\tgraded\t(\\d+) of \\1\t");
    assertThat(files(copy)).isEqualTo(files(frozen));
    for (Path file : files(frozen)) {
      if (file.toString().endsWith(".html")) {
        continue;
      }
      assertThat(copy.resolve(file)).hasSameBinaryContentAs(frozen.resolve(file));
    }
  }

  // Confirms that merge really rewrites the files, so that the comparison above means something.
  @Test
  void mergeRewritesAnEditedTableOnlyOnceItIsDeleted() throws Exception {
    Path frozen = Release.named("a3ebaa6").file("marks");
    Path copy = copy(frozen);
    Path grades = copy.resolve("grades.csv");
    Files.writeString(grades, Files.readString(grades).replace(",2.0,2.0,", ",1.0,2.0,"));
    assertThat(GradeCommand.runInProcess("merge", copy.toString()).status()).isEqualTo(2);
    assertThat(grades).content().contains(",1.0,2.0,");
    Files.delete(grades);
    merge(copy);
    assertThat(grades).hasSameBinaryContentAs(frozen.resolve("grades.csv"));
  }

  private GradeCommand.Output merge(Path results) throws Exception {
    GradeCommand.Output output = GradeCommand.runInProcess("merge", results.toString());
    // A failed merge would also leave the files unchanged. Status 1 means that some were refused.
    assertThat(output.status()).as(output.err()).isIn(0, 1);
    assertThat(output.err().lines())
        .allMatch(line -> line.contains("not audited") || line.contains("an earlier kit"));
    return output;
  }

  private Path copy(Path frozen) throws IOException {
    Path copy = folder.resolve("marks");
    FileTree.copy(frozen, copy);
    return copy;
  }

  /** Leaves out the hidden checksums and copies that this grader adds. */
  private static List<Path> files(Path root) throws IOException {
    return FileTree.files(root).stream()
        .map(root::relativize)
        .filter(file -> !("/" + file).contains("/."))
        .toList();
  }
}
