package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import labkit.files.FileTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs build/grade under inherited limits, with a mock JVM that prints its own. */
@EnabledOnOs(OS.LINUX)
class LauncherLimitsTest {

  @TempDir private Path kit;

  @BeforeEach
  void writeMockKit() throws IOException {
    Files.copy(Path.of("build", "grade"), FileTree.withParents(kit.resolve("build/grade")));
    Files.writeString(kit.resolve("build/jdk"), "pwd");
    Path java = FileTree.withParents(kit.resolve("bin/java"));
    Files.writeString(java, "#!/bin/bash\necho \"limit $(ulimit -S \"$OPTION\")\"\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
  }

  private String gradeUnder(String kind, String limit) throws Exception {
    String line = "ulimit %s %s && exec sh \"$0\" run".formatted(kind, limit);
    Map<String, String> option = Map.of("OPTION", limit.substring(0, 2));
    return GradeCommand.shell(option, "bash", "-c", line, kit + "/build/grade");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-t 5", "-v 900000", "-d 900000", "-f 100", "-n 40", "-s 512"})
  void raisesASoftLimit(String limit) throws Exception {
    assertThat(gradeUnder("-S", limit))
        .startsWith("limit ")
        .doesNotStartWith("limit" + limit.substring(2) + "\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-v 900000", "-d 900000", "-n 40", "-s 512"})
  void namesAHardLimitThatJavaCannotRunWith(String limit) throws Exception {
    assertThat(gradeUnder("", limit))
        .startsWith("ulimit " + limit.replace(" ", " is ") + ", but")
        .hasLineCount(2)
        .endsWith("status 2");
  }
}
