package labkit.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import labkit.events.Event;
import org.junit.jupiter.api.Test;

class CommandConflictTest {

  private final SyntheticRun run = new SyntheticRun().start(3);

  @Test
  void requiresAConflictEvent() {
    run.add(new Event.Applied(0, 5, "a")).add(new Event.Applied(1, 5, "b"));
    assertThat(CommandConflict.of(run.timeline())).isEmpty();
  }

  @Test
  void describesTheReplicatingRpcWithoutItsCommitIndex() {
    run.appendEntries(0, 1, 3, 4, 2, 1).accept(1, 3);
    assertThat(description()).isEqualTo("appendEntries t3 [5..6] (5 of t3)");
  }

  // The student chose this method name, so it is shown unchanged.
  @Test
  void keepsACustomMethodName() {
    run.send(0, 1, "Raft.append_entries", request("'leaderCommit':3")).accept(1, 7);
    assertThat(description()).isEqualTo("append_entries t7 [5] (5 of t7)");
  }

  @Test
  void describesAnRpcThatHasNoCommitIndex() {
    run.send(0, 1, "Raft.appendEntries", request("'note':'commit 3'")).accept(1, 7);
    assertThat(description()).isEqualTo("appendEntries t7 [5] (5 of t7)");
  }

  private static String request(String more) {
    return "{'term':7,'prevLogIndex':4,'entries':[{'term':7}]," + more + "}";
  }

  private String description() {
    run.add(new Event.Applied(0, 5, "a")).add(new Event.Applied(1, 5, "b"));
    run.add(new Event.Conflict(5, 0, 1));
    CommandConflict conflict = CommandConflict.of(run.timeline()).orElseThrow();
    RecordedRpc rpc = conflict.replication().getFirst();
    return conflict.describe(rpc);
  }
}
