package labkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {

  private static final String TEXT = "§ 实验 😀\r\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void honorsAByteOrderMark(Charset charset) throws IOException {
    byte[] bytes = ("\uFEFF" + TEXT).getBytes(charset);

    assertThat(TextFile.decode("a.txt", bytes)).isEqualTo(TEXT);
    assertThat(TextFile.markedCharset(bytes)).contains(charset);
    assertThat(TextFile.decode("a.txt", "\uFEFF".getBytes(charset))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", TEXT, "<?xml version=\"1.0\" encoding=\"GBK\"?>é"})
  void readsAnythingElseAsUtf8(String text) throws IOException {
    assertThat(TextFile.decode("a.txt", text.getBytes(UTF_8))).isEqualTo(text);
    assertThat(TextFile.markedCharset(text.getBytes(UTF_8))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"GBK", "windows-1252", "UTF-16LE", "UTF-16BE", "X-UTF-32LE-BOM"})
  void neverGuessesAnEncoding(Charset charset) {
    assertThatThrownBy(() -> TextFile.decode("a.txt", "café\n".getBytes(charset)))
        .isInstanceOf(UsageException.class)
        .hasMessage("a.txt: the file is not UTF-8 text; save it as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
  void refusesUtf16WithoutAMarkAlthoughItsBytesAreValidUtf8(Charset charset) {
    assertThat(TextFile.tryDecode("ascii".getBytes(charset))).isEmpty();
  }

  @Test
  void refusesAFileThatIsTooLarge(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("plan.json");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength((16 << 20) + 1);
    }

    assertThatThrownBy(() -> TextFile.read(file))
        .isInstanceOf(UsageException.class)
        .hasMessage(file + ": the file is larger than 16 MB");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void refusesADevice() {
    assertThatThrownBy(() -> TextFile.read(Path.of("/dev/null")))
        .isInstanceOf(UsageException.class)
        .hasMessage("/dev/null: this is not a regular file");
  }

  @Test
  void replacesOnlyTheInvalidBytes() {
    assertThat(TextFile.decodeReplacing("\"é\"\né".getBytes(ISO_8859_1), '?'))
        .isEqualTo("\"?\"\n?");
  }
}
