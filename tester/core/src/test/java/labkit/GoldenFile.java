package labkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import labkit.files.FileTree;

/**
 * Compares text that people read with a file in the module's {@code src/test/golden}, so that no
 * test has to repeat the wording. {@code make golden} rewrites the files of all tests that are
 * tagged {@code golden}; review the result with {@code git diff}.
 */
public final class GoldenFile {

  private GoldenFile() {}

  /** Whether this run regenerates golden files instead of comparing with them. */
  public static boolean isRewriting() {
    return Boolean.getBoolean("golden.write");
  }

  /** Asserts that the text is what the file {@code src/test/golden/NAME.txt} contains. */
  public static void assertMatches(String name, String text) {
    // Surefire and editors set basedir to the module's folder.
    String module = Objects.requireNonNullElse(System.getProperty("basedir"), "");
    assertMatches(Path.of(module, "src/test/golden", name + ".txt"), text);
  }

  /** Compares the text with a file at any path. */
  public static void assertMatches(Path file, String text) {
    String expected = text.endsWith("\n") ? text : text + "\n";
    try {
      if (isRewriting()) {
        Files.writeString(FileTree.withParents(file), expected);
      }
      assertThat(Files.exists(file) ? Files.readString(file) : "")
          .as("%s; if the new wording is intended, run make golden", file)
          .isEqualTo(expected);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
