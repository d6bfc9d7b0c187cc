package architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import ownlab.KitCopy;

/** Builds a copy of the kit whose reference Raft does not compile, with macOS's metadata files. */
@Tag("long")
@Tag("concurrent")
@TestMethodOrder(OrderAnnotation.class)
class BuildTest {

  private static final String BUILD = "make target/kit.jar";
  private static final String BUILD_NOTICE = "Building the kit";

  private static final String ADDED_SCRIPT = "scripts/raft/added.play";
  private static final String ADDED_SOURCE =
      "tester/grading/src/main/java/labkit/grader/Added.java";

  @TempDir private static Path folder;

  private static KitCopy kit;
  private static ShellCommand.Result concurrentBuilds;

  @BeforeAll
  static void startTwoBuildsAtOnce() throws Exception {
    kit = KitCopy.create(folder);
    Files.writeString(folder.resolve("src/main/java/raft/Log.java"), "package raft; class Log {");
    for (String module :
        List.of("src/main/java/raft", "tester/grading/src/main/java/labkit/grader")) {
      Files.writeString(folder.resolve(module).resolve("._package-info.java"), "\0\5Mac OS X");
    }
    Files.writeString(folder.resolve(ADDED_SCRIPT), "elect S0\n");
    Files.writeString(folder.resolve(ADDED_SOURCE), "package labkit.grader; class Added {}");
    Files.delete(folder.resolve("target/kit.jar"));
    concurrentBuilds = kit.run("{ %1$s & %1$s && wait $!; }".formatted(BUILD));
  }

  @Test
  void buildsDespiteABrokenSolution() throws Exception {
    assertThat(concurrentBuilds.status()).as(concurrentBuilds.text()).isZero();
    assertThat(jarEntries()).contains("raft/RaftPeer.class").doesNotContain("raft/Raft.class");
    assertThat(kit.run("make SIM=1 raft1").text()).contains("Log.java:1: error");
  }

  @Test
  void theSecondOfTwoBuildsWaitsForTheFirst() {
    assertThat(concurrentBuilds.text()).containsOnlyOnce(BUILD_NOTICE);
  }

  @Test
  void editingASolutionDoesNotStartMaven() throws Exception {
    build();
    Files.writeString(folder.resolve("src/main/java/rsm/Helper.java"), "package rsm; class H {}");

    assertThat(build()).isEmpty();
  }

  @Test
  @Order(Order.DEFAULT + 1) // a test after the failed build would have to build again
  void aContractCannotUseASolution() throws Exception {
    Path contract = folder.resolve("src/main/java/labrpc/Leak.java");
    Files.writeString(contract, "package labrpc; class Leak { kvsrv.KvServer server; }");
    ShellCommand.Result refused = kit.run(BUILD);
    Files.delete(contract);

    assertThat(refused.status()).isNotZero();
    assertThat(refused.text()).contains("Leak.java");
  }

  @Test
  void noticesFilesThatWereDeletedOrReplacedByOlderOnes() throws Exception {
    Path source = folder.resolve(ADDED_SOURCE);
    assertThat(jarEntries()).contains(ADDED_SCRIPT);

    Files.delete(folder.resolve(ADDED_SCRIPT));
    Files.writeString(source, "package labkit.grader; class Added { class Older {} }");
    Files.setLastModifiedTime(source, FileTime.fromMillis(0));
    build();

    assertThat(jarEntries())
        .contains("labkit/grader/Added$Older.class")
        .doesNotContain(ADDED_SCRIPT);
  }

  private static String build() throws IOException, InterruptedException {
    ShellCommand.Result printed = kit.run(BUILD);
    assertThat(printed.status()).as(printed.text()).isZero();
    return printed.text();
  }

  private static List<String> jarEntries() throws IOException {
    try (ZipFile jar = new ZipFile(folder.resolve("target/kit.jar").toFile())) {
      return jar.stream().map(ZipEntry::getName).toList();
    }
  }
}
