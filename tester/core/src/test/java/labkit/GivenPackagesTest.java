package labkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import labkit.files.FileTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A precompiled package is used unless the student has written or chosen another. */
class GivenPackagesTest {

  @TempDir private Path folder;

  @BeforeEach
  void createHandoutWithTwoJars() throws IOException {
    ProjectLayout project = new ProjectLayout(folder);
    Files.writeString(FileTree.withParents(project.labList()), "both 1 raft.RaftTest raft,kvsrv x");
    write("src/test/java/raft/RaftTest.java");
    for (String name : new String[] {"raft", "kvsrv"}) {
      Path jar = FileTree.withParents(project.givenJar(name));
      try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
        zip.putNextEntry(new ZipEntry(name + "/Given.class"));
      }
    }
  }

  @Test
  void usesPrecompiledPackagesByDefault() throws IOException {
    write("src/main/java/kvsrv/VersionedStore.java"); // a contract that another lab needs
    assertThat(used(Map.of())).containsOnlyKeys("kvsrv", "raft");
  }

  @Test
  void prefersStudentsOwnPackage() throws IOException {
    write("src/main/java/kvsrv/Given.java");
    assertThat(used(Map.of())).containsOnlyKeys("raft");
    assertThat(used(Map.of("SOLUTION", "other"))).containsOnlyKeys("kvsrv", "raft");
    write("other/raft/Given.java");
    assertThat(used(Map.of("SOLUTION", "other"))).containsOnlyKeys("kvsrv");
  }

  @Test
  void anotherRaftMayBeChosen() {
    assertThat(used(Map.of("RAFT", "other.jar"))).containsOnlyKeys("kvsrv");
  }

  private Map<String, Path> used(Map<String, String> variables) {
    return GivenPackages.usedBy(new ProjectLayout(folder), variables);
  }

  private void write(String file) throws IOException {
    Files.createFile(FileTree.withParents(folder.resolve(file)));
  }
}
