package labkit.handout;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.classfile.ClassHierarchyResolver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.tools.ToolProvider;
import labkit.files.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedactedTestTest {

  private static final String SOURCE =
      """
      @SuppressWarnings({"unused"})
      class LabTest {
        // A secret comment.
        void TestHidden() {
          Runnable lambda = () -> shared("secret in a lambda");
          new Object() { public String toString() { return "secret in a class }"; } };
          outer();
        }

        void TestOpen() { shared("open"); }
        void TestAgain() { TestOpen(); }
        private void inner() { shared("secret in a helper"); }
        private void outer() { inner(); }
        private void shared(String text) {}
      }
      """;

  @Test
  void removesATestAndItsOwnHelpersButKeepsTheLineNumbers() throws IOException {
    String redacted = RedactedTest.of(SOURCE, Set.of("TestHidden")).source();

    assertThat(redacted)
        .doesNotContain("secret", "Hidden", "outer")
        .contains("class LabTest {", "void shared");
    assertThat(redacted.lines().toList().get(9))
        .isEqualTo(SOURCE.lines().toList().get(9))
        .contains("TestOpen");
  }

  @Test
  void removesThemFromTheClassesToo(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("LabTest.java"), SOURCE);
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", file.toString()))
        .isZero();
    Files.delete(file);
    RedactedTest redacted = RedactedTest.of(SOURCE, Set.of("TestHidden"));

    List<String> classes = new ArrayList<>();
    for (Path compiled : FileTree.files(folder)) {
      redacted
          .redactClass(Files.readAllBytes(compiled), ClassHierarchyResolver.defaultResolver())
          .ifPresent(bytes -> classes.add(new String(bytes, ISO_8859_1)));
    }

    assertThat(classes)
        .singleElement()
        .asString()
        .contains("TestOpen")
        .doesNotContain("secret", "Hidden");
  }

  @Test
  void refusesATestThatAnotherCalls() {
    assertThatThrownBy(() -> RedactedTest.of(SOURCE, Set.of("TestOpen")))
        .hasMessageContaining("another test calls it");
  }
}
