package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An installed Maven is often older than the one that the kit needs. These Mavens are fakes. */
class MavenChoiceTest {

  @ParameterizedTest
  @CsvSource({
    "Apache Maven 3.8.7, wrapper",
    "Apache Maven 3.9.11 (3e54c93a), wrapper",
    "Unable to parse maven.config, wrapper",
    "Apache Maven 3.10.0 (4234abdc), installed",
    "Apache Maven 4.0.0, installed"
  })
  void usesAnInstalledMavenOnlyIfItIsRecentEnough(
      String version, String expected, @TempDir Path kit) throws Exception {
    ShellCommand.run(
        "tar -cf - pom.xml .mvn build src/handout/build | tar -xf - -C '%s'".formatted(kit));
    Files.writeString(kit.resolve("mvnw"), "echo \"wrapper $*\"");
    Path installed =
        Files.writeString(
            FileTree.withParents(kit.resolve("bin/mvn")),
            """
            #!/bin/sh
            case $* in *--version*) printf '\\033[1m%s\\033[m\\n' ;; *) echo "installed $*" ;; esac
            """
                .formatted(version));
    Files.setPosixFilePermissions(installed, PosixFilePermissions.fromString("rwx------"));

    assertThat(ShellCommand.runIn(kit, "MVN= PATH=\"$PWD/bin:$PATH\" sh build/kit maven a").text())
        .startsWith(expected)
        .endsWith(" a\n");
  }

  /** Maven 3.8 would stop at a comment, before the pom can say which version is needed. */
  @Test
  void theHandoutsMavenConfigHasOnlyOptions() throws Exception {
    assertThat(Files.readAllLines(Path.of("src/handout/.mvn/maven.config")))
        .allMatch(line -> line.matches("-\\S+"));
  }
}
