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
import java.util.Map;
import kvraft.Clerk;
import kvraft.KvServer;
import labkit.files.FileTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The reference serves the data folders that earlier releases wrote. */
@Tag("long")
class ReleasedDataTest {

  private static final Path ARCHIVES = Path.of("tester/it/src/test/resources");
  private static final Replica.Solution REFERENCE =
      new Replica.Solution(KvServer::new, Clerk::new, "");

  /** A frozen folder of three replicas. Never edit its archive. */
  enum Sample {
    FORMAT_1("serve-data-084b8f6.zip"),

    /** Its keys are in the snapshots, in the logs, or in both with different values. */
    FORMAT_2("serve-data-b096bfe.zip"),

    /** Format 2 again, as version 1.7.0 left it. */
    VERSION_1_7("serve-data-9fb1d86.zip");

    final String archive;

    Sample(String archive) {
      this.archive = archive;
    }

    /** Each key's value and version. */
    Map<String, String> contents() {
      return switch (this) {
        case FORMAT_1 -> Map.of("greeting", "hello 1", "counter", "nine 9", "ключ", "é😀 1");
        case FORMAT_2 ->
            Map.of(
                "greeting", "hello 1",
                "empty", " 1",
                "counter", "nine 9",
                "filler", "done 11",
                "ключ", "é😀 1");
        case VERSION_1_7 ->
            Map.of(
                "greeting",
                "hello 1",
                "empty",
                " 1",
                "counter",
                "three 3",
                "filler",
                "done 8",
                "ключ",
                "é😀 1");
      };
    }
  }

  private final Layout layout;

  ReleasedDataTest(@TempDir Path data) {
    layout = FreePorts.layout(3, data);
  }

  @ParameterizedTest
  @EnumSource
  void opensWholeWhileItsReplicasStartAtDifferentTimes(Sample sample) throws Exception {
    unpack(sample);
    assertServesEveryKey(sample, 0, 2);
    assertServesEveryKey(sample, 1, 2);
  }

  @ParameterizedTest
  @EnumSource
  void refusesAReplicaWhoseFolderIsGone(Sample sample) throws IOException {
    unpack(sample);
    FileTree.delete(layout.folder(1));
    assertThatThrownBy(() -> new Launcher(layout, List.of(0, 1, 2)))
        .hasMessageContaining(layout.stateFile(1) + " is missing");
  }

  private void unpack(Sample sample) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(ARCHIVES.resolve(sample.archive))) {
      Path root = zip.getPath("/");
      for (Path file : FileTree.files(root)) {
        Files.copy(
            file, FileTree.withParents(layout.data().resolve(root.relativize(file).toString())));
      }
    }
  }

  private void assertServesEveryKey(Sample sample, int first, int second) throws Exception {
    try (Replica _ = Replica.start(layout, first, REFERENCE, new Storage(), _ -> {});
        Replica _ = Replica.start(layout, second, REFERENCE, new Storage(), _ -> {});
        HttpConnection http = new HttpConnection(layout.httpAddress(first))) {
      await("an election").atMost(Duration.ofMinutes(1)).until(() -> http.get("k").status() == 404);
      for (Map.Entry<String, String> entry : sample.contents().entrySet()) {
        HttpConnection.Reply reply = http.get(entry.getKey());
        assertThat(reply.body() + " " + reply.version())
            .as(entry.getKey())
            .isEqualTo(entry.getValue());
      }
    }
  }
}
