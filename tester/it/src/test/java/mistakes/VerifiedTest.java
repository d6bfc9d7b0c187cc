package mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.solution.AllowList;
import labkit.solution.Rejection;
import labkit.solution.Verifier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Who makes a mistake is told by tests, not turned away. */
@Tag("long")
class VerifiedTest {

  static Stream<EditedSolution> some() {
    List<EditedSolution> all = Catalogue.otherMistakes();
    return IntStream.range(0, all.size()).filter(i -> i % 12 == 0).mapToObj(all::get);
  }

  static Stream<EditedSolution> all() {
    return Catalogue.otherMistakes().stream();
  }

  @ParameterizedTest
  @MethodSource
  void some(EditedSolution mistake) throws IOException {
    verify(mistake);
  }

  @Tag("long")
  @Tag("soak")
  @ParameterizedTest
  @MethodSource
  void all(EditedSolution mistake) throws IOException {
    verify(mistake);
  }

  private static void verify(EditedSolution mistake) throws IOException {
    Path classes = mistake.compileOnly(Path.of("target", "mistakes", mistake.title()));
    List<Rejection> rejections = Verifier.verify(AllowList.ofKit(), classes);
    assertThat(rejections).isEmpty();
  }
}
