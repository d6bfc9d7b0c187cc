package labkit.handout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CourseIntroTest {

  @TempDir private Path folder;

  private String readmeWith(String intro, Charset encoding) throws IOException {
    Path readme = Files.writeString(folder.resolve("README.md"), "# Ours\n\n## Steps\n");
    CourseIntro.read(Files.writeString(folder.resolve("intro.md"), intro, encoding)).addTo(readme);
    return Files.readString(readme);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void replacesTheTitleHoweverTheFileWasSaved(String encoding) throws IOException {
    assertThat(
            readmeWith("\uFEFF# Systèmes\r\n\r\nPay $1 to @labs.\r\n", Charset.forName(encoding)))
        .isEqualTo("# Systèmes\n\nPay $1 to @labs.\n\n## Steps\n");
  }

  @Test
  void keepsOurTitleOnlyIfTheIntroductionHasNone() throws IOException {
    assertThat(readmeWith("## Due dates", UTF_8)).isEqualTo("# Ours\n\n## Due dates\n\n## Steps\n");
    assertThat(readmeWith("CS 451\n======", UTF_8)).isEqualTo("CS 451\n======\n\n## Steps\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {" \n", "%PDF-1.7", "{\\rtf1 Due}", "PK\3\4\0\0"})
  void refusesAFileWithoutPlainText(String contents) {
    assertThatThrownBy(() -> readmeWith(contents, UTF_8))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll("INTRO", "intro.md");
  }

  @Test
  void refusesAnotherEncoding() {
    assertThatThrownBy(() -> readmeWith("# 实验四", Charset.forName("GBK")))
        .hasMessageContainingAll("INTRO", "intro.md", "UTF-8");
  }

  @Test
  void refusesAFolder() {
    assertThatThrownBy(() -> CourseIntro.read(folder)).hasMessageEndingWith("not a readable file");
  }
}
