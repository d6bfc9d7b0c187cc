package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.KitVersion;
import labkit.files.FileTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two releases with the same version number have the same graded tests. */
class VersionTest {

  @TempDir private Path kit;

  @Test
  void gradedTestsChangeOnlyWithTheVersion() throws IOException {
    GradedFiles release = GradedFiles.read(GradedFiles.RELEASED);

    assertThat(GradedFiles.of(Path.of(""), KitVersion.number()).unversionedChangesSince(release))
        .as(
            "graded code has changed since %s; raise the version as in CONTRIBUTING.md",
            release.version())
        .isEmpty();
  }

  @BeforeEach
  void freezeASmallKit() throws IOException {
    write("src/test/java/rsm/A.java", "@PlaysScript(\"graded\") class A {}");
    write("tester/harness/src/main/java/B.java", "class B {}");
    write("tester/checker/src/main/java/C.java", "class C {}");
    write("scripts/rsm/graded.play", "elect S0");
    GradedFiles.of(kit, "1.9.0").write(kit.resolve("frozen"));
  }

  @ParameterizedTest
  @CsvSource({
    "src/test/java, rsm/A.java",
    "src/test/java, labkit/labs/rsm/NewHelper.java",
    "tester/harness/src/main/java, B.java",
    "tester/checker/src/main/java, C.java",
    "tester/harness/src/main/java, NewMonitor.java",
    "tester/simulator/src/main/java, NewStall.java",
    "src/main/java, labrpc/Network.java",
    "src/main/java, codec/Codec.java",
    "tester/engine/src/main/java, Verifier.java",
    "tester/grading/src/main/java, labkit/grader/CrashPolicy.java",
    "tester/grading/src/main/resources, labkit/grader/grades/audits.txt",
    "build, allowed",
    "scripts, rsm/graded.play"
  })
  void aChangeNeedsAHigherVersion(String folder, String file) throws IOException {
    write(folder + "/" + file, "stricter");

    assertThat(changesIn("1.9.0")).contains(folder);
    assertThat(changesIn("1.8.0")).contains(folder);
    assertThat(changesIn("1.10.0")).isEmpty();
  }

  @Test
  void aDeletionIsAChange() throws IOException {
    Files.delete(kit.resolve("scripts/rsm/graded.play"));

    assertThat(changesIn("1.9.0")).containsExactly("scripts");
  }

  @Test
  void ignoresCommentsLineEndsAndUngradedScripts() throws IOException {
    write("tester/harness/src/main/java/B.java", "/** Why. */\r\nclass B {\r\n}");
    write("scripts/rsm/graded.play", "# Why.\r\n\r\nelect S0\r\n");
    write("scripts/rsm/lecture.play", "elect S1");

    assertThat(changesIn("1.9.0")).isEmpty();
  }

  private List<String> changesIn(String version) throws IOException {
    return GradedFiles.of(kit, version)
        .unversionedChangesSince(GradedFiles.read(kit.resolve("frozen")));
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(FileTree.withParents(kit.resolve(file)), text);
  }
}
