package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputFilesTest {

  @TempDir private Path folder;
  private Path raft;
  private InputFiles inputs;
  private final Set<InputFiles.Fingerprint> seen = new HashSet<>();

  @BeforeEach
  void watchALinkedRoot() throws IOException {
    raft = write("real/raft/Raft.java", "one");
    Path root = Files.createSymbolicLink(folder.resolve("src"), Path.of("real"));
    inputs =
        new InputFiles(new ProjectLayout(folder), List.of(root), List.of(folder.resolve("plan")));
    seen.add(inputs.fingerprint());
  }

  @Test
  void noticesASaveThatKeepsTheSizeAndTheTime() throws IOException {
    for (String name : List.of("real/raft/Raft.java", "lib/raft.jar", "lib/tests.zip", "plan")) {
      FileTime time = Files.getLastModifiedTime(write(name, "two"));
      assertChanged();
      Files.setLastModifiedTime(write(name, "six"), time);
      assertChanged();
    }
  }

  @Test
  void noticesRenamingLinkingAndDeleting() throws IOException {
    Files.move(raft, raft.resolveSibling("Peer.java"));
    assertChanged();
    Files.createSymbolicLink(folder.resolve("real/rsm"), folder);
    assertChanged();
    FileTree.delete(folder.resolve("real"));
    assertChanged();
  }

  @Test
  void ignoresTimesAndEditorsTemporaryFiles() throws IOException {
    Files.setLastModifiedTime(raft, FileTime.fromMillis(0));
    for (String name : List.of("Raft.java~", ".Raft.java.swp", "#Raft.java#", ".old/Raft.java")) {
      write("real/raft/" + name, "");
    }
    Files.createSymbolicLink(raft.resolveSibling(".#Raft.java"), Path.of("me@host.1"));
    assertThat(seen).containsOnly(inputs.fingerprint());
  }

  private void assertChanged() {
    assertThat(seen.add(inputs.fingerprint())).isTrue();
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(FileTree.withParents(folder.resolve(name)), text);
  }
}
