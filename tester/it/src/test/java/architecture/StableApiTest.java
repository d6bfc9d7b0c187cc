package architecture;

import static org.apiguardian.api.API.Status.STABLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import labkit.cluster.Cluster;
import labkit.cluster.ServersFolder;
import labkit.cluster.raft.Guarantees;
import labkit.files.FileTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The stable API is enough for a real lab, and is set apart from the rest of the tester. */
class StableApiTest {

  private static final Path AUTHORS_PACKAGE =
      Path.of("tester/harness/src/main/java/labkit/cluster");

  /** Matches a member that is not stable, starting with the last two lines of its comment. */
  private static final Pattern OTHER_MEMBER =
      Pattern.compile("(?m)^.*\n.*\n +@API\\(status = (?!STABLE).*\n.*");

  @Test
  void lab6UsesOnlyTheStableApi() {
    assertThat(
            ApiStatus.usesBeyond(
                Set.of(STABLE),
                // Scripts are not part of the stable API.
                importer ->
                    importer
                        .withImportOption(file -> !file.contains("ScriptTest"))
                        .importPackages("production", "labkit.labs.production")))
        // Neither are the optional checks of Raft's guarantees. Each member that a lab's tests call
        // becomes a promise, so this list must not grow.
        .extracting(use -> use.replace(Guarantees.class.getName(), "").replaceFirst("\\(.*", ""))
        .containsOnly(
            ".watch",
            ".of",
            ".checkCatchUp",
            ".setMaxRaftState",
            ".setVoters",
            ".onKill",
            ".onRemovalRequested",
            ".onRemoved",
            ".onPromoted");
  }

  @Test
  @Tag("long")
  void findsEachKindOfUseBeyondTheStableApi() {
    assertThat(
            ApiStatus.usesBeyond(
                Set.of(STABLE), importer -> importer.importClasses(Offender.class)))
        .containsExactly(
            "labkit.cluster.LinkedServers.id(int)",
            "labkit.cluster.ServersFolder",
            "labkit.cluster.TestRun.events()");
  }

  interface Offender {

    ServersFolder folder();

    static List<Supplier<?>> use(Cluster cluster) {
      return List.of(cluster::isSimulated, cluster.run()::events, () -> cluster.servers().id(0));
    }
  }

  @Test
  void everyTypeInTheAuthorsPackageDeclaresItsStatus() throws IOException {
    assertThat(FileTree.files(AUTHORS_PACKAGE))
        .filteredOn(file -> AUTHORS_PACKAGE.equals(file.getParent()))
        .filteredOn(file -> !file.endsWith("package-info.java"))
        .isNotEmpty()
        .allSatisfy(file ->
            assertThat(Files.readString(file).contains("\n@API("))
                .as("%s has @API; implementation classes belong in the internal package", file)
                .isTrue());
  }

  @Test
  void theJavadocHidesMembersThatAreNotStable() throws IOException {
    List<String> members = new ArrayList<>();
    for (Path root : SourceRoots.TESTER) {
      for (Path file : FileTree.files(root)) {
        String source = file.toString().endsWith(".java") ? Files.readString(file) : "";
        if (source.contains("\n@API(status = STABLE")) {
          OTHER_MEMBER.matcher(source).results().map(MatchResult::group).forEach(members::add);
        }
      }
    }
    assertThat(members).isNotEmpty().allMatch(member -> member.contains("@hidden"), "has @hidden");
  }
}
