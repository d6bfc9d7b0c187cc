package labkit.grader.compilation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stored runs are invalidated exactly when something that they depend on changes. */
class KitHashTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "scripts/raft/figure-8.play, true",
    "META-INF/services/labkit.cluster.internal.ServerProcesses, true",
    "labkit/cluster/Cluster.class, true",
    "labrpc/Network.class, true",
    "codec/json/Json.class, true",
    "labkit/verdict/Judge.class, true",
    "labkit/viewer/theme.css, false",
    "labkit/explain/code/Suspects.class, false",
    "labkit/hints/RunHints.class, false",
    "labkit/runner/PerRunReport.class, false",
    "labkit/grader/RunResultConverter.class, true",
    "labkit/grader/InitializerOrders$Program.class, true",
    "labkit/grader/sandbox/ProcessLimits.class, true",
    "labkit/grader/grades/PartScorer.class, false",
    "labkit/grader/grades/package-info.class, false",
    "labkit/grader/grades/tests.txt, false",
    "labkit/packaging/Archive.class, false"
  })
  void dependsOnWhatRunsReadFromTheJar(String entry, boolean repeatsRuns) throws IOException {
    String before = new KitHash(jar(entry, "old"), List.of(), List.of(), List.of()).compute("");
    String after = new KitHash(jar(entry, "new"), List.of(), List.of(), List.of()).compute("");

    assertThat(!before.equals(after)).isEqualTo(repeatsRuns);
  }

  @Test
  void dependsOnTheContentOfLibrariesButNotOnTheirFolder() throws IOException {
    String hash = withLibrary("maven/gson.jar", "one");

    assertThat(withLibrary("export/gson.jar", "one")).isEqualTo(hash);
    assertThat(withLibrary("maven/gson.jar", "two")).isNotEqualTo(hash);
  }

  @Test
  void ignoresTheJdksUpdateLevel() throws IOException {
    KitHash kit = new KitHash(jar("a.class", "same"), List.of(), List.of(), List.of());
    String hash = kit.compute("", Runtime.Version.parse("25.0.1+8"));

    assertThat(kit.compute("", Runtime.Version.parse("25.0.2+10"))).isEqualTo(hash);
    assertThat(kit.compute("", Runtime.Version.parse("26+35"))).isNotEqualTo(hash);
  }

  @Test
  void dependsOnTheListOfLabs() throws IOException {
    Path jar = jar("a.class", "same");

    assertThat(new KitHash(jar, List.of(), List.of(), Lab.all(ProjectLayout.CURRENT)).compute(""))
        .isNotEqualTo(
            new KitHash(jar, List.of(), List.of(), Lab.all(ProjectLayout.CURRENT).subList(0, 1))
                .compute(""));
  }

  private String withLibrary(String name, String content) throws IOException {
    Path library = Files.writeString(FileTree.withParents(folder.resolve(name)), content);
    return new KitHash(jar("a.class", "same"), List.of(library), List.of(), List.of()).compute("");
  }

  private Path jar(String entry, String content) throws IOException {
    Path jar = folder.resolve(content + ".jar");
    try (FileSystem files = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
      Files.writeString(FileTree.withParents(files.getPath(entry)), content);
    }
    return jar;
  }
}
