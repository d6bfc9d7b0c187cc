package labkit.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessGuardTest {

  @Test
  void worksOnASystemWithoutAShell(@TempDir Path empty) {
    try (PrintStream pids = ProcessGuard.startShell(empty.resolve("sh").toString())) {
      pids.println(ProcessHandle.current().pid());

      assertThat(pids.checkError()).isFalse();
    }
  }
}
