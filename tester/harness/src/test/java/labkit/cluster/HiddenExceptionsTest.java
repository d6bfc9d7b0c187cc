package labkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.locks.ReentrantLock;
import labrpc.ClientEnd;
import labrpc.hooks.Transport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An RPC that was never sent is reported, even if the code under test swallows the exception. */
@Tag("golden")
class HiddenExceptionsTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("hidden-exceptions");

  private static final Transport NO_HANDLERS =
      new Transport() {
        @Override
        public byte[] exchange(String method, String args, String reply, byte[] request) {
          throw new IllegalArgumentException("no RPC handler \"" + method + "\"");
        }

        @Override
        public boolean isClosed() {
          return false;
        }
      };

  private record Locked(ReentrantLock lock) {}

  private static void call(String method, Object args) {
    try {
      ClientEnd.over(NO_HANDLERS).call(method, args, String.class);
    } catch (IllegalArgumentException _) {
      // swallowed, as students often do
    }
  }

  @Test
  void reportsAnUnserializableArgument() {
    Outcome outcome = Outcome.of(() -> call("Raft.x", new Locked(new ReentrantLock())));
    assertThat(outcome.failure()).isEmpty();
    assertThat(outcome.output())
        .startsWith("note: ")
        .contains(
            "Raft.x was not executed: Locked.lock: java.util.concurrent.locks.ReentrantLock ");
  }

  @Test
  void reportsAMissingHandlerOnlyOnce() {
    Outcome outcome =
        Outcome.of(() -> {
          for (int i = 0; i < 100; i++) {
            call("Raft.AppendEntries", "x");
          }
        });
    assertThat(outcome.output().lines())
        .singleElement()
        .asString()
        .endsWith(": no RPC handler \"Raft.AppendEntries\"");
  }

  /** This happens after {@code cancel(true)} on the future whose task makes the call. */
  @Test
  void namesACallOfAnInterruptedThreadIfTheTestFails() {
    Outcome outcome =
        Outcome.of(() -> {
          Thread.currentThread().interrupt();
          call("Raft.requestVote", "x");
          Thread.interrupted();
          throw new IllegalStateException("no leader");
        });
    assertThat(outcome.output()).hasLineCount(1).startsWith("note: ").contains("Raft.requestVote");
    GOLDEN.assertMatches("interrupted call", outcome.output());
  }

  @Test
  void omitsTheNoteIfTheExceptionFailsTheTest() {
    Outcome outcome =
        Outcome.of(() -> ClientEnd.over(NO_HANDLERS).call("Raft.AppendEntries", "x", String.class));
    assertThat(outcome.failure()).isPresent();
    assertThat(outcome.output()).doesNotContain("Raft.AppendEntries");
  }
}
