package labkit.command;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.solution.InputFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class WatchedFilesTest {

  @Test
  @Timeout(60)
  void aChangeCountsEvenIfItIsUndone(@TempDir Path folder) throws Exception {
    Path root = folder.resolve("src");
    Files.writeString(FileTree.withParents(root.resolve("rsm/Rsm.java")), "");
    Thread poller =
        WatchedFiles.startPoller(
            new InputFiles(new ProjectLayout(folder), List.of(root), List.of()));

    Path away = Files.move(root, folder.resolve("away"));
    poller.join();
    Files.move(away, root);

    assertThatCode(poller::join).doesNotThrowAnyException();
  }
}
