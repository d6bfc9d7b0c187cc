package labkit.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import labkit.files.FileTree;
import labkit.serve.ClusterFile.Progress;
import labkit.serve.StateFormat.Contents;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Data in format 1 opens, even if an earlier conversion was interrupted. */
class UpgradeTest {

  private Layout layout;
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
        }
      };

  UpgradeTest(@TempDir Path folder) {
    layout = new Layout(3, 1, folder.resolve("data"));
  }

  private void maybeCrash() throws IOException {
    if (syncsUntilCrash-- == 0) {
      throw new IOException("crashed");
    }
  }

  /** Starts a replica as the command does, and returns the Raft state that it finds. */
  private String run(int replica) throws IOException, ServeException {
    ClusterData.inspect(layout).admit(replica);
    ClusterData cluster = ClusterData.open(layout, storage);
    try (Closeable _ = DataFolder.lock(layout, replica, storage);
        Disk disk = Disk.open(cluster, replica, storage, _ -> {}, _ -> {})) {
      return new String(disk.persister().readRaftState(), UTF_8);
    }
  }

  private List<Integer> all() {
    return IntStream.range(0, layout.servers()).boxed().toList();
  }

  private List<String> runAll() throws IOException, ServeException {
    List<String> states = new ArrayList<>();
    for (int replica : all()) {
      states.add(run(replica));
    }
    return states;
  }

  private void writeFormat1(List<Integer> replicas, String raftState) throws IOException {
    for (int replica : replicas) {
      // The first record of a file has the same header as a later one.
      ByteBuffer rest = ByteBuffer.allocate(8 + raftState.length());
      rest.putInt(layout.servers()).putInt(0).put(raftState.getBytes(US_ASCII));
      byte[] base = StateFormat.change(12, replica, rest.array());
      ByteBuffer file = ByteBuffer.allocate(12 + base.length);
      file.put("RAFTLAB\n".getBytes(US_ASCII)).putInt(1).put(base);
      Files.write(FileTree.withParents(layout.stateFile(replica)), file.array());
    }
  }

  /** Returns false if the start had fewer steps, and so has finished. */
  private boolean interruptStartAt(int step) throws IOException {
    syncsUntilCrash = step;
    try {
      runAll();
      return false;
    } catch (ServeException e) {
      assertThat(e).hasMessageContaining("crashed");
      return true;
    } finally {
      syncsUntilCrash = Integer.MAX_VALUE;
    }
  }

  private void followTheAdvice(int refused) throws IOException {
    assertThatThrownBy(() -> run(refused)).hasMessageContaining("move raftlab.cluster away");
    Files.delete(layout.clusterFile());
  }

  @ParameterizedTest
  @CsvSource({"1, before", "3, before", "3, ''"})
  void keepsTheDataAfterAnyInterruption(int servers, String initial) throws Exception {
    layout = new Layout(servers, layout.port(), layout.data());
    boolean wasInterrupted = true;
    for (int step = 0; wasInterrupted; step++) {
      FileTree.delete(layout.data());
      writeFormat1(initial.isEmpty() ? List.of() : all(), initial);
      wasInterrupted = interruptStartAt(step);
      assertThat(runAll()).as("step %d", step).hasSize(servers).containsOnly(initial);
    }
  }

  @Test
  void asksBeforeTrustingAFileThatChangesDuringTheConversion() throws Exception {
    writeFormat1(all(), "before");
    run(1);
    writeFormat1(List.of(0), "after");
    followTheAdvice(0);
    assertThat(runAll()).containsExactly("after", "before", "before");
  }

  @Test
  void finishesAnUpgradeThatThePreviousReleaseBegan() throws Exception {
    writeFormat1(all(), "before");
    List<Progress> records = new ArrayList<>();
    for (int replica : all()) {
      Contents stored = DataFolder.read(layout, replica).orElseThrow();
      records.add(new Progress(stored.writes(), stored.owner().incarnation()));
    }
    try (ClusterFile file = new ClusterFile(layout.clusterFile())) {
      file.initialize(UUID.randomUUID(), records);
    }
    assertThat(run(0)).isEqualTo("before");
    writeFormat1(List.of(1, 2), "after");
    followTheAdvice(1);
    assertThat(runAll()).containsExactly("before", "after", "after");
  }

  @Test
  void refusesDataThatGoesMissingBeforeItIsConverted() throws Exception {
    writeFormat1(all(), "before");
    ClusterData.open(layout, storage);
    FileTree.delete(layout.folder(2));
    assertThat(run(0)).isEqualTo("before");
    assertThatThrownBy(() -> run(2)).hasMessageContaining("is missing");
  }
}
