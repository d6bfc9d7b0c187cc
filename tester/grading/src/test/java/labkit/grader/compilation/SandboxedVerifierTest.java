package labkit.grader.compilation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandbox;
import labkit.sandbox.Sandboxes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A submission is rejected only for problems in its own classes. */
class SandboxedVerifierTest {

  @TempDir private Path classes;

  @Test
  void aBrokenVerifierIsNotBlamedOnTheSubmission() throws IOException {
    try (Sandbox sandbox = Sandboxes.openOrSkip(Isolation.NONE)) {
      SandboxedVerifier verifier = new SandboxedVerifier(sandbox, "labkit.Missing");
      assertThatThrownBy(() -> verifier.verify(classes, List.of()))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("labkit.Missing");
    }
  }

  @Test
  void rejectsUnreadableClasses() throws IOException {
    Files.write(classes.resolve("Raft.class"), new byte[9]);
    try (Sandbox sandbox = Sandboxes.openOrSkip(Isolation.NONE)) {
      assertThat(new SandboxedVerifier(sandbox).verify(classes, List.of()).refusals()).isNotEmpty();
    }
  }
}
