package labkit.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProcessTest {

  private static final int WRITTEN = 50_000;

  @TempDir private Path folder;

  // Process.destroyForcibly would close the pipe and discard the unread output.
  @Test
  void outputRemainsReadableAfterAKill() throws IOException {
    Path written = folder.resolve("written");
    NodeProcess process = start("head -c " + WRITTEN + " /dev/zero; : >" + written);
    await().until(() -> Files.exists(written));

    process.kill();

    assertThat(process.awaitExit()).hasValue(137);
    assertThat(process.output().readAllBytes()).hasSize(WRITTEN);
    process.close();
  }

  @Test
  void keepsTheLastErrorLines() throws IOException {
    NodeProcess process = start("for i in 1 2 3 4 5; do echo word $i >&2; done; exit 3");

    assertThat(process.awaitExit()).hasValue(3);
    assertThat(process.awaitLastLines()).containsExactly("word 3", "word 4", "word 5");
  }

  @Test
  @Tag("long")
  void closingThePipeDoesNotEndTheProcess() throws IOException {
    NodeProcess process = start("exec >&-");

    assertThat(process.output().readAllBytes()).isEmpty();
    assertThat(process.awaitExit()).isEmpty();
    process.kill();
    assertThat(process.awaitExit()).hasValue(137);
  }

  @Test
  void noticesAProcessThatStopsReading() throws IOException {
    NodeProcess process = start("");
    boolean[] isNoticed = {false};
    process.open(_ -> {}, () -> isNoticed[0] = true);

    // Send well over the queue's limit, because the writer may drain some of it first.
    for (int i = 0; i < 200 && !isNoticed[0]; i++) {
      process.send(new byte[1 << 20]);
    }

    assertThat(isNoticed[0]).isTrue();
    process.close();
  }

  /** Starts a process that runs the command and then sleeps. */
  private static NodeProcess start(String command) throws IOException {
    return new NodeProcess(
        new ProcessBuilder(List.of("sh", "-c", command + "\nexec sleep 1000")).start());
  }
}
