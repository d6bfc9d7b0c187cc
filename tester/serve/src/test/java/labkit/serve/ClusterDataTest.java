package labkit.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import labkit.files.FileTree;
import labkit.serve.ClusterFile.Progress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which data a replica starts with, after the things that people and crashes do to folders. */
class ClusterDataTest {

  /** Cluster (5, 6) with one replica. Never change it. */
  private static final String CLUSTER_FORMAT_1 =
      "524146545345540a00000001"
          + "00000000000000050000000000000006000000012d536d24"
          + "000000000000000700000000000000080000000000000009de68a6d9";

  private final List<String> notes = new ArrayList<>();
  private final List<Path> syncedFolders = new ArrayList<>();
  private final Layout layout;
  private final Layout other;
  private int syncsUntilCrash = Integer.MAX_VALUE;

  /** Real files, in a process that can die at a sync. */
  private final Storage storage =
      new Storage() {
        @Override
        void sync(RandomAccessFile file) throws IOException {
          maybeCrash();
        }

        @Override
        void syncFolder(Path folder) throws IOException {
          maybeCrash();
          syncedFolders.add(folder);
        }
      };

  ClusterDataTest(@TempDir Path folder) {
    layout = FreePorts.layout(3, folder.resolve("data"));
    other = new Layout(3, layout.port(), folder.resolve("other"));
  }

  private void maybeCrash() throws IOException {
    if (syncsUntilCrash-- == 0) {
      throw new IOException("crashed");
    }
  }

  /** Starts a replica, syncs each write, and returns the Raft state that it ends with. */
  private String run(Layout where, int replica, String... writes)
      throws IOException, ServeException {
    ClusterData cluster = ClusterData.open(where, storage);
    try (Closeable _ = DataFolder.lock(where, replica, storage);
        Disk disk = Disk.open(cluster, replica, storage, notes::add, _ -> {})) {
      for (String write : writes) {
        disk.persister().append(write.getBytes(UTF_8));
        disk.sync();
      }
      return new String(disk.persister().readRaftState(), UTF_8);
    }
  }

  /** Both the command and the replica itself refuse, and the command changes nothing. */
  private void assertRefused(int replica, String reason) throws IOException {
    Map<Path, String> before = files();
    assertThatThrownBy(() -> new Launcher(layout, List.of(replica)))
        .isInstanceOf(ServeException.class)
        .message()
        .contains(reason, layout.data().toString())
        .doesNotContain("delete")
        .hasLineCount(1);
    assertThat(files()).isEqualTo(before);
    assertThatThrownBy(() -> run(layout, replica)).hasMessageContaining(reason);
  }

  private Map<Path, String> files() throws IOException {
    Map<Path, String> files = new TreeMap<>();
    for (Path file : FileTree.files(layout.data())) {
      files.put(file, Files.readString(file, ISO_8859_1));
    }
    return files;
  }

  private void takeFromOther(int replica) throws IOException {
    Files.copy(
        other.stateFile(replica),
        FileTree.withParents(layout.stateFile(replica)),
        StandardCopyOption.REPLACE_EXISTING);
  }

  private void writeFormat1() throws IOException {
    Files.write(
        FileTree.withParents(layout.stateFile(1)),
        HexFormat.of().parseHex(StateFormatTest.FORMAT_1));
  }

  // ---- Missing and foreign data

