package labkit.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kvraft.Clerk;
import kvraft.KvServer;
import labkit.FileTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reference serves a data folder of format 1, which release 084b8f6 wrote. */
@Tag("long")
class ReleasedDataTest {

  private static final Path ARCHIVE =
      Path.of("tester/it/src/test/resources/serve-data-084b8f6.zip");
  private static final Replica.Solution REFERENCE =
      new Replica.Solution(KvServer::new, Clerk::new, "");

  private final Layout layout;

  ReleasedDataTest(@TempDir Path data) throws IOException {
    layout = FreePorts.layout(3, data);
    try (FileSystem zip = FileSystems.newFileSystem(ARCHIVE)) {
      for (int replica = 0; replica < layout.servers(); replica++) {
        Files.copy(
            zip.getPath("replica-" + replica, "state"),
            FileTree.withParents(layout.stateFile(replica)));
      }
    }
  }

  @Test
  void opensWholeWhileItsReplicasMigrateAtDifferentTimes() throws Exception {
    assertServesEveryKey(0, 2);
    assertServesEveryKey(1, 2);
  }

  @Test
  void refusesAReplicaWhoseFolderIsGone() throws IOException {
    FileTree.delete(layout.folder(1));
    assertThatThrownBy(() -> new Launcher(layout, List.of(0, 1, 2)))
        .hasMessageContaining(layout.stateFile(1) + " is missing");
  }

  private void assertServesEveryKey(int first, int second) throws Exception {
    try (Replica _ = Replica.start(layout, first, REFERENCE, new Storage(), _ -> {});
        Replica _ = Replica.start(layout, second, REFERENCE, new Storage(), _ -> {});
        HttpConnection http = new HttpConnection(layout.httpAddress(first))) {
      await("an election").atMost(Duration.ofMinutes(1)).until(() -> http.get("k").status() == 404);
      assertThat(List.of(http.get("greeting"), http.get("counter"), http.get("ключ")))
          .map(reply -> reply.body() + " " + reply.version())
          .containsExactly("hello 1", "nine 9", "é😀 1");
    }
  }
}
