package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** A command that crashes never exits with the status of one that finished. */
@ResourceLock(Resources.SYSTEM_ERR)
class GraderCrashTest {

  @Test
  void runningOutOfMemoryLeavesGradingIncomplete() {
    assertIsIncomplete(() -> {
      throw new OutOfMemoryError("Java heap space");
    });
  }

  @Test
  void soDoesAnUnexpectedException() {
    assertIsIncomplete(() -> {
      throw new IllegalStateException("thrown by a test");
    });
  }

  private static void assertIsIncomplete(Callable<Integer> command) {
    CommandLine line = new CommandLine(CommandSpec.wrapWithoutInspection(command));

    assertThat(GraderCommand.execute(line)).isEqualTo(GraderCommand.EXIT_INCOMPLETE);
  }
}