  @Test
  void replicasStartOneAtATimeAndTheirFolderCanMove() throws Exception {
    run(layout, 2, "a");
    assertThat(run(layout, 0)).isEmpty();
    Files.move(layout.data(), other.data());
    assertThat(run(other, 2)).isEqualTo("a");
    assertThat(run(other, 1)).isEmpty();
    assertThat(notes).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "replica-1",
        "replica-1/state",
        "replica-0 replica-1",
        "replica-1 raftlab.cluster"
      })
  void refusesMissingDataUntilItIsBack(String deleted) throws Exception {
    run(layout, 0);
    run(layout, 1, "a");
    FileTree.copy(layout.data(), other.data());
    for (String name : deleted.split(" ", -1)) {
      FileTree.delete(layout.data().resolve(name));
    }
    assertRefused(1, "is missing");
    takeFromOther(1);
    assertThat(run(layout, 1)).isEqualTo("a");
  }

  @Test
  void othersRunWithoutAReplicaWhoseFileIsEmpty() throws Exception {
    run(layout, 0, "a");
    run(layout, 1);
    Files.write(layout.stateFile(1), new byte[0]);
    assertRefused(1, "damaged");
    assertThat(run(layout, 0)).isEqualTo("a");
  }

  @Test
  void refusesAnotherClustersData() throws Exception {
    run(layout, 0);
    run(other, 1);
    takeFromOther(1);
    assertRefused(1, "another cluster");
    Files.delete(layout.clusterFile());
    assertRefused(1, "disagree");
  }

  @Test
  void refusesAnotherClusterSize() throws Exception {
    run(new Layout(1, layout.port(), layout.data()), 0);
    assertRefused(2, "SERVERS=1");
  }

  @Test
  void refusesAnotherReplicasFolder() throws Exception {
    run(layout, 0);
    Files.move(layout.folder(0), layout.folder(1));
    assertRefused(1, "data of replica 0");
  }

  @Test
  void refusesACopyWhetherItIsBehindOrAhead() throws Exception {
    run(layout, 1, "a");
    FileTree.copy(layout.data(), other.data());
    run(layout, 1, "b");
    takeFromOther(1);
    assertRefused(1, "older copy");
    assertThat(run(other, 1, "x", "y")).isEqualTo("axy");
    takeFromOther(1);
    assertRefused(1, "a copy of this cluster");
  }

  // ---- Damage

  @Test
  void refusesAFileThatLacksSyncedRecords() throws Exception {
    run(layout, 1, "a", "b", "c");
    byte[] damaged = zeroLastTwoRecords(1);
    assertRefused(1, "last 34 bytes");
    Files.write(layout.stateFile(1), Arrays.copyOf(damaged, damaged.length - 34));
    assertRefused(1, "at least 2 of the writes");
  }

  @Test
  void soleReplicaReportsItsLossAndKeepsEachDamagedFile() throws Exception {
    Layout sole = new Layout(1, layout.port(), layout.data());
    run(sole, 0, "a", "b", "c");
    byte[] first = zeroLastTwoRecords(0);
    assertThat(run(sole, 0, "d", "e")).isEqualTo("ade");
    assertThat(String.join("\n", notes)).contains("34 bytes", "may be lost", "state.damaged-1");
    byte[] second = zeroLastTwoRecords(0);
    run(sole, 0);
    assertThat(layout.folder(0).resolve("state.damaged-1")).hasBinaryContent(first);
    assertThat(layout.folder(0).resolve("state.damaged-2")).hasBinaryContent(second);
  }

  private byte[] zeroLastTwoRecords(int replica) throws IOException {
    byte[] bytes = Files.readAllBytes(layout.stateFile(replica));
    Arrays.fill(bytes, bytes.length - 34, bytes.length, (byte) 0);
    Files.write(layout.stateFile(replica), bytes);
    return bytes;
  }

  @Test
  void dropsAWriteThatWasNeverSynced() throws Exception {
    run(layout, 1, "a");
    Files.write(layout.stateFile(1), new byte[9], StandardOpenOption.APPEND);
    assertThat(run(layout, 1)).isEqualTo("a");
    assertThat(notes).singleElement().asString().contains("9 bytes", "state.damaged-1");
  }

  // ---- Formats and crashes

  @Test
  void readsFormat1OfTheClusterFile(@TempDir Path folder) throws Exception {
    Path path = Files.write(folder.resolve("file"), HexFormat.of().parseHex(CLUSTER_FORMAT_1));
    try (ClusterFile file = new ClusterFile(path)) {
      assertThat(file.readHeader()).contains(new ClusterFile.Header(new UUID(5, 6), 1));
      assertThat(file.readProgress(0)).isEqualTo(new Progress(7, 8, 9));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"replica-1/state", "raftlab.cluster"})
  void newerFormatCallsForANewerKit(String name) throws Exception {
    run(layout, 1);
    byte[] bytes = Files.readAllBytes(layout.data().resolve(name));
    bytes[11]++;
    Files.write(layout.data().resolve(name), bytes);
    assertRefused(1, "use a newer version");
  }

  @Test
  void protectsFormat1DataBeforeAndAfterItsMigration() throws Exception {
    writeFormat1();
    assertRefused(0, "is missing");
    assertThat(run(layout, 1)).isEqualTo("one 2 three");
    writeFormat1();
    assertRefused(1, "older copy");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void survivesCrashesDuringTheFirstStart(boolean migrates) throws Exception {
    for (int step = 0; step < (migrates ? 10 : 8); step++) {
      FileTree.delete(layout.data());
      if (migrates) {
        writeFormat1();
      }
      for (int attempt = 0; attempt < 2; attempt++) {
        syncsUntilCrash = step;
        assertThatThrownBy(() -> run(layout, 1)).hasMessageContaining("crashed");
      }
      assertThat(run(layout, 1)).isEqualTo(migrates ? "one 2 three" : "");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 120})
  void recreatesAClusterFileThatNeverReachedTheDisk(int zeros) throws Exception {
    writeFormat1();
    Files.write(layout.clusterFile(), new byte[zeros]);
    assertThat(run(layout, 1)).isEqualTo("one 2 three");
  }

  @Test
  void syncsEveryNewFolderInItsParent() throws Exception {
    Layout nested = new Layout(3, layout.port(), layout.data().resolve("nested"));
    run(nested, 0);
    assertThat(syncedFolders)
        .contains(layout.data().resolveSibling(""), layout.data(), nested.data(), nested.folder(0));
  }

  @Test
  void failureNamesTheDataOnlyIfItIsFromAnEarlierRun() throws Exception {
    assertThat(Advice.forFailingSolution(layout)).doesNotContain("DATA");
    run(layout, 2, "a");
    assertThat(Advice.forFailingSolution(layout)).startsWith(layout.data().toString());
  }

  // ---- The user's own files

  @ParameterizedTest
  @ValueSource(strings = {"", "replica-1", "replica-1/state", "replica-1/lock", "raftlab.cluster"})
  void refusesToOverwriteAFile(String name) throws Exception {
    Path file = Files.writeString(FileTree.withParents(layout.data().resolve(name)), "my notes");
    assertRefused(1, file.toString());
    assertThat(file).hasContent("my notes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replica-1/state", "replica-1/lock", "raftlab.cluster"})
  void refusesToWriteThroughALink(String name) throws Exception {
    Files.createSymbolicLink(FileTree.withParents(layout.data().resolve(name)), other.data());
    assertThatThrownBy(() -> new Launcher(layout, List.of(1))).hasMessageContaining(name);
    assertThat(other.data()).doesNotExist();
  }

  @Test
  void leavesOtherFilesAlone() throws Exception {
    for (String name : List.of("cluster", "replica-7", "replica-1/state.next")) {
      Files.writeString(FileTree.withParents(layout.data().resolve(name)), "my notes");
    }
    Map<Path, String> before = files();
    run(layout, 1, "a");
    assertThat(files()).containsAllEntriesOf(before);
  }
}
