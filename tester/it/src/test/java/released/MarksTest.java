package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.grader.GradeCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Marks of an earlier grader are the same, byte for byte, when this one computes them again. Only
 * the pages for people may differ.
 */
@Tag("long")
class MarksTest {

  @TempDir private Path folder;

  static Stream<Release> releases() {
    return Release.with("marks");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void mergeGivesTheSameBytes(Release release) throws Exception {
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

  // merge does write: a mark that is not that of the journal is replaced.
  @Test
  void aMarkThatWasChangedIsNoticed() throws Exception {
    Path frozen = Release.named("a3ebaa6").file("marks");
    Path copy = copy(frozen);
    Path grades = copy.resolve("grades.csv");
    Files.writeString(grades, Files.readString(grades).replace(",2.0,2.0,", ",1.0,2.0,"));
    assertThat(grades).content().isNotEqualTo(Files.readString(frozen.resolve("grades.csv")));
    merge(copy);
    assertThat(grades).hasSameBinaryContentAs(frozen.resolve("grades.csv"));
  }

  private GradeCommand.Output merge(Path marks) throws IOException, InterruptedException {
    GradeCommand.Output said = GradeCommand.run(folder, "merge", marks.toString());
    // Files that a failed merge has not touched would be the same, too. 1: some were rejected.
    assertThat(said.status()).as(said.err()).isIn(0, 1);
    assertThat(said.err()).isEmpty();
    return said;
  }

  private Path copy(Path frozen) throws IOException {
    Path copy = folder.resolve("marks");
    FileTree.copy(frozen, copy);
    return copy;
  }

  private static List<Path> files(Path root) throws IOException {
    return FileTree.files(root).stream().map(root::relativize).toList();
  }
}
