package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import labkit.MoreOf;
import labkit.Sampled;
import labkit.files.FileTree;
import labkit.runner.FlagParser;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Variables and files that other programs leave behind do not disturb the kit's commands. */
@Tag("long")
@Tag("concurrent")
class EnvironmentTest {

  private static final String ELECTION = "SIM=1 SEED=1 RUN='-run ^TestInitialElection3A$' raft1";

  /** Takes the clone's folder as its last argument. */
  private static final String CLONE_WITH_CRLF =
      "git init -q && git add . && git -c user.name=a -c user.email=a@b.c commit -qm all"
          + " && git -c core.autocrlf=true clone -q .";

  @ParameterizedTest
  @ValueSource(
      strings = {"DEBUG=true LIBS=-lm PROCESS=web CDPATH=.:/tmp", "DEBUG=1", "DEBUG=0 PROCESS=0"})
  @Sampled("CDPATH")
  void ignoresOtherProgramsVariables(String variables) throws Exception {
    ShellCommand.Result output = ShellCommand.run("env " + variables + " make " + ELECTION);
    assertThat(output.text()).contains("\nPASS\n");
    assertThat(output.status()).isZero();
  }

  @Test
  void readsJarsFromTheEnvironment() throws Exception {
    ShellCommand.Result output = ShellCommand.run("env LIBS=none.jar make " + ELECTION);
    assertThat(output.text()).contains("LIBS: none.jar ").doesNotContain("PASS");
    assertThat(output.status()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"RACES=1", "sim=1", "FAULT=pause"})
  void reportsAMisspelledVariable(String variable) throws Exception {
    ShellCommand.Result output = ShellCommand.run("make " + variable + " " + ELECTION);
    assertThat(output.text())
        .contains("variable " + variable.replaceAll("=.*", ""))
        .doesNotContain("PASS");
    assertThat(output.status()).isEqualTo(2);
  }

  @Test
  void acceptsEveryKnownVariable() throws Exception {
    Stream<String> others = Stream.of("TZ", "V", "RACES_IN", "PARTS", "MUTANT", "MVN", "SOLUTION");
    List<String> names = Stream.concat(FlagParser.variableNames().stream(), others).toList();
    assertThat(names).contains("SIM", "DEBUG_SERVER");
    String assignments = String.join("= ", names) + "=";
    assertThat(ShellCommand.run("make " + assignments + " help").text()).startsWith("Usage: make");
  }

  // Git for Windows converts line endings to CRLF, and macOS adds ._FILE on foreign file systems.
  @Test
  void aHandoutSurvivesGitForWindowsAndMacosMetadataFiles() throws IOException {
    HandoutCopy original = HandoutCopy.shared().copy("lf").withReference();
    assertThat(
            original
                .run("rm -rf ../../crlf && " + CLONE_WITH_CRLF + " ../../crlf/raft-labs")
                .status())
        .isZero();
    HandoutCopy clone = HandoutCopy.at("crlf").withJvmCaches();
    addMacosMetadata(clone.folder());

    assertThat(clone.folder().resolve("lab")).content().doesNotContain("\r");
    assertThat(clone.run("make " + ELECTION).out()).contains("PASS");
  }

  @Test
  @MoreOf("aHandoutSurvivesGitForWindowsAndMacosMetadataFiles")
  void worksWithCrlfEndingsAndMacosMetadataFiles(@TempDir Path folder) throws Exception {
    Path clone = folder.resolve("lab");
    String copied = ".gitattributes .mvn Makefile lab mvnw build docs pom.xml scripts src tester";
    assertThat(
            ShellCommand.run(
                    "mkdir %1$s && cp -R %2$s %1$s && cd %1$s && %3$s clone"
                        .formatted(clone, copied, CLONE_WITH_CRLF))
                .status())
        .isZero();
    Path lab = clone.resolve("clone");
    addMacosMetadata(lab);
    assertThat(ShellCommand.runIn(lab, "make " + ELECTION).text()).contains("\nPASS\n");
  }

  private static void addMacosMetadata(Path folder) throws IOException {
    for (Path file : FileTree.files(folder)) {
      if (file.toString().endsWith(".java")) {
        Files.writeString(file.resolveSibling("._" + file.getFileName()), "\0\5Mac OS X");
      }
    }
  }
}
