package labkit.processes.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import labkit.cluster.Outcome;
import labkit.cluster.TestRun;
import labkit.processes.NodeProcess;
import org.junit.jupiter.api.Test;

/** What a server's process prints becomes part of the test's output, up to a limit. */
class NodeOutputTest {

  private static final String LAST_LINE = "the last line";

  @Test
  void truncatesEndlessOutput() {
    String flood = ("x".repeat(1000) + "\n").repeat(600) + LAST_LINE + "\n";

    assertThat(Outcome.passes(() -> printFromANode(flood.getBytes(UTF_8))))
        .startsWith("server-0-1: xxx")
        .containsPattern("note: server-0-1 .*500,000")
        .doesNotContain(LAST_LINE);
  }

  private static void printFromANode(byte[] text) throws IOException {
    PipedOutputStream printed = new PipedOutputStream();
    NodeProcess process =
        new NodeProcess(
            new FakeProcess(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                new PipedInputStream(printed, text.length)));
    RemoteNode node = new RemoteNode(TestRun.current(), "server-0-1", process, _ -> {});
    try (printed) {
      printed.write(text);
    }
    await().until(() -> process.awaitLastLines().contains(LAST_LINE));
    node.killProcess();
  }
}
