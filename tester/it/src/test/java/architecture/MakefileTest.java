package architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the root Makefile passes to the kit's programs. */
class MakefileTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"..", "Ada's  \"labs\"", "$HOME $(PARTS) `pwd`", "a#b;c\\d,%*=e"})
  void passesItsVariablesVerbatim(String value) throws Exception {
    String quoted = "'" + value.replace("'", "'\\''") + "'";
    String variables =
        "OUT=%1$s PARTS=%1$s PLAN=%1$s NAME=%1$s INTRO=%1$s REPO=%1$s OVERRIDE=%1$s"
            .formatted(quoted);

    assertThat(argumentsOf("make handout " + variables))
        .endsWith(value, value, value, value, value, value, value);
  }

  @Test
  void leavesTheDefaultLabsToThePlan() throws Exception {
    assertThat(argumentsOf("make handout")).endsWith("", "", "", "", "", "", "");
  }

  @Test
  void takesOnlyPartsFromTheEnvironment() throws Exception {
    assertThat(
            argumentsOf(
                "OUT=other PLAN=other NAME=host INTRO=a REPO=b OVERRIDE=kit PARTS=2 make handout"))
        .endsWith("", "2", "", "", "", "", "");
  }

  @Test
  void aCustomLabIsATarget() throws Exception {
    assertThat(argumentsOf("echo 'caches 7 c.CacheTest c Caches' >>build/labs && make caches"))
        .containsExactly("caches");
  }

  /** The stand-in for Maven goes on only once its first lines have reached the log. */
  @Test
  void theKitsTestsReportProgressWhileMavenRuns() throws Exception {
    Files.writeString(
        folder.resolve("maven"),
        """
        cd "$(dirname "$0")"
        printf '\\033[0m[INFO] Compiling 3 source files with javac to /a/labkit-core/classes\\n'
        echo '[INFO] Running a.FirstTest'
        echo '[INFO] Tests run: 2, Failures: 0, Time elapsed: 0.5 s -- in a.FirstTest'
        read -r seen <resume
        echo '[ERROR] Tests run: 1, Failures: 1, Time elapsed: 1 s <<< FAILURE! -- in a.SecondTest'
        exit 1
        """);

    ShellCommand.Result printed =
        ShellCommand.run(
            """
            export FOLDER='%s' && mkfifo "$FOLDER/resume" &&
            { MVN="sh $FOLDER/maven" sh build/kit test; echo "status $?"; } | {
              read -r first && read -r second && echo >"$FOLDER/resume"
              echo "$first" && echo "$second" && cat
            }\
            """
                .formatted(folder));

    assertThat(printed.text().lines())
        .containsExactly(
            "compiling core/classes",
            "ok  \ta.FirstTest\t0.5s",
            "[ERROR] Tests run: 1, Failures: 1, Time elapsed: 1 s <<< FAILURE! -- in a.SecondTest",
            "status 1");
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 0, true", "1, 0, 0, false", "0, 1, 0, false", "0, 0, 1, false"})
  void testPassesOnlyIfTheLabsAndTheKitsTestsDo(int labs, int kit, int pages, boolean passes)
      throws Exception {
    copyMakefiles();
    Files.createDirectory(folder.resolve("target"));
    Files.writeString(folder.resolve("tester/tools/test-results"), "exit " + kit);
    Path pageChecks = Files.createDirectory(folder.resolve("tester/tools/biome")).resolve("run");
    Files.writeString(pageChecks, "exit " + pages);
    Files.writeString(
        folder.resolve("lab"), "echo 'note: skipping mr'; echo 'a detail'; exit " + labs);

    ShellCommand.Result printed = ShellCommand.runIn(folder, "make test");

    assertThat(printed.status() == 0).as(printed.text()).isEqualTo(passes);
    assertThat(printed.text()).contains("note: skipping mr");
    assertThat(printed.text().contains("a detail")).isEqualTo(labs != 0);
  }

  @Test
  void aFailureInASampleNamesTheCommandThatRepeatsIt() throws Exception {
    copyMakefiles();
    Files.copy(Path.of("tester/tools/test-results"), folder.resolve("tester/tools/test-results"));
    Files.writeString(
        folder.resolve("build/kit"),
        """
        echo "$*"
        mkdir -p target/surefire-reports
        printf '<testcase>\\n<failure/>\\n' >target/surefire-reports/TEST-a.RunsTest.xml
        """);
    String rerun = "make SAMPLE=1f2e3d4 TEST=a.RunsTest kit-tests";

    assertThat(ShellCommand.runIn(folder, "make SAMPLE=1f2e3d4 ci-kit-tests").text())
        .contains("-Pci -Dsampled.seed=1f2e3d4", "rerun: " + rerun);
    assertThat(ShellCommand.runIn(folder, rerun).text())
        .contains("-Dsampled.cases=sample -Dsampled.seed=1f2e3d4");
    assertThat(ShellCommand.runIn(folder, "make TEST=RunsTest kit-tests").text())
        .doesNotContain("-Dsampled.cases", "SAMPLE=");
  }

  @Test
  void aSuiteSelectsItsClassesWithCisLimits() throws Exception {
    copyMakefiles();
    Files.copy(Path.of("tester/tools/suites"), folder.resolve("tester/tools/suites"));
    Files.writeString(folder.resolve("build/kit"), "echo \"$*\"");
    for (String test : List.of("semester/ATest", "semester/more/BTest", "handout/CTest")) {
      Files.createFile(
          FileTree.withParents(folder.resolve("tester/it/src/test/java/" + test + ".java")));
    }

    assertThat(ShellCommand.runIn(folder, "make SUITE=course ci-kit-tests").text())
        .contains("-Dsuite=!soak -Dsampled.cases=sample")
        .contains("-Dtest=semester/ATest.java,semester/more/BTest.java ");
    assertThat(ShellCommand.runIn(folder, "make SUITE=modules ci-kit-tests").text())
        .contains("-Pci -pl !tester/it ");
    assertThat(ShellCommand.runIn(folder, "make SUITE=cours ci-kit-tests").text())
        .contains("Unknown suite cours")
        .doesNotContain("-Dsampled");
  }

  @Test
  void aBuildThatStopsEarlyIsNeverReportedAsOk() throws Exception {
    copyMakefiles();
    Files.copy(Path.of("tester/tools/test-results"), folder.resolve("tester/tools/test-results"));
    Files.writeString(
        folder.resolve("build/kit"),
        """
        mkdir -p target/surefire-reports
        echo '<testcase/>' >target/surefire-reports/TEST-a.RunsTest.xml
        exit 1
        """);

    ShellCommand.Result printed = ShellCommand.runIn(folder, "make kit-tests");

    assertThat(printed.status()).isNotZero();
    assertThat(printed.text()).contains("the build stopped early").doesNotContain("ok  ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "verbose"})
  void aFailedBuildLeavesMavensMessagesInALog(String mode) throws Exception {
    ShellCommand.run(
        "tar -cf - pom.xml build/kit build/kit-files build/jdk | tar -xf - -C '%s'"
            .formatted(folder));
    Files.writeString(folder.resolve("maven"), "echo '[ERROR] no network'; exit 1");

    ShellCommand.Result printed = ShellCommand.runIn(folder, "MVN='sh maven' sh build/kit " + mode);

    assertThat(printed.status()).isEqualTo(2);
    assertThat(printed.text()).containsOnlyOnce("no network").contains("target/env.log");
    assertThat(folder.resolve("target/env.log")).content().contains("no network");
  }

  /** Copies the Makefiles, with scripts that only print their arguments. */
  private void copyMakefiles() throws Exception {
    ShellCommand.run(
        "tar -cf - Makefile src/handout/Makefile tester/tools/*.mk build/labs | tar -xf - -C '%s'"
            .formatted(folder));
    for (String script : List.of("lab", "build/kit")) {
      Files.writeString(folder.resolve(script), "printf '%s\\n' \"$@\"");
    }
  }

  private List<String> argumentsOf(String command) throws Exception {
    copyMakefiles();
    ShellCommand.Result printed = ShellCommand.runIn(folder, command);
    assertThat(printed.status()).as(printed.text()).isZero();
    return printed.text().lines().toList();
  }
}
