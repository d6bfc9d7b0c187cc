package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import labkit.engine.Pool;
import labkit.engine.Reply;
import labkit.grader.compilation.KitSnapshot;
import labkit.sandbox.MachineException;
import org.apache.commons.lang3.function.Failable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing counts that happened while the kit was cleaned or rebuilt. */
class ChangedKitTest extends ScriptedRunnerTestBase {

  private static final String CAUSE = "make clean or a rebuild";

  @TempDir private Path folder;

  private Path jar() {
    return folder.resolve("kit.jar");
  }

  @BeforeEach
  void buildKit() throws IOException {
    runner.guardedBy(
        KitSnapshot.EMPTY.with(List.of(Files.writeString(jar(), "old")))::requireUnchanged);
  }

  @Test
  void aFailureDuringCleaningHasNoOutcome() {
    machine.replyWith(_ -> {
      Failable.run(() -> Files.delete(jar()));
      return Reply.failure("NoClassDefFoundError");
    });
    assertThatThrownBy(this::run).isInstanceOf(MachineException.class).hasMessageContaining(CAUSE);
  }

  @Test
  void aPassWithARebuiltKitHasNoOutcome() throws IOException {
    assertThat(run().hasPassed()).isTrue();
    Files.writeString(jar(), "rebuilt");
    assertThatThrownBy(this::run).isInstanceOf(MachineException.class).hasMessageContaining(CAUSE);
  }

  @Test
  void aJobsErrorIsReplacedByItsCause() throws InterruptedException {
    List<Exception> errors = new ArrayList<>();
    Pool.Job job =
        _ -> {
          Files.delete(jar());
          throw new NoSuchFileException("Raft.class");
        };

    new Pool(rules.memory(), () -> runner, errors::add).run(List.of(job), 1);

    assertThat(errors).singleElement().asString().contains(CAUSE);
  }
}
