package labkit.grader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks git itself what it would stage. */
class GitIgnoreTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"plan.json.key", "#key", "!key", "key [2026] ", "k*", "a\\b"})
  void gitStagesEverythingButANewKey(String name) throws Exception {
    Path list = Files.writeString(folder.resolve(GitIgnore.NAME), "*\r\n!*");
    Files.writeString(folder.resolve("keep"), "");

    SeedKey.readOrCreate(folder.resolve(name));
    GitIgnore.add(folder.resolve(name));

    assertThat(unignoredFiles()).containsExactly(GitIgnore.NAME, "keep");
    assertThat(list).content().startsWith("*\r\n!*\n").hasLineCount(3);
  }

  private List<String> unignoredFiles() throws Exception {
    Process git =
        new ProcessBuilder("sh", "-c", "git init -q && git ls-files -o --exclude-standard")
            .directory(folder.toFile())
            .start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    assertThat(git.waitFor()).isZero();
    return output.lines().toList();
  }

  @Test
  void gitIgnoresAnExistingKeyOnceItIsUsed() throws Exception {
    SeedKey.readOrCreate(Files.writeString(folder.resolve("old"), "ab".repeat(32)));

    assertThat(unignoredFiles()).containsExactly(GitIgnore.NAME);
  }
}
