package labkit.grader.submissions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.solution.SourceFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code make grade} and the zip see the same files as the tests. */
class WorkingCopyTest {

  @TempDir private Path folder;

  private Submission read() throws IOException {
    return WorkingCopy.read(folder.resolve("src"), Lab.all(ProjectLayout.CURRENT));
  }

  private void linkRaftTo(String target) throws IOException {
    Files.writeString(FileTree.withParents(folder.resolve("src/rsm/Rsm.java")), "package rsm;");
    Files.writeString(FileTree.withParents(folder.resolve(target, "Raft.java")), "package raft;");
    Files.createSymbolicLink(folder.resolve("src/raft"), folder.resolve(target));
  }

  @Test
  void refusesAPackageThatLinksOutsideTheFolder() throws IOException {
    linkRaftTo("lab3");
    assertThat(read().refusals())
        .isNotEmpty()
        .isEqualTo(SourceFolder.read(folder.resolve("src")).rejections());
  }

  @Test
  void includesAPackageThatLinksInsideTheFolder() throws IOException {
    linkRaftTo("src/.second-try");
    assertThat(read().files()).containsOnlyKeys("raft/Raft.java", "rsm/Rsm.java");
  }
}
