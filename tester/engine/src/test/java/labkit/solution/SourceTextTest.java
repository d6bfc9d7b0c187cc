package labkit.solution;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.files.SourceText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SourceTextTest {

  private static final String TEXT =
      "package raft; class Greeting { String hello = \"Grüße\"; }\r\n";

  @TempDir private Path folder;
  private final List<String> notes = new ArrayList<>();

  record EncodedFile(String description, byte[] bytes) {

    @Override
    public String toString() {
      return description;
    }
  }

  static Stream<EncodedFile> encodedFiles() {
    return Stream.of(
        new EncodedFile("plain UTF-8", TEXT.getBytes(UTF_8)),
        new EncodedFile("UTF-8 with a byte order mark", ("\uFEFF" + TEXT).getBytes(UTF_8)),
        new EncodedFile("UTF-16", ("\uFEFF" + TEXT).getBytes(UTF_16LE)),
        new EncodedFile("UTF-16, big-endian", ("\uFEFF" + TEXT).getBytes(UTF_16BE)));
  }

  @ParameterizedTest
  @MethodSource("encodedFiles")
  void decodesEveryEncodingToTheSameText(EncodedFile file) {
    assertThat(SourceText.of(file.bytes()).text()).isEqualTo(TEXT);
  }

  @ParameterizedTest
  @MethodSource("encodedFiles")
  void compilesEveryEncoding(EncodedFile encoded) throws Exception {
    assertThat(compile(encoded.bytes())).isEmpty();

    assertThat(Files.readAllBytes(folder.resolve("classes/raft/Greeting.class")))
        .containsSequence("Grüße".getBytes(UTF_8));
    assertThat(notes).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1252, int größe = 'ä'; int ü = größe; // für",
    "GBK, String s = \"实验\"; // 实验四",
    "windows-1251, int срок; String s = \"срок\";"
  })
  void compilesAnotherEncodingWithANote(Charset encoding, String members) throws Exception {
    assertThat(
            compile("package raft; class Greeting { %s\n}".formatted(members).getBytes(encoding)))
        .isEmpty();

    assertThat(notes).singleElement().asString().contains("Greeting.java", "save it as UTF-8");
  }

  @Test
  void explainsTheErrorsInUtf16WithoutAMark() throws Exception {
    assertThat(compile(TEXT.replace("üß", "uss").getBytes(UTF_16LE)).orElseThrow())
        .contains("Greeting.java", "save it as UTF-8");
  }

  private Optional<String> compile(byte[] source) throws Exception {
    Path file = Files.write(folder.resolve("Greeting.java"), source);
    List<String> flags = List.of("-encoding", "UTF-8", "-proc:none");
    return new Compilation(ProjectLayout.CURRENT, List.of(file), List.of(), List.of(), flags)
        .compileInto(Files.createDirectory(folder.resolve("classes")), notes);
  }
}
