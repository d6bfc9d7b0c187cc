package labkit.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildProcessesTest {

  @Test
  void stoppingEndsDescendantsThatIgnoreSignalsAndStartsNothingMore(@TempDir Path folder)
      throws Exception {
    ChildProcesses children = new ChildProcesses();
    Path pid = folder.resolve("pid");
    ProcessBuilder stubborn =
        new ProcessBuilder("sh", "-c", "trap '' INT TERM; sleep 600 & echo $!; wait")
            .redirectOutput(pid.toFile());
    FutureTask<Boolean> hasFinished = new FutureTask<>(() -> children.run(stubborn));
    Thread.ofPlatform().start(hasFinished);
    await().until(() -> Files.exists(pid) && Files.readString(pid).endsWith("\n"));
    ProcessHandle sleep =
        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();

    children.stop();

    assertThat(hasFinished.get()).isFalse();
    await().until(() -> sleep.info().command().isEmpty()); // an orphan may stay a zombie
    assertThat(children.run(stubborn)).isFalse();
  }
}
