package labkit.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.workers.Jvm;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shell script stands in for the JVMs that record the caches. */
class BackgroundRecordingTest {

  private static final String RECORD =
      "cd target && for f in lab.aot run.aot node.aot sim.aot simulated.classes scratch; do cp kit.jar $f; done";

  @TempDir private Path root;
  private BackgroundRecording recording;

  @BeforeEach
  void lockAndPrepare() throws IOException {
    Path target = root.resolve("target");
    Files.writeString(
        FileTree.withParents(new JvmCaches(new ProjectLayout(root)).lockOwnerFile()), "owner");
    Files.writeString(target.resolve("kit.jar"), "kit");
    recording = new BackgroundRecording(new ProjectLayout(root));
    assertThat(recording.prepare()).endsWith("owner");
  }

  /** In the script, $0 is the project. */
  private void record(String script) throws IOException, InterruptedException {
    recording.record("owner", List.of("sh", "-c", script, root.toString()));
  }

  @Test
  void createsNoFileInTheProjectUntilTheNextCommand() throws Exception {
    List<Path> before = FileTree.files(root);
    record(RECORD);
    assertThat(FileTree.files(root)).isEqualTo(before);

    recording.installIfDone();
    assertThat(FileTree.entries(root.resolve("target")))
        .hasSize(6)
        .allSatisfy(file -> assertThat(file).hasContent("kit"));
  }

  @Test
  void stopsOnceTheFolderIsDeletedAndDoesNotBringItBack() throws Exception {
    record("rm -r \"$0/target\" && exec sleep 3600");
    assertThat(root).isEmptyDirectory();
  }

  @Test
  void discardsTheCachesOfAKitThatHasBeenReplaced() throws Exception {
    record(RECORD + " && touch -t 203001010000 \"$0/target/kit.jar\"");
    recording.installIfDone();
    assertThat(FileTree.files(root)).containsExactly(root.resolve("target/kit.jar"));
  }

  @Test
  void installsNothingAfterAFailure() {
    assertThatIOException().isThrownBy(() -> record("echo half >target/lab.aot"));
    recording.installIfDone();
    assertThat(root.resolve("target/lab.aot")).doesNotExist();
  }

  @Test
  void anInterruptedCommandStopsItsRecorder() throws Exception {
    List<String> command =
        Jvm.command(List.of(), System.getProperty("java.class.path"), WatchingCommand.class);
    command.add(root.toString());
    Process watching = new ProcessBuilder(command).start();
    assertThat(watching.inputReader().readLine()).isEqualTo("true");
    List<ProcessHandle> recorder = watching.children().toList();

    watching.toHandle().destroy();
    watching.waitFor();

    assertThat(recorder).isNotEmpty().noneMatch(ProcessHandle::isAlive);
    assertThat(root.resolve("target/recording")).doesNotExist();
  }

  /** Like watch mode, it starts a recorder and then waits for the user. */
  static final class WatchingCommand {

    public static void main(String[] arguments) throws IOException {
      String script = "while [ -d \"$0/target/recording\" ]; do sleep 0.1; done";
      JvmCaches caches = new JvmCaches(new ProjectLayout(Path.of(arguments[0])));
      System.out.println(caches.startRecorder(List.of("sh", "-c", script, arguments[0])));
      System.in.readAllBytes();
    }
  }
}
