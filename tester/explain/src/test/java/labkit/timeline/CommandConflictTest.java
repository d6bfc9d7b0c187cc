package labkit.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import labkit.events.Event;
import labkit.index.Rpc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandConflictTest {

  private final SyntheticRun run = new SyntheticRun().start(3);

  @Test
  void requiresAConflictEvent() {
    run.add(new Event.Applied(0, 5, "a")).add(new Event.Applied(1, 5, "b"));
    assertThat(CommandConflict.of(run.timeline())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"appendEntries, leaderCommit", "append_entries, leaderCommit", "appendEntries, note"})
  void describesTheReplicatingRpcByItsOwnNameWithoutACommitIndex(String method, String field) {
    String request =
        "{'term':7,'prevLogIndex':4,'entries':[{'term':7},{'term':7}],'" + field + "':3}";
    run.send(0, 1, "Raft." + method, request).accept(1, 7);
    run.add(new Event.Applied(0, 5, "a")).add(new Event.Applied(1, 5, "b"));
    run.add(new Event.Conflict(5, 0, 1));
    CommandConflict conflict = CommandConflict.of(run.timeline()).orElseThrow();
    Rpc rpc = conflict.replication().getFirst();
    assertThat(conflict.describe(rpc)).isEqualTo(method + " t7 [5..6] (5 of t7)");
  }
}
