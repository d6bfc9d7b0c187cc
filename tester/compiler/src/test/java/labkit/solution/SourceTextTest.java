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
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.SourceText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SourceTextTest {

  private static final String TEXT =
      "package raft; class Greeting { String hello = \"Grüße\"; }\r\n";

  @TempDir private Path folder;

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
        new EncodedFile("UTF-16, big-endian", ("\uFEFF" + TEXT).getBytes(UTF_16BE)),
        new EncodedFile("old Windows editors", TEXT.getBytes(Charset.forName("windows-1252"))));
  }

  @ParameterizedTest
  @MethodSource("encodedFiles")
  void decodesEveryEncodingToTheSameText(EncodedFile file) {
    assertThat(SourceText.of(file.bytes()).text()).isEqualTo(TEXT);
  }

  @ParameterizedTest
  @MethodSource("encodedFiles")
  void compilesEveryEncoding(EncodedFile encoded) throws Exception {
    Path file = Files.write(folder.resolve("Greeting.java"), encoded.bytes());
    Path classes = Files.createDirectory(folder.resolve("classes"));
    List<String> flags = List.of("-encoding", "UTF-8", "-proc:none");
    List<String> notes = new ArrayList<>();
    new Compilation(ProjectLayout.CURRENT, List.of(file), List.of(), List.of(), flags)
        .compileInto(classes, notes);
    assertThat(Files.readAllBytes(classes.resolve("raft/Greeting.class")))
        .containsSequence("Grüße".getBytes(UTF_8));
    assertThat(notes).hasSize(encoded.description().startsWith("old") ? 1 : 0);
  }

  @Test
  void onlyPlainUtf8IsLeftToTheCompiler() {
    assertThat(encodedFiles().filter(file -> SourceText.of(file.bytes()).isUtf8WithoutBom()))
        .hasSize(1);
    assertThat(SourceText.of(new byte[0])).isEqualTo(new SourceText("", true, true));
  }
}
