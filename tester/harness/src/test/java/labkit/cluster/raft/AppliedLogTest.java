package labkit.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.cluster.GoldenMessages;
import labkit.cluster.IdleServers;
import labkit.cluster.LabTest;
import labkit.cluster.Outcome;
import labkit.cluster.ThreadOwner;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@LabTest
@Tag("golden")
class AppliedLogTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("applied-log");

  private final AppliedLog log = new AppliedLog(3);

  private static final String LONG = "x".repeat(5000);

  @BeforeEach
  void startCommands() {
    List.of("a", "b", "c", "y", LONG).forEach(log::recordSubmitted);
  }

  private static ThreadOwner owner() {
    return IdleServers.running();
  }

  @Test
  void countsTheServersThatHaveAppliedAnIndex() {
    log.checkAndRecordCommand(owner(), 0, 1, "a");
    log.checkAndRecordCommand(owner(), 0, 2, "b");
    log.checkAndRecordCommand(owner(), 2, 1, "a");
    assertThat(log.countServersThatApplied(1)).isEqualTo(2);
    assertThat(log.countServersThatApplied(2)).isEqualTo(1);
    assertThat(log.countServersThatApplied(3)).isZero();
    assertThat(log.command(2)).isEqualTo("b");
    assertThat(log.commandsUpTo(2)).containsExactly("a", "b");
  }

  /** Claims to equal every object. */
  private static final class EqualToAll {

    @Override
    public boolean equals(Object other) {
      return true;
    }

    @Override
    public int hashCode() {
      return "a".hashCode();
    }

    @Override
    public String toString() {
      throw new IllegalStateException("nobody may ask the code under test");
    }
  }

  /** The failure message if a server applies this command. */
  private String applyFailure(int server, int index, @Nullable Object command) {
    return Outcome.of(() -> log.checkAndRecordCommand(owner(), server, index, command)).message();
  }

  private String installFailure(int server, String command) {
    return Outcome.of(() -> log.checkAndRecordSnapshot(owner(), server, List.of(command)))
        .message();
  }

  @Test
  void rejectsAGapAndACommandAppliedTwice() {
    log.checkAndRecordCommand(owner(), 1, 1, "a");
    assertThat(applyFailure(1, 3, "c"))
        .isEqualTo("server 1 apply out of order, expected index 2, got 3");
    assertThat(applyFailure(1, 1, "a"))
        .isEqualTo("server 1 apply out of order, expected index 2, got 1");
  }

  @Test
  void rejectsAConflictingCommandEvenAfterARestart() {
    log.checkAndRecordCommand(owner(), 0, 1, "a");
    GOLDEN.assertMatches("conflict", applyFailure(2, 1, "b"));
    log.onRestart(0);
    assertThat(log.countServersThatApplied(1)).isZero();
    GOLDEN.assertMatches("conflict across a restart", applyFailure(0, 1, "b"));
  }

  @Test
  void rejectsAnObjectThatIsEqualToEverything() {
    GOLDEN.assertMatches("foreign object", applyFailure(0, 1, new EqualToAll()));
    log.checkAndRecordCommand(owner(), 0, 1, "a");
    GOLDEN.assertMatches("foreign object in conflict", applyFailure(1, 1, new EqualToAll()));
  }

  @Test
  void rejectsACommandThatWasNeverStarted() {
    GOLDEN.assertMatches("never started", applyFailure(0, 1, "other"));
    GOLDEN.assertMatches("null command", applyFailure(0, 1, null));
  }

  @Test
  void rejectsAStaleOrConflictingSnapshot() {
    log.checkAndRecordCommand(owner(), 0, 1, "a");
    log.checkAndRecordCommand(owner(), 0, 2, "b");
    GOLDEN.assertMatches("older snapshot", installFailure(0, "a"));
    GOLDEN.assertMatches("conflicting snapshot", installFailure(1, "b"));
  }

  @Test
  void shortensLongCommandsInMessages() {
    log.checkAndRecordCommand(owner(), 0, 1, LONG);
    assertThat(applyFailure(1, 1, "y")).contains("\"y\"", "\"" + "x".repeat(20) + "...\"");
  }

  @Test
  void continuesAfterASnapshot() {
    log.checkAndRecordCommand(owner(), 0, 1, "a");
    log.checkAndRecordCommand(owner(), 0, 2, "b");
    log.checkAndRecordSnapshot(owner(), 1, List.of("a", "b"));
    log.checkAndRecordCommand(owner(), 1, 3, "c");
    assertThat(log.countServersThatApplied(2)).isEqualTo(2);
    assertThat(log.countServersThatApplied(3)).isEqualTo(1);
  }

  @Test
  void ignoresAppliesAfterACrash() {
    ThreadOwner crashed = IdleServers.crashed();
    log.checkAndRecordCommand(crashed, 0, 5, "whatever");
    log.checkAndRecordSnapshot(crashed, 0, List.of("whatever"));
    assertThat(log.countServersThatApplied(1)).isZero();
  }
}
