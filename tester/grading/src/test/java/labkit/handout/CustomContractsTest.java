package labkit.handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.packaging.Archive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar of a kit whose poms name one contract, {@code raft.Peer}. */
class CustomContractsTest {

  private static final byte[] ASSEMBLED = {1};

  @TempDir private Path folder;

  @BeforeEach
  void assembleTheKit() throws IOException {
    write("build/kit-files", "raft/Peer.java\r\n*/rpc/*.java\r\n");
    write("src/main/java/raft/Peer.java", "package raft; public interface Peer {}");
    write("src/main/java/raft/Raft.java", "package raft; does not compile");
    write("src/skeleton/java/raft/Raft.java", "package raft; class Raft {}");
    write("src/test/java/raft/RaftTest.java", "package raft; class RaftTest {}");
    write("api/raft/Peer.class", "");
    Archive.write(jar(), Map.of("raft/Peer.class", ASSEMBLED, "labkit/Lab.class", ASSEMBLED));
  }

  @Test
  void keepsTheAssembledJarIfNoSkeletonOrTestUsesANewRpcPackage() throws IOException {
    write("src/main/java/echo/rpc/Calls.java", "package echo.rpc; class Calls { raft.Raft r; }");
    byte[] before = Files.readAllBytes(jar());

    assertThat(update()).isTrue();
    assertThat(jar()).hasBinaryContent(before);
  }

  @Test
  void addsListedContractsAndUsedRpcPackagesExceptPrivateFiles() throws IOException {
    write("build/kit-files", "raft/Peer.java\n*/rpc/*.java\nlock/Lock.java\n!echo/rpc/Secret.java");
    write("src/main/java/lock/Lock.java", "package lock; interface Lock { lock.rpc.Key key(); }");
    write("src/main/java/lock/rpc/Key.java", "package lock.rpc; public record Key() {}");
    write("src/main/java/echo/rpc/Args.java", "package echo.rpc; public record Args() {}");
    write("src/main/java/echo/rpc/._Args.java", "Mac OS X");
    write("src/main/java/echo/rpc/Secret.java", "package echo.rpc; record Secret() {}");
    write("src/test/java/echo/EchoTest.java", "package echo; import echo.rpc.Args;");

    assertThat(update()).isTrue();
    assertThat(entries())
        .containsExactlyInAnyOrder(
            "labkit/Lab.class",
            "raft/Peer.class",
            "lock/Lock.class",
            "lock/rpc/Key.class",
            "echo/rpc/Args.class");
  }

  @Test
  void refusesAContractThatUsesASolution() throws IOException {
    write("src/main/java/raft/Peer.java", "package raft; public interface Peer { Log log(); }");
    write("src/main/java/raft/Log.java", "package raft; public class Log {}");
    write("api/raft/Log.class", ""); // javac compiles whatever a contract refers to

    assertThat(update()).isFalse();
  }

  @Test
  void removesASolutionThatAnEarlierBuildHasLeftAmongTheContracts() throws IOException {
    write("api/raft/Raft.class", "");
    Archive.write(jar(), Map.of("raft/Peer.class", ASSEMBLED, "raft/Raft.class", ASSEMBLED));

    assertThat(update()).isTrue();
    assertThat(entries()).containsExactly("raft/Peer.class");
  }

  private boolean update() throws IOException {
    String noLibraries = folder.resolve("none").toString();
    return CustomContracts.update(
        new ProjectLayout(folder), jar(), folder.resolve("api"), noLibraries);
  }

  private Set<String> entries() throws IOException {
    return Archive.read(jar(), _ -> true).keySet();
  }

  private Path jar() {
    return folder.resolve("kit.jar");
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(FileTree.withParents(folder.resolve(file)), text);
  }
}
