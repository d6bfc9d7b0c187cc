package labkit.cluster;

import static labkit.cluster.Cluster.Net.RELIABLE;
import static labkit.cluster.Clusters.TIMEOUT;
import static labkit.cluster.Clusters.events;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import labkit.cluster.ServerFactory.Program;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;
import labkit.cluster.environment.FileStore;
import labkit.cluster.environment.FilesInMemory;
import labkit.cluster.environment.FilesOnDisk;
import labkit.events.Event;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What other servers see while one server writes a file. */
@Tag("golden")
class ServersFolderTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("shared-folder");

  private static final String TEXT = "one \ud83d\ude00 two \ud83d\ude00 three";

  enum Store {
    MEMORY,
    DISK
  }

  @TempDir private Path folder;

  private FileStore open(Store store) {
    return store == Store.MEMORY ? new FilesInMemory() : FilesOnDisk.empty(folder);
  }

  @ParameterizedTest
  @EnumSource
  void aFileThatIsRenamedWhileItIsWrittenStaysTheSameFile(Store store) {
    FileStore files = open(store);
    try (FileStore.Output file = files.create("a")) {
      file.append("1");
      assertThat(files.read("a")).isEqualTo("1");
      files.rename("a", "b");
      file.append("2");
    }
    assertThat(files.read("b")).isEqualTo("12");
    assertThat(files.names()).containsExactly("b");
    try (FileStore.Output _ = files.create("b")) {
      assertThat(files.read("b")).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aMissingFileIsNamed(Store store) {
    FileStore files = open(store);
    assertThatThrownBy(() -> files.read("a"))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("NoSuchFileException")
        .hasMessageEndingWith("a");
    assertThatThrownBy(() -> files.rename("a", "b")).isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void aCrashLeavesTheFirstPieces() {
    Outcome.passes(() -> {
      ServersFolder files = new ServersFolder(TestRun.current());
      List<Program> programs = List.of(() -> files.write("a", TEXT), () -> files.read("a"));
      Cluster cluster =
          new Cluster(2, RELIABLE, (_, me, _) -> Replica.of().running(programs.get(me)));
      Watch watch = cluster.run().crashPoints().watch(List.of(0), Moment.WRITTEN, 2);
      cluster.servers().start(0);
      assertThat(watch.await(TIMEOUT, cluster.servers()::crash)).isTrue();
      assertThat(TEXT).startsWith(files.read("a"));
      assertThat(files.read("a")).isNotEmpty().isNotEqualTo(TEXT);

      cluster.servers().start(1);
      assertThat(cluster.servers().awaitProgramEnd(TIMEOUT)).isPresent();
      assertThat(events())
          .filteredOn(Event.RuleBroken.class::isInstance)
          .map(Event.RuleBroken.class::cast)
          .singleElement()
          .satisfies(violation -> {
            assertThat(violation.servers()).containsExactly(1, 0);
            GOLDEN.assertMatches("partial read", violation.headline());
          });
    });
  }

  @Test
  void acceptsANameThatStartsWithADot() {
    Outcome.passes(() -> {
      ServersFolder files = new ServersFolder(TestRun.current());
      files.write(".tmp", TEXT);
      files.rename(".tmp", "..a");
      assertThat(files.read("..a")).isEqualTo(TEXT);
    });
  }

  @Test
  void rejectsANameThatIsTooLongForADisk() {
    ServersFolder.checkName("a".repeat(255));
    assertThatThrownBy(() -> ServersFolder.checkName("\u00e4".repeat(128)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("255");
  }

  @Test
  void explainsACollisionOfNamesMadeFromTheProcessId() {
    String name = "tmp-" + ProcessHandle.current().pid();
    assertThat(violationsOfTwoWriters(name, TEXT))
        .singleElement()
        .asString()
        .contains("PROCESS=1")
        .satisfies(text -> GOLDEN.assertMatches("shared process ID", text.replace(name, "NAME")));
  }

  @Test
  void twoServersMayWriteTheSameEmptyFile() {
    assertThat(violationsOfTwoWriters("done", "")).isEmpty();
  }

  /** S1 writes a file while S0 is paused in the middle of writing it. */
  private static List<String> violationsOfTwoWriters(String name, String contents) {
    List<String> violations = new CopyOnWriteArrayList<>();
    Outcome.passes(() -> {
      ServersFolder files = new ServersFolder(TestRun.current());
      Program write = () -> files.write(name, contents);
      Cluster cluster = new Cluster(2, RELIABLE, (_, _, _) -> Replica.of().running(write));
      Watch watch = cluster.run().crashPoints().watch(List.of(0), Moment.WRITTEN, 1);
      cluster.servers().start(0);
      boolean hasPaused =
          watch.await(
              TIMEOUT,
              _ -> {
                cluster.servers().start(1);
                assertThat(cluster.servers().awaitProgramEnd(TIMEOUT)).isPresent();
              });
      assertThat(hasPaused).isTrue();
      for (Event event : events()) {
        if (event instanceof Event.RuleBroken(String headline, List<Integer> _)) {
          violations.add(headline);
        }
      }
    });
    return violations;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", "..", "../a", "a/b", "a\\b", "/etc/passwd", "a\n/b"})
  void aNameThatLeavesTheFolderIsRefused(String name) {
    Outcome.passes(() -> {
      ServersFolder files = new ServersFolder(TestRun.current());
      assertThatThrownBy(() -> files.write(name, "x"))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageStartingWith("\"" + name.substring(0, Math.min(name.length(), 40)));
      assertThatThrownBy(() -> files.read(name)).isInstanceOf(IllegalArgumentException.class);
    });
  }
}
