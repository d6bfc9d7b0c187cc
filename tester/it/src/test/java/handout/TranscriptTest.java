package handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how transcripts are parsed and compared. In the test data, a bar separates lines. */
class TranscriptTest {

  private static final String SHOWN = "=== RUN   TestA|...|--- PASS: TestA (2.16s)|PASS";

  @TempDir private Path folder;

  @Test
  void rewritesTheCommandToRunFaster() throws IOException {
    Transcript transcript = transcript("<!-- with: reference, simulated -->", SHOWN);
    assertThat(transcript.fastCommand()).isEqualTo("make SIM=1 SEEDS=2 rsm1");
    assertThat(transcript.solution()).isEqualTo("reference");
  }

  @ParameterizedTest
  @CsvSource({
    SHOWN + ", === RUN TestA|x|y|--- PASS: TestA (11s)|PASS, true",
    SHOWN + ", === RUN TestA|--- PASS: TestA (11s)|PASS, true",
    SHOWN + ", === RUN TestA|--- FAIL: TestA (11s)|PASS, false",
    SHOWN + ", === RUN TestA|--- PASS: TestA (2s)|PASS|more, false",
    "TestA    20 seeds  20 passed  0.7 s, TestA  1 seed  1 passed  0.1 s, true",
    "TestA    20 seeds  20 passed  0.7 s, TestA  1 seed  1 FAILED  0.1 s, false",
  })
  void ignoresNumbersButNotWords(String shown, String printed, boolean isSame) throws IOException {
    assertThat(transcript("<!-- with: reference -->", shown).matches(lines(printed)))
        .isEqualTo(isSame);
  }

  @Test
  void showsALineByLineDiff() throws IOException {
    List<String> printed = lines("=== RUN TestA|x|y|--- PASS: TestA (7s)|FAIL");
    assertThat(transcript("<!-- with: reference -->", SHOWN).diff(printed))
        .containsExactly("line 5 of the output:", "- PASS", "+ FAIL");
  }

  @Test
  void rejectsABlockWithoutAComment() {
    assertThatThrownBy(() -> transcript("Some text", SHOWN))
        .hasMessageContaining("a comment must say");
  }

  private static List<String> lines(String text) {
    return List.of(text.split("\\|"));
  }

  private Transcript transcript(String comment, String shown) throws IOException {
    List<String> text = lines(comment + "|```console|$ make SEEDS=1-20 rsm1|" + shown + "|```");
    return Transcript.readAll(Files.write(folder.resolve("a.md"), text)).getFirst();
  }
}
