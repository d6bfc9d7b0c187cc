package labkit.usercode;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SolutionSourceTest {

  private static final String SOURCE =
      """
      int term = 1; // § 5.1
      Args args =
          new Args(
              term,
              log
                  .last());

      """;

  @Test
  void joinsAStatementThatSpansLines() {
    assertThat(SolutionSource.statementAt(SOURCE, 1)).contains("int term = 1; // § 5.1");
    assertThat(SolutionSource.statementAt(SOURCE.replace("\n", "\r\n"), 2))
        .contains("Args args = new Args(term, log.last());");
  }

  @Test
  void quotesNothingBeyondTheCode() {
    assertThat(SolutionSource.statementAt(SOURCE, 7)).isEmpty();
    assertThat(SolutionSource.statementAt(SOURCE, 99)).isEmpty();
  }

  @Test
  void copiesAFileByItsPackageInWhateverEncoding(@TempDir Path classes) throws IOException {
    String text = "package raft;\n" + SOURCE;
    SolutionSource.copy(
        Path.of("elsewhere", "Raft.java"), text.getBytes(StandardCharsets.UTF_16), classes);
    assertThat(classes.resolve("solution-source/raft.Raft.java.txt"))
        .content(StandardCharsets.UTF_8)
        .isEqualTo(text);
  }
}
