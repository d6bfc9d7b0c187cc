package architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the root Makefile passes to the kit's programs. */
class MakefileTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"..", "Ada's  \"labs\"", "$HOME $(PARTS) `pwd`", "a#b;c\\d,%*=e"})
  void passesItsVariablesVerbatim(String value) throws Exception {
    String quoted = "'" + value.replace("'", "'\\''") + "'";

    assertThat(argumentsOf("make handout OUT=%1$s PARTS=%1$s PLAN=%1$s".formatted(quoted)))
        .endsWith(value, value, value);
  }

  @Test
  void buildsLabs3And4ByDefault() throws Exception {
    assertThat(argumentsOf("make handout")).endsWith("target/handout", "3 4");
  }

  @Test
  void takesOnlyPartsFromTheEnvironment() throws Exception {
    assertThat(argumentsOf("OUT=other PLAN=other PARTS=2 make handout"))
        .endsWith("target/handout", "2");
  }

  @Test
  void aCustomLabIsATargetEvenIfItHasARetiredName() throws Exception {
    assertThat(argumentsOf("echo 'caches 7 c.CacheTest c Caches' >>build/labs && make caches"))
        .containsExactly("caches");
  }

  @Test
  void theKitsChecksumsCoverTheFormerTestHelpers() throws Exception {
    assertThat(ShellCommand.run("sh build/kit checksums").text())
        .contains("tester/dist/former-test-helpers.zip");
  }

  /** Runs a copy of the Makefiles, in which the kit's scripts only print their arguments. */
  private List<String> argumentsOf(String command) throws Exception {
    ShellCommand.run(
        "tar -cf - Makefile src/handout/Makefile build/*.mk build/labs | tar -xf - -C '%s'"
            .formatted(folder));
    for (String script : List.of("lab", "build/kit")) {
      Files.writeString(folder.resolve(script), "printf '%s\\n' \"$@\"");
    }
    ShellCommand.Result printed = ShellCommand.runIn(folder, command);
    assertThat(printed.status()).as(printed.text()).isZero();
    return printed.text().lines().toList();
  }
}
