package labkit.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.files.GeneratedFolder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CleanCommandTest {

  @TempDir private Path root;

  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();

  @BeforeEach
  void writeBuildOutput() throws IOException {
    write("build/labs", "# the labs\r\nrsm1 4 rsm.RsmTest raft,rsm Lab 4A\r\n");
    GeneratedFolder handout = GeneratedFolder.open(root.resolve("target/handout/raft-labs"));
    handout.record(write("target/handout/raft-labs/Rsm.java", "generated"));
    handout.record(write("target/handout/raft-labs.zip", "generated"));
    GeneratedFolder named = GeneratedFolder.open(root.resolve("target/handout/lab5"));
    named.record(write("target/handout/lab5/Clerk.java", "generated"));
    named.record(write("target/handout/lab5.zip", "generated"));
    GeneratedFolder.open(root.resolve("target/timeline"))
        .record(write("target/timeline/Test-1.play", "generated"));
    for (String name :
        List.of(
            "kit.jar", "rsm1/A.class", "timeline/Test-1.html", "handout/raft-labs/target/jdk")) {
      write("target/" + name, "generated");
    }
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(FileTree.withParents(root.resolve(name)), text);
  }

  private int clean() {
    return CleanCommand.run(new ProjectLayout(root), new PrintStream(messages, true, UTF_8));
  }

  @Test
  void runsFromItsSourceWithoutLibraries() throws IOException, InterruptedException {
    for (String shared : List.of("tester", "pom.xml", "build/kit", "build/jdk")) {
      Files.createSymbolicLink(root.resolve(shared), Path.of(shared).toAbsolutePath());
    }
    Process process =
        new ProcessBuilder("sh", "build/kit", "clean")
            .directory(root.toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).isEmpty();
    assertThat(process.waitFor()).isZero();
    assertThat(root.resolve("target")).doesNotExist();
  }

  @Test
  void deletesEverythingThatTheKitGenerated() {
    assertThat(clean()).isZero();
    assertThat(root.resolve("target")).doesNotExist();
    assertThat(messages.size()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "notes.txt",
        "drafts/raft/a.play",
        "serve/replica-0/state",
        "marks/grades.csv",
        "grader/grading.json",
        "grader/marks/grading.json",
        "rsm1/plan.json.key",
        "timeline/Test-1.play",
        "timeline/notes.html",
        "handout/raft-labs.zip",
        "handout/renamed/Rsm.java",
        "handout/lab5/Clerk.java",
        "handout/lab5.zip",
        "handout/raft-labs/Rsm.java",
        "handout/raft-labs/.git/HEAD",
        "handout/raft-labs/target/drafts/rsm/a.play"
      })
  void keepsWhatSomeoneMadeOrEdited(String name) throws IOException {
    Path work = write("target/" + name, "mine");
    assertThat(clean()).isZero();
    assertThat(messages.toString(UTF_8))
        .hasLineCount(1)
        .contains(Path.of(name).getName(0).toString());
    assertThat(root.resolve("target/kit.jar")).doesNotExist();

    assertThat(clean()).isZero();
    assertThat(work).hasContent("mine");
  }

  @Test
  void keepsAnEditedHandoutInOneOfTheKitsOwnFolders() throws IOException {
    GeneratedFolder.open(root.resolve("target/handouts/lab4"))
        .record(write("target/handouts/lab4/Makefile", "generated"));
    Path work = write("target/handouts/lab4/Rsm.java", "mine");

    assertThat(clean()).isZero();
    assertThat(work).hasContent("mine");
  }

  @Test
  void doesNotFollowLinks() throws IOException {
    Path outside = write("texts/a.txt", "mine");
    Files.createSymbolicLink(root.resolve("target/files"), root.resolve("texts"));
    assertThat(clean()).isZero();
    assertThat(outside).exists();
  }

  @Test
  void refusesWhileAServiceIsRunning() throws IOException {
    try (FileChannel lock = FileChannel.open(write("target/serve/replica-0/lock", ""), WRITE)) {
      lock.lock();
      assertThat(clean()).isNotZero();
      assertThat(root.resolve("target/kit.jar")).exists();
    }
    assertThat(clean()).isZero();
  }
}
