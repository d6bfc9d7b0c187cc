package labkit.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import labkit.files.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import raft.Persister;

class DiskTest {

  private final List<ServeException> failures = new CopyOnWriteArrayList<>();
  private final Layout layout;

  DiskTest(@TempDir Path data) {
    layout = new Layout(3, 1, data);
  }

  private interface Use {
    void of(Disk disk) throws IOException;
  }

  private void run(Storage storage, Use use) throws IOException, ServeException {
    ClusterData cluster = ClusterData.open(layout, storage);
    try (Closeable _ = DataFolder.lock(layout, 0, storage);
        Disk disk = Disk.open(cluster, 0, storage, _ -> {}, failures::add)) {
      use.of(disk);
    }
  }

  private static String contents(Persister persister) {
    HexFormat hex = HexFormat.of();
    return hex.formatHex(persister.readRaftState()) + "/" + hex.formatHex(persister.readSnapshot());
  }

  /** The power fails at a random file operation, including those of recovery itself. */
  @Test
  void recoversTheLastSyncedSaveOrALaterOne() throws IOException, ServeException {
    Random random = new Random(1);
    List<String> acceptable = new ArrayList<>(List.of("/"));
    for (int round = 0; round < 500; round++) {
      VolatileStorage storage = new VolatileStorage();
      storage.failAfter(random.nextInt(70));
      assertThatThrownBy(() ->
              run(
                  storage,
                  disk -> {
                    assertThat(acceptable).contains(contents(disk.persister()));
                    saveUntilFailure(disk, random, acceptable);
                  }))
          .hasMessageContaining("No space");
      storage.cutPower(random);
    }
    assertThat(failures).hasSizeGreaterThan(300);
  }

  private static void saveUntilFailure(Disk disk, Random random, List<String> acceptable)
      throws IOException {
    Persister persister = disk.persister();
    while (true) {
      byte[] state = persister.readRaftState();
      byte[] bytes = new byte[random.nextInt(8)];
      random.nextBytes(bytes);
      switch (random.nextInt(8)) {
        case 0 -> persister.save(state, bytes);
        case 1 -> persister.save(bytes, persister.readSnapshot());
        case 2 ->
            persister.save(Arrays.copyOf(state, random.nextInt(40)), persister.readSnapshot());
        default -> persister.append(bytes);
      }
      acceptable.add(contents(persister));
      if (random.nextBoolean()) {
        disk.sync();
        acceptable.subList(0, acceptable.size() - 1).clear();
      }
    }
  }

  @Test
  void savesShareOneSync() throws IOException, ServeException {
    VolatileStorage storage = new VolatileStorage();
    run(
        storage,
        disk -> {
          int before = storage.syncs();
          for (int i = 0; i < 100; i++) {
            disk.persister().append(new byte[] {1});
          }
          disk.sync();
          disk.sync();
          assertThat(storage.syncs()).isEqualTo(before + 1);
        });
  }

  @Test
  void everyConcurrentSyncCoversItsOwnSave() throws IOException, ServeException {
    VolatileStorage storage = new VolatileStorage();
    run(
        storage,
        disk ->
            assertThat(
                    IntStream.range(0, 2000)
                        .parallel()
                        .filter(i -> !isDurableAfterSync(disk, storage, "<" + i + ">")))
                .isEmpty());
  }

  private static boolean isDurableAfterSync(Disk disk, VolatileStorage storage, String text) {
    disk.persister().append(text.getBytes(UTF_8));
    try {
      disk.sync();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return storage.hasSynced(text);
  }

  @Test
  void fileStaysBoundedWithoutSnapshots() throws IOException, ServeException {
    Random random = new Random(1);
    byte[] state = new byte[100_000];
    run(
        new Storage(),
        disk -> {
          for (int i = 0; i < 40; i++) {
            random.nextBytes(state);
            disk.persister().save(state, new byte[0]);
            disk.sync();
            assertThat(Files.size(layout.folder(0).resolve("state"))).isLessThan(1_500_000);
          }
        });
    run(new Storage(), disk -> assertThat(disk.persister().readRaftState()).isEqualTo(state));
  }

  @Test
  void interruptedThreadCanSync() throws IOException, ServeException {
    run(
        new Storage(),
        disk -> {
          Thread.currentThread().interrupt();
          disk.persister().save(new byte[] {1}, new byte[] {2});
          disk.sync();
          disk.persister().append(new byte[] {3});
          disk.sync();
          assertThat(Thread.interrupted()).isTrue();
        });
    run(new Storage(), disk -> assertThat(contents(disk.persister())).isEqualTo("0103/02"));
  }

  @Test
  void failedWriteIsFinal() throws IOException, ServeException {
    VolatileStorage storage = new VolatileStorage();
    run(
        storage,
        disk -> {
          disk.persister().append(new byte[] {1});
          storage.failAfter(0);
          assertThatThrownBy(disk::sync).isInstanceOf(IOException.class);
          storage.failAfter(Long.MAX_VALUE);
          assertThatThrownBy(disk::sync).isInstanceOf(IOException.class);
        });
    assertThat(failures).singleElement().asString().contains("state: No space left");
  }

  enum Interference {
    DELETE_ALL,
    MOVE_FOLDER,
    REPLACE,
    TRUNCATE,
    OVERWRITE
  }

  private enum NextStep {
    APPEND,
    SNAPSHOT,
    IDLE
  }

  @ParameterizedTest
  @CsvSource({
    "DELETE_ALL, deleted",
    "MOVE_FOLDER, moved",
    "REPLACE, replaced",
    "TRUNCATE, overwritten",
    "OVERWRITE, overwritten"
  })
  void stopsIfAnotherProgramInterferes(Interference how, String cause) throws Exception {
    for (NextStep step : NextStep.values()) {
      run(
          new Storage(),
          disk -> {
            interfere(how);
            long length = layout.stateFile(0).toFile().length();
            switch (step) {
              case APPEND -> disk.persister().append(new byte[] {1});
              case SNAPSHOT -> disk.persister().save(new byte[] {1}, new byte[] {2});
              case IDLE -> disk.checkFile();
            }
            if (step != NextStep.IDLE) {
              assertThatThrownBy(disk::sync).isInstanceOf(IOException.class);
            }
            assertThat(layout.stateFile(0).toFile().length()).isEqualTo(length);
          });
      assertThat(failures)
          .singleElement()
          .asString()
          .contains(layout.stateFile(0).toString(), cause);
      failures.clear();
      FileTree.delete(layout.data());
    }
  }

  private void interfere(Interference how) throws IOException {
    Path file = layout.stateFile(0);
    Path other = layout.data().resolve("other");
    switch (how) {
      case DELETE_ALL -> FileTree.delete(layout.data());
      case MOVE_FOLDER -> Files.move(layout.folder(0), other);
      case REPLACE -> Files.move(Files.copy(file, other), file, StandardCopyOption.ATOMIC_MOVE);
      case TRUNCATE -> Files.write(file, new byte[0]);
      case OVERWRITE -> touch(Files.write(file, new byte[(int) Files.size(file)]));
    }
  }

  private static void touch(Path file) throws IOException {
    Files.setLastModifiedTime(file, FileTime.fromMillis(0));
  }

  @Test
  void keepsRunningIfItsFileIsOnlyTouched() throws Exception {
    run(
        new Storage(),
        disk -> {
          for (byte i = 1; i <= 2; i++) {
            touch(layout.stateFile(0));
            disk.persister().append(new byte[] {i});
            disk.sync();
          }
        });
    run(new Storage(), disk -> assertThat(contents(disk.persister())).isEqualTo("0102/"));
  }
}
