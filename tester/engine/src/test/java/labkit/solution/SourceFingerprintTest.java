package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceFingerprintTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/** It's \"new\". **/ int a = 1;",
        "int a = 1; // it's /* new",
        "// old line ending\rint a = 1;",
        "\tint\r\n  a=1 ;\r\n",
        "int/**/a = 1;"
      })
  void ignoresCommentsAndFormatting(String source) {
    assertThat(SourceFingerprint.of(source)).isEqualTo(SourceFingerprint.of("int a = 1;"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "int@a;",
        "s = \"a@b\";",
        "s = \"\\\" // a@b\";",
        "s = \"/* a@b */\";",
        "c = '\"'; s = \"a@b\";",
        "s = \"\"\"\n \" // a@b\n\"\"\";"
      })
  void noticesASpaceThatChangesTheCode(String source) {
    assertThat(SourceFingerprint.of(source.replace("@", " ")))
        .isNotEqualTo(SourceFingerprint.of(source.replace("@", "")));
  }

  @Test
  void ignoresLineEndingsInATextBlock() {
    String source = "s = \"\"\"\na\n\"\"\";";
    assertThat(SourceFingerprint.of(source.replace("\n", "\r\n")))
        .isEqualTo(SourceFingerprint.of(source));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/* ", "\"\\", "\"\"\"\\", "'\\"})
  void acceptsHugeUnterminatedCommentsAndLiterals(String opening) {
    assertThat(SourceFingerprint.of("a " + opening.repeat(100_000)))
        .isNotEqualTo(SourceFingerprint.of("b " + opening.repeat(100_000)));
  }
}
